package io.kubegraft.operation.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.step.ObsoleteFlag;
import io.kubegraft.plan.upgrade.LiveHosts;
import io.kubegraft.plan.upgrade.Verdicts;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Minor;
import io.kubegraft.release.RefusedSetting;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Trials;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows the cluster's settings to the programs of each release on the way.
///
/// @param kubelets by inventory name
record ReleaseSurvey(
    Trials trials,
    ClusterSpec spec,
    ClusterState state,
    RunningVersions running,
    Map<String, KubeletSetup> kubelets,
    Map<String, ControlPlaneModel> controlPlanes) {
  /// They tell hosts apart, and each would need a trial of its own.
  private static final Pattern HOSTS_OWN =
      Pattern.compile("--(node-ip|hostname-override|provider-id|node-labels)=.*");

  Verdicts verdicts(WantedVersion to, List<Release> releases, List<StoredCompanion> companions) {
    Set<Architecture> machines = LiveHosts.machines(spec.hosts(), state);
    List<Version> servers =
        versions(running.controlPlanes().values().stream().flatMap(Set::stream));
    List<Version> nodes = versions(state.nodes().stream().map(Node::kubeletVersion));
    boolean back = Stream.concat(servers.stream(), nodes.stream()).anyMatch(to::takesBack);
    List<Version> way =
        to.among(releases, machines).values().stream()
            .filter(version -> version.minor().compareTo(to.minor()) <= 0)
            .filter(version ->
                isAhead(version, servers)
                    || (servers.contains(version) && isAhead(version, nodes))
                    || (back && version.minor().equals(to.minor())))
            .toList();
    List<String> damaged =
        trials
            .damaged(
                releases.stream()
                    .filter(release -> way.contains(release.version()))
                    .flatMap(release -> release.files().stream())
                    .toList())
            .stream()
            .map(Release.Stored::shown)
            .collect(Collectors.toCollection(ArrayList::new));
    companions.stream().filter(it -> !trials.isWhole(it)).forEach(it -> damaged.add(it.shown()));
    Map<Version, Map<String, List<String>>> ofKubelets = new HashMap<>();
    List<Verdicts.OfComponent> ofComponents = new ArrayList<>();
    Set<String> unasked = new TreeSet<>();
    for (Version version : way) {
      Optional<Release> release =
          releases.stream()
              .filter(it -> it.version().equals(version) && it.architecture() == own())
              .findFirst();
      if (release.isEmpty()) {
        unasked.add(version + " (not fetched with --arch " + own() + ")");
      } else {
        ofKubelets.put(version, ofKubelets(release.get(), unasked));
        if (isAhead(version, servers)) {
          ofComponents.addAll(ofComponents(release.get(), unasked));
        }
      }
    }
    return new Verdicts(
        damaged, ofKubelets, ofComponents, List.copyOf(unasked), glibc(way, releases, companions));
  }

  /// All other programs are static.
  private Map<String, Minor> glibc(
      List<Version> way, List<Release> releases, List<StoredCompanion> companions) {
    Map<String, Minor> needed = new HashMap<>();
    releases.stream()
        .filter(release -> way.contains(release.version()))
        .map(release -> release.file(ReleaseFile.KUBELET))
        .forEach(it -> trials.glibc(it).ifPresent(glibc -> needed.put(it.shown(), glibc)));
    companions.stream()
        .filter(it -> !way.isEmpty() && it.file().companion() == Companion.CONTAINERD)
        .forEach(it -> trials.glibc(it).ifPresent(glibc -> needed.put(it.shown(), glibc)));
    return needed;
  }

  private static List<Version> versions(Stream<String> written) {
    return written.distinct().flatMap(text -> Version.parse(text).stream()).toList();
  }

  private static boolean isAhead(Version version, List<Version> ofSome) {
    return ofSome.stream().anyMatch(other -> version.compareTo(other) > 0);
  }

  private Map<String, List<String>> ofKubelets(Release release, Set<String> unasked) {
    Map<String, Trials.Question> questions = new TreeMap<>();
    kubelets.forEach((host, setup) ->
        questions.put(
            host, new Trials.Question(release.file(ReleaseFile.KUBELET), arguments(setup))));
    Map<String, List<String>> refused = new TreeMap<>();
    trials
        .ask(questions)
        .forEach((host, answer) -> {
          refused.put(host, answer.refused().stream().map(RefusedSetting::words).toList());
          answer
              .unknown()
              .ifPresent(why -> unasked.add("kubelet " + release.version() + " (" + why + ")"));
        });
    return refused;
  }

  private List<Verdicts.OfComponent> ofComponents(Release release, Set<String> unasked) {
    Map<Component.Name, Trials.Question> questions = new EnumMap<>(Component.Name.class);
    for (Component.Name name : Component.Name.values()) {
      release.files().stream()
          .filter(stored -> stored.file().program().equals(name.program()))
          .forEach(image -> questions.put(name, new Trials.Question(image, arguments(name))));
    }
    List<Verdicts.OfComponent> refused = new ArrayList<>();
    trials
        .ask(questions)
        .forEach((name, answer) -> {
          answer
              .refused()
              .forEach(setting ->
                  refused.add(new Verdicts.OfComponent(name, release.version(), setting)));
          answer
              .unknown()
              .ifPresent(
                  why -> unasked.add(name.program() + " " + release.version() + " (" + why + ")"));
        });
    return refused;
  }

  static List<String> arguments(KubeletSetup setup) {
    List<String> arguments = new ArrayList<>(setup.arguments());
    arguments.removeIf(HOSTS_OWN.asMatchPredicate());
    if (!setup.obsoleteFlagsIn().isEmpty()) {
      // A step takes it out in time.
      arguments.removeIf(argument ->
          Stream.of(ObsoleteFlag.values()).map(ObsoleteFlag::text).anyMatch(argument::startsWith));
    }
    if (!setup.gates().isEmpty()) {
      arguments.add(
          setup.gates().entrySet().stream()
              .map(gate -> gate.getKey() + "=" + gate.getValue())
              .sorted()
              .collect(Collectors.joining(",", "--feature-gates=", "")));
    }
    return arguments;
  }

  /// Of kubeadm-config, from which the new ones are made, and of those that run: what was taken out
  /// of the former because it has to go is no loss.
  private List<String> arguments(Component.Name name) {
    return Stream.concat(
            Stream.of(state.settings().components()),
            controlPlanes.values().stream().map(ControlPlaneModel::components))
        .flatMap(components -> Optional.ofNullable(components.get(name)).stream())
        .flatMap(component -> component.flags().entrySet().stream())
        .flatMap(flag -> flag.getValue().stream().map(value -> "--" + flag.getKey() + "=" + value))
        .distinct()
        .toList();
  }

  private static Architecture own() {
    return System.getProperty("os.arch").equals("aarch64")
        ? Architecture.ARM64
        : Architecture.AMD64;
  }
}
