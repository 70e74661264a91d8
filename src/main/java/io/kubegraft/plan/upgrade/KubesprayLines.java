package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.step.Note;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Sha256;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What Kubespray must be told to take over a new or upgraded cluster. It looks each version up in
/// tables of checksums that end with the day of its release.
///
/// @param companions their versions after the run
/// @param machines the architectures of the cluster's hosts
/// @param staticContainerd whether a node's glibc is too old for the usual build
public record KubesprayLines(
    Version target,
    Map<Companion, Version> companions,
    List<Release> releases,
    List<StoredCompanion> files,
    Collection<String> machines,
    boolean staticContainerd) {
  KubesprayLines(UpgradeFindings found, Version target, Map<Companion, Version> companions) {
    this(
        target,
        companions,
        found.releases(),
        found.companions(),
        Stream.concat(
                found.state().nodes().stream().map(Node::architecture),
                found.members().values().stream().map(MemberSetup::architecture))
            .toList(),
        Optional.ofNullable(companions.get(Companion.CONTAINERD))
            .filter(it -> hasOldGlibc(found, CompanionFile.programs(Companion.CONTAINERD, it)))
            .isPresent());
  }

  List<Note> notes() {
    return notes("before Kubespray runs again", List.of());
  }

  /// @param more lines that follow the versions
  public List<Note> notes(String when, List<String> more) {
    return List.of(
        new Note(
            ("%s, use a release of it that supports Kubernetes %s (v2.28"
                    + " or newer), and set this in the inventory for the group all, and nowhere else;"
                    + " otherwise it installs its own versions, even older ones. When you change a version"
                    + " later, remove its checksum:")
                .formatted(when, target.minor()),
            Stream.concat(lines().stream(), more.stream()).toList()),
        new Note(
            ("if Kubespray says that Kubernetes %s is not supported, its own tables lack that"
                    + " patch release, and no inventory can change them. In that case, pass this to"
                    + " ansible-playbook:")
                .formatted(target),
            List.of(
                "-e '{kubelet_checksums: &known {amd64: {%1$s: set}, arm64: {%1$s: set}}, kubeadm_checksums: *known, kubectl_checksums: *known}'"
                    .formatted(target.numbers()))));
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("kube_version: " + target.numbers()));
    for (ReleaseFile file :
        List.of(ReleaseFile.KUBELET, ReleaseFile.KUBEADM, ReleaseFile.KUBECTL)) {
      Map<Architecture, Sha256> sums = new TreeMap<>();
      releases.stream()
          .filter(release -> release.version().equals(target))
          .forEach(release -> sums.put(release.architecture(), release.file(file).sha256()));
      value(sums).ifPresent(sum -> lines.add(file.fileName() + "_binary_checksum: " + sum));
    }
    companions.forEach((companion, version) -> {
      lines.add(companion + "_version: " + version.numbers());
      lines.addAll(checksums(CompanionFile.programs(companion, version)));
    });
    return lines;
  }

  private List<String> checksums(CompanionFile file) {
    return switch (file.companion()) {
      case ETCD -> checksum(file, "etcd_binary", "{{ etcd_download_url | dirname }}/SHA256SUMS");
      case RUNC ->
          checksum(file, "runc_binary", "{{ runc_download_url | dirname }}/runc.sha256sum");
      case CONTAINERD -> {
        String published = "{{ containerd_download_url }}.sha256sum";
        List<String> lines = new ArrayList<>(checksum(file, "containerd_archive", published));
        lines.addAll(
            checksum(
                CompanionFile.staticContainerd(file.version()),
                "containerd_static_archive",
                published));
        if (staticContainerd) {
          lines.add("containerd_static_binary: true");
        }
        yield lines;
      }
      case COREDNS -> List.of();
    };
  }

  private static boolean hasOldGlibc(UpgradeFindings found, CompanionFile file) {
    return found.companions().stream()
        .filter(it -> it.file().equals(file))
        .anyMatch(stored ->
            found.kubelets().values().stream()
                .anyMatch(
                    host -> found.verdicts().lacksGlibc(stored.shown(), host.glibc()).isPresent()));
  }

  private List<StoredCompanion> stored(CompanionFile file) {
    return files.stream().filter(it -> it.file().equals(file)).toList();
  }

  /// None for a version that is not from kubegraft: Kubespray has installed that one.
  ///
  /// @param published where Ansible reads the checksum, if the folder has not the makers' file
  private List<String> checksum(CompanionFile file, String name, String published) {
    List<StoredCompanion> stored = stored(file);
    if (stored.isEmpty() && !Companions.USUAL.files(target.minor()).contains(file)) {
      return List.of();
    }
    Map<Architecture, Sha256> sums = new TreeMap<>();
    stored.forEach(it -> sums.put(it.architecture(), it.sha256()));
    return List.of(
        name
            + "_checksum: "
            + value(sums)
                .filter(_ -> stored.stream().noneMatch(StoredCompanion::isRepacked))
                .orElse("\"sha256:" + published + "\""));
  }

  /// In YAML; with several kinds of machines each host picks its own.
  private Optional<String> value(Map<Architecture, Sha256> sums) {

    List<Architecture> used =
        sums.keySet().stream().filter(it -> machines.contains(it.toString())).toList();
    if (used.size() <= 1) {
      return used.stream().findFirst().map(only -> "sha256:" + sums.get(only));
    }
    return Optional.of(
        used.stream()
            .map(it -> "'%s': '%s'".formatted(it, sums.get(it)))
            .collect(Collectors.joining(", ", "\"sha256:{{ {", "}[image_arch] }}\"")));
  }
}
