package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.plan.controlplane.ComponentDifference.Kind;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Would kubeadm make of ConfigMap kubeadm-config what runs on a control plane? The flags of its
/// API server, controller manager and scheduler are compared with kubeadm's own and `extraArgs`,
/// and what they mount with `extraVolumes`.
///
/// A flag that kubeadm has of its own and that a running manifest lacks is no difference: other
/// versions of kubeadm have others.
public final class ComponentDifferences {
  /// Through these the cluster would not be the same for who happens to ask the new one: it could
  /// not read what others have encrypted, would trust others, let in or refuse others, or give out
  /// other addresses.
  private static final Pattern HURTS =
      Pattern.compile(
          "encryption-provider-config"
              + "|etcd-prefix|etcd-servers-overrides"
              + "|service-account-(issuer|key-file|signing-key-file|private-key-file|jwks-uri"
              + "|signing-endpoint)"
              + "|api-audiences|client-ca-file|requestheader-.*|root-ca-file"
              + "|cluster-signing-.*(file|cert|key)"
              + "|anonymous-auth|authorization-(?!kubeconfig).*|authentication-config"
              + "|authentication-token-.*|token-auth-file|oidc-.*|enable-bootstrap-token-auth"
              + "|enable-admission-plugins|disable-admission-plugins"
              + "|admission-control-config-file"
              + "|audit-(policy-file|log-path|webhook-config-file)|egress-selector-config-file"
              + "|feature-gates|runtime-config"
              + "|service-cluster-ip-range|service-node-port-range|cluster-cidr"
              + "|allocate-node-cidrs|node-cidr-mask-size.*");

  /// Their values are sets.
  private static final Set<String> SETS =
      Set.of(
          "enable-admission-plugins",
          "disable-admission-plugins",
          "feature-gates",
          "runtime-config",
          "tls-cipher-suites");

  private ComponentDifferences() {}

  /// For a new control plane. A patch that it would not get explains no difference.
  static List<ComponentDifference> of(ControlPlaneModel running, ClusterSettings settings) {
    Map<String, Set<String>> lent = new HashMap<>(running.patches());
    lent.keySet()
        .removeIf(name -> running.shared().stream().noneMatch(path -> path.endsWith("/" + name)));
    return of(running, settings, lent);
  }

  /// All of them; those that hurt first.
  private static List<ComponentDifference> of(
      ControlPlaneModel running, ClusterSettings settings, Map<String, Set<String>> patches) {
    return Arrays.stream(Component.Name.values())
        .filter(running.components()::containsKey)
        .flatMap(name -> {
          Component component =
              running.components().getOrDefault(name, KubeadmDefaults.extra(settings, name));
          return Stream.concat(
                  flags(name, component, settings).stream(),
                  mounts(name, component, settings).stream())
              // What a patch has brought about, it brings about on a newcomer as well.
              .map(it -> isPatched(it, patches) ? harmless(it) : it);
        })
        .sorted(Comparator.comparing(ComponentDifference::hurts).reversed())
        .toList();
  }

  private static ComponentDifference harmless(ComponentDifference it) {
    return new ComponentDifference(
        it.component(), it.subject(), it.kind(), it.running(), it.newcomer(), false);
  }

  /// A patch that takes a flag away need not name it.
  private static boolean isPatched(ComponentDifference it, Map<String, Set<String>> patches) {
    return patches(it.component(), patches)
        .anyMatch(names ->
            it.running().isEmpty()
                || names.contains(it.kind() == Kind.FLAG ? "--" + it.subject() : "mountPath"));
  }

  /// kubeadm takes a patch by its name: the component's, and whatever follows it.
  private static Stream<Set<String>> patches(
      Component.Name component, Map<String, Set<String>> patches) {
    return patches.entrySet().stream()
        .filter(patch -> patch.getKey().startsWith(component.program()))
        .map(Map.Entry::getValue);
  }

  /// What was written into a manifest by hand, and is neither a flag nor a mount.
  private static Stream<String> byHand(
      Component.Name name, ControlPlaneModel running, ClusterSettings settings) {
    return Optional.ofNullable(running.components().get(name)).stream()
        .flatMap(component -> component.others().stream())
        .filter(other -> !KubeadmDefaults.extra(settings, name).others().contains(other))
        .filter(other -> {
          // A patch that adds a container names its image.
          String key =
              other.split(" ", 2)[0].replaceFirst("^" + Component.CONTAINER + "$", "image");
          return patches(name, running.patches()).noneMatch(names -> names.contains(key));
        });
  }

