package io.kubegraft.plan.upgrade;

import io.kubegraft.release.Architecture;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Release;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The version that was asked for.
///
/// @param exactly empty where its newest patch release will do
public record WantedVersion(Minor minor, Optional<Version> exactly) {
  /// @param text such as `1.36` or `v1.36.3`
  public static Optional<WantedVersion> parse(String text) {
    return Version.parse(text)
        .map(version -> new WantedVersion(version.minor(), Optional.of(version)))
        .or(() -> Minor.parse(text).map(minor -> new WantedVersion(minor, Optional.empty())));
  }

  /// Which version is taken of each minor version up to this one, or up to that of its kubeadm: the
  /// newest that is there for every kind of machine.
  public Map<Minor, Version> among(List<Release> releases, Set<Architecture> machines) {
    Map<Version, Set<Architecture>> there =
        releases.stream()
            .collect(
                Collectors.groupingBy(
                    Release::version,
                    Collectors.mapping(Release::architecture, Collectors.toSet())));
    Map<Minor, Version> newest = new TreeMap<>();
    there.forEach((version, of) -> {
      boolean wanted =
          version.minor().equals(minor)
              ? exactly.map(version::equals).orElse(true)
              : version.minor().compareTo(UpgradePath.kubeadm(minor)) <= 0;
      if (wanted && of.containsAll(machines)) {
        newest.merge(
            version.minor(), version, (one, other) -> one.compareTo(other) > 0 ? one : other);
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
