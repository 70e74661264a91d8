package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Release;
import io.kubegraft.release.Version;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The version that was asked for.
///
/// @param exactly empty where its newest patch release will do
/// @param named whether the operator has named the patch release; only then may it be older than
///   one that runs
/// @param begun what an upgrade has brought to some API servers, and not yet to all nodes
public record WantedVersion(
    Minor minor, Optional<Version> exactly, boolean named, Optional<Version> begun) {
  public WantedVersion(Minor minor, Optional<Version> exactly) {
    this(minor, exactly, exactly.isPresent(), Optional.empty());
  }

  /// @param text such as `1.36` or `v1.36.3`
  public static Optional<WantedVersion> parse(String text) {
    return Version.parse(text)
        .map(version -> new WantedVersion(version.minor(), Optional.of(version)))
        .or(() -> Minor.parse(text).map(minor -> new WantedVersion(minor, Optional.empty())));
  }

  /// With the patch release that it turns out to mean.
  public WantedVersion meaning(Version version) {
    return new WantedVersion(minor, Optional.of(version), named, begun);
  }

  /// What it means in that cluster: an upgrade goes on with the release with which it began.
  public WantedVersion in(ClusterSpec spec, List<Node> nodes, RunningVersions running) {
    List<Version> servers = parsed(running.controlPlanes().values().stream().flatMap(Set::stream));
    Set<String> listed = Set.copyOf(spec.nodeNames().values());
    List<Version> kubelets =
        parsed(
            nodes.stream().filter(node -> listed.contains(node.name())).map(Node::kubeletVersion));
    Optional<Version> ahead =
        servers.stream()
            .max(Version::compareTo)
            .filter(newest ->
                Stream.concat(servers.stream(), kubelets.stream())
                    .anyMatch(other -> other.compareTo(newest) < 0));
    return new WantedVersion(
        minor,
        ahead.filter(it -> !named && it.minor().equals(minor)).or(() -> exactly),
        named,
        ahead);
  }

  private static List<Version> parsed(Stream<String> versions) {
    return versions.flatMap(text -> Version.parse(text).stream()).toList();
  }

  /// Whether the cluster has said which patch release is meant.
  public boolean isContinued() {
    return !named && begun.isPresent() && begun.equals(exactly);
  }

  /// Whether a program of that version is taken back to the patch release that was named.
  public boolean takesBack(Version runs) {
    return named && runs.minor().equals(minor) && runs.compareTo(exactly.orElseThrow()) > 0;
  }

  /// What is to be fetched of a minor version on the way.
  WantedVersion onTheWay(Minor other) {
    return other.equals(minor)
        ? this
        : new WantedVersion(other, begun.filter(it -> it.minor().equals(other)));
  }

  /// Which version is taken of each minor version up to this one, or up to that of its kubeadm: the
  /// one that is begun, else the newest that is there for every kind of machine.
  public Map<Minor, Version> among(List<Release> releases, Set<Architecture> machines) {
    Map<Version, Set<Architecture>> there =
        releases.stream()
            .collect(
                Collectors.groupingBy(
                    Release::version,
                    Collectors.mapping(Release::architecture, Collectors.toSet())));
    Comparator<Version> preferred =
        Comparator.comparing((Version it) -> begun.equals(Optional.of(it)))
            .thenComparing(Comparator.naturalOrder());
    Map<Minor, Version> newest = new TreeMap<>();
    there.forEach((version, of) -> {
      boolean wanted =
          version.minor().equals(minor)
              ? exactly.map(version::equals).orElse(true)
              : version.minor().compareTo(UpgradePath.kubeadm(minor)) <= 0;
      if (wanted && of.containsAll(machines)) {
        newest.merge(version.minor(), version, BinaryOperator.maxBy(preferred));
      }
    });
    return newest;
  }

  /// As it is typed.
  @Override
  public String toString() {
    return exactly.map(version -> version.toString().substring(1)).orElseGet(minor::toString);
  }
}