  /// Why a control plane may not work once kubeadm has written its manifests anew: a container such
  /// as a KMS plugin is gone, or the API server refuses kubeadm's probes, which are anonymous.
  public static Optional<Refusal> lostByHand(ControlPlaneModel running, ClusterSettings settings) {
    for (Component.Name name : Component.Name.values()) {
      boolean refusesProbes =
          Optional.ofNullable(running.components().get(name))
              .map(component -> component.flags().get("anonymous-auth"))
              .filter(values -> values.getLast().equalsIgnoreCase("false"))
              .isPresent();
      String needed =
          byHand(name, running, settings)
              .filter(it ->
                  it.startsWith(Component.CONTAINER + " ")
                      || (refusesProbes && it.matches("\\w+Probe")))
              .collect(Collectors.joining(", "));
      if (!needed.isEmpty()) {
        return Optional.of(
            new Refusal(
                Code.COMPONENTS_DIFFER,
                ("%s: kubeadm regenerates /etc/kubernetes/manifests/%s.yaml, and the pod may not work"
                        + " without these manual edits: %s")
                    .formatted(running.host(), name.program(), needed),
                Next.words(
                        ("on %s, save that change as a kubeadm patch in"
                                + " /etc/kubernetes/patches/%s+strategic.yaml, or in the patches directory that"
                                + " /etc/kubernetes/kubeadm-*.yaml names")
                            .formatted(running.host(), name.program()))
                    .thenApply()));
      }
    }
    return Optional.empty();
  }

  private static List<ComponentDifference> flags(
      Component.Name name, Component running, ClusterSettings settings) {
    Map<String, Optional<String>> defaults = KubeadmDefaults.flags(name, settings);
    Map<String, List<String>> extra = KubeadmDefaults.extra(settings, name).flags();
    Set<String> names = new TreeSet<>(running.flags().keySet());
    names.addAll(extra.keySet());
    List<ComponentDifference> differences = new ArrayList<>();
    for (String flag : names) {
      List<String> here = running.flags().getOrDefault(flag, List.of());
      if (KubeadmDefaults.HOSTS_OWN.contains(flag) || unknown(flag, extra, defaults)) {
        continue;
      }
      List<String> there =
          Optional.ofNullable(extra.get(flag))
              .or(() ->
                  Optional.ofNullable(defaults.get(flag)).flatMap(value -> value.map(List::of)))
              .orElse(List.of());
      if (!canonical(flag, here).equals(canonical(flag, there)) && !noCa(flag, here)) {
        differences.add(
            new ComponentDifference(
                name, flag, Kind.FLAG, here, there, HURTS.matcher(flag).matches()));
      }
    }
    return differences;
  }

  /// Merged with a default of kubeadm's, or such a default itself.
  private static boolean unknown(
      String flag, Map<String, List<String>> extra, Map<String, Optional<String>> defaults) {
    return extra.containsKey(flag)
        ? extra.getOrDefault(flag, List.of()).isEmpty()
        : defaults.getOrDefault(flag, Optional.of("")).isEmpty();
  }

  /// kubeadm gives no signing key where the CA's is not there.
  private static boolean noCa(String flag, List<String> running) {
    return flag.startsWith("cluster-signing-") && running.equals(List.of(""));
  }

  /// However the same is written.
  private static List<String> canonical(String flag, List<String> values) {
    if (SETS.contains(flag)) {
      return values.stream()
          .flatMap(value -> Arrays.stream(value.split(",")))
          .map(String::strip)
          // Of old versions of kubeadm, where it was asked for in its own feature gates.
          .filter(value -> !value.isEmpty() && !value.startsWith("IPv6DualStack="))
          .map(value -> value.toLowerCase(Locale.ROOT))
          .sorted()
          .distinct()
          .toList();
    }
    return values.stream()
        .map(value ->
            switch (value) {
              case "True", "TRUE" -> "true";
              case "False", "FALSE" -> "false";
              case "::", "[::]", "0.0.0.0" -> flag.equals("bind-address") ? "any" : value;
              default -> value;
            })
        .toList();
  }

