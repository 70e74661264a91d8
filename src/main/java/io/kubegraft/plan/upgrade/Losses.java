package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.controlplane.KubeadmPermission;
import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What new programs, and kubeadm, would drop, overwrite or give back.
///
/// @param files by inventory name
/// @param containerd by version, what it would lose of a host's files, by inventory name
/// @param warnings by what a new program says, the hosts or the ConfigMap of which it says so
/// @param sharedKubelet what ConfigMap kubelet-config sets
public record Losses(
    Map<String, SettingsFiles> files,
    Map<Version, Map<String, List<String>>> containerd,
    Map<String, List<String>> warnings,
    Map<String, String> sharedKubelet,
    List<KubeadmPermission> permissions) {
  public static final Losses NONE = new Losses(Map.of(), Map.of(), Map.of(), Map.of(), List.of());

  /// Of what containerd 1.7 lists as deprecated, what 2.1 no longer has and no file shows.
  private static final Set<String> GONE =
      Set.of(
          "pull-schema-1-image",
          "go-plugin-library",
          "cri-api-v1alpha2",
          "aufs-snapshotter",
          "runtime-v1",
          "runtime-runc-v1");

  /// With one of those tables left beside `config_path`, the old containerd serves no kubelet
  /// either.
  private static final String TO_HOSTS_TOML =
      "Give each registry a file /etc/containerd/certs.d/HOST/hosts.toml (HOST as in its images, with the port),"
          + " with a table [host.\"https://ADDRESS\"] for it or each of its mirrors, and ca = \"FILE\" or"
          + " skip_verify = true below. In containerd's configuration delete all tables"
          + " registry.mirrors and registry.configs.*.tls, and set config_path ="
          + " \"/etc/containerd/certs.d\" in the table registry (Kubespray up to v2.26:"
          + " containerd_use_config_path: true). Restart containerd, and try crictl pull";

  /// kubeadm sets these for each host.
  private static final Set<String> HOSTS_OWN = Set.of("containerRuntimeEndpoint", "resolvConf");

  public Losses {
    files = Map.copyOf(files);
    containerd = Map.copyOf(containerd);
    warnings = Map.copyOf(warnings);
    sharedKubelet = Map.copyOf(sharedKubelet);
    permissions = List.copyOf(permissions);
  }

  /// Why a host must keep its containerd, and not get this one.
  Optional<String> againstContainerd(String host, Version to) {
    List<String> why =
        new ArrayList<>(containerd.getOrDefault(to, Map.of()).getOrDefault(host, List.of()));
    Optional.ofNullable(files.get(host))
        .map(SettingsFiles::containerd)
        .filter(_ -> to.minor().major() > 1)
        .ifPresent(uses -> {
          uses.deprecated().stream()
              .filter(GONE::contains)
              .forEach(id -> why.add("lacks " + id + ", which is in use (ctr deprecations list)"));
          if (!uses.schema1().isEmpty()) {
            why.add("can't pull these images of schema 1: " + Many.names(uses.schema1()));
          }
        });
    String advice =
        why.stream().anyMatch(it -> it.matches(".*registry\\.(configs\\..*\\.tls|mirrors .*)"))
            ? ". " + TO_HOSTS_TOML
            : "";
    return why.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s %s%s. Fix that before this upgrade, and containerd is upgraded too"
                .formatted(to, String.join("; it ", why), advice));
  }

  /// @param kubeadms the versions that run on the way
  List<Refusal> refusals(Collection<String> controlPlanes, List<Minor> kubeadms) {
    return controlPlanes.stream()
        .sorted()
        .flatMap(host ->
            Optional.ofNullable(files.get(host)).stream()
                .flatMap(has ->
                    kubeadms.stream()
                        .flatMap(it -> KubeadmFlags.refusal(host, has.kubeadm(), it).stream())
                        .limit(1)))
        .toList();
  }

  List<Note> ofNewPrograms() {
    return new TreeMap<>(warnings)
        .entrySet().stream()
            .map(it -> new Note(Many.names(it.getValue()) + ": " + it.getKey()))
            .toList();
  }

  /// kubeadm's users edit the ConfigMap, and expect the next upgrade to bring that to every node.
  ///
  /// @param hosts whose kubelets read the file that kubeadm makes of the ConfigMap
  List<Note> ofOwnSettings(List<String> hosts) {
    return hosts.stream()
        .sorted()
        .collect(Collectors.groupingBy(this::ownSettings, TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .filter(it -> !it.getKey().isEmpty())
        .map(it ->
            new Note(
                ("%s: the kubelet keeps its own settings, and does not get those of ConfigMap"
                        + " kubelet-config, as it would from kubeadm alone. They differ in: %s. To use the"
                        + " ConfigMap's instead, run this there after the upgrade (with --patches DIR if you"
                        + " have patches):")
                    .formatted(Many.names(it.getValue()), it.getKey()),
                List.of("kubeadm upgrade node phase kubelet-config && systemctl restart kubelet")))
        .toList();
  }

  List<Note> ofPermissions(ClusterSettings settings) {
    List<Note> notes = new ArrayList<>();
    permissions(true, settings)
        .ifPresent(them ->
            notes.add(
                new Note(
                    "these are left unchanged, although kubeadm alone would regenerate them: "
                        + them)));
    permissions(false, settings)
        .ifPresent(them ->
            notes.add(
                new Note(
                    "kubeadm regenerates these, so edit them again after the upgrade: " + them)));
    return notes;
  }

  private String ownSettings(String host) {
    return Optional.ofNullable(files.get(host))
        .map(SettingsFiles::kubeletValues)
        .filter(_ -> !sharedKubelet.isEmpty())
        .map(own ->
            Stream.concat(own.keySet().stream(), sharedKubelet.keySet().stream())
                .filter(key -> !HOSTS_OWN.contains(key))
                .filter(
                    key -> !own.getOrDefault(key, "").equals(sharedKubelet.getOrDefault(key, "")))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", ")))
        .orElse("");
  }

  private Optional<String> permissions(boolean staying, ClusterSettings settings) {
    return permissions.stream()
        .filter(it -> it.canStay(settings) == staying)
        .map(it -> it.what() + (it.deleted() ? " (deleted)" : " (changed)"))
        .reduce((one, other) -> one + ", " + other);
  }
}