  private static List<ComponentDifference> mounts(
      Component.Name name, Component running, ClusterSettings settings) {
    Set<String> theirs = KubeadmDefaults.mounts(name, settings, running);
    KubeadmDefaults.extra(settings, name)
        .mounts()
        .forEach(mount -> theirs.add(clean(mount.path())));
    List<ComponentDifference> differences = new ArrayList<>();
    for (Component.Mount mount : running.mounts()) {
      String path = clean(mount.path());
      if (theirs.contains(path)) {
        continue;
      }
      boolean named =
          running.flags().values().stream()
              .flatMap(values -> values.stream().flatMap(value -> Arrays.stream(value.split(","))))
              .anyMatch(value ->
                  isBelow(value, path)
                      && theirs.stream().noneMatch(other -> isBelow(value, other)));
      differences.add(
          new ComponentDifference(
              name, clean(mount.hostPath()), Kind.MOUNT, List.of(path), List.of(), named));
    }
    return differences;
  }

  private static String clean(String path) {
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  private static boolean isBelow(String path, String folder) {
    return path.equals(folder) || path.startsWith(folder + "/");
  }

  /// Why a control plane modelled on this one is left out, if it is.
  public static Optional<LeftOut> leftOut(
      String newcomer, ControlPlaneModel running, ClusterSettings settings) {
    List<ComponentDifference> hurting =
        of(running, settings).stream().filter(ComponentDifference::hurts).toList();
    if (hurting.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new LeftOut(
            newcomer,
            Code.COMPONENTS_DIFFER,
            "its control plane would differ from "
                + running.host()
                + "'s, because kubeadm creates it from ConfigMap kubeadm-config, which differs:\n"
                + inWords(hurting, running),
            mend(hurting, settings).thenPlan()));
  }

  /// Which settings a newer version refuses.
  public interface Outdated {
    boolean is(Component.Name component, String flag, String value);
  }

  /// Whether it is a difference also without the settings that have to go.
  private static boolean stops(ComponentDifference it, Outdated outdated) {
    return it.hurts()
        && Stream.of(it.running(), it.newcomer())
                .map(values ->
                    canonical(it.subject(), values).stream()
                        .filter(value -> !outdated.is(it.component(), it.subject(), value))
                        .toList())
                .distinct()
                .count()
            > 1;
  }

  /// What else an upgrade changes of a control plane besides its version.
  public static Optional<Note> changedByUpgrade(
      ControlPlaneModel running, ClusterSettings settings, Outdated outdated) {
    List<String> changed =
        Stream.concat(
                of(running, settings, running.patches()).stream()
                    .filter(it -> !stops(it, outdated) && !isPatched(it, running.patches()))
                    .map(it ->
                        it.component().program()
                            + (it.kind() == Kind.FLAG ? " --" : " mount of ")
                            + it.subject()),
                Arrays.stream(Component.Name.values())
                    .flatMap(name ->
                        byHand(name, running, settings).map(it -> name.program() + " " + it)))
            .toList();
    return changed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "on "
                    + running.host()
                    + " these are reset to the values in ConfigMap kubeadm-config: "
                    + String.join(", ", changed)));
  }

  /// Why an upgrade would change more of a control plane than its version.
  public static Optional<Refusal> lost(
      ControlPlaneModel running, ClusterSettings settings, Outdated outdated) {
    List<ComponentDifference> hurting =
        of(running, settings, running.patches()).stream()
            .filter(it -> stops(it, outdated))
            .toList();
    return hurting.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.COMPONENTS_DIFFER,
                "an upgrade regenerates the control plane of "
                    + running.host()
                    + " from ConfigMap kubeadm-config, which differs from what is running:\n"
                    + inWords(hurting, running),
                mend(hurting, settings).thenApply()));
  }

  private static String inWords(List<ComponentDifference> hurting, ControlPlaneModel running) {
    return hurting.stream().map(it -> it.inWords(running.host())).collect(Collectors.joining("\n"));
  }

  private static Next mend(List<ComponentDifference> hurting, ClusterSettings settings) {
    boolean lists = !settings.configApiVersion().matches(".*/v1beta[123]");
    return Next.kubectl("-n kube-system edit configmap kubeadm-config")
        .as(
            "in its ClusterConfiguration:\n"
                + hurting.stream()
                    .flatMap(it -> it.mend(lists).stream())
                    .map(line -> "#   " + line)
                    .collect(Collectors.joining("\n")));
  }

  /// What else differs, in one line; none where nothing does.
  public static Optional<Note> note(ControlPlaneModel running, ClusterSettings settings) {
    List<ComponentDifference> others =
        of(running, settings).stream().filter(it -> !it.hurts()).toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "new control planes will differ slightly from "
                    + running.host()
                    + ", which was changed manually or by patches: "
                    + others.stream()
                        .map(it -> it.inWords(running.host()))
                        .collect(Collectors.joining("; "))));
  }
}
