package io.kubegraft.plan.create;

import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.release.Artifact;
import io.kubegraft.release.Release;
import io.kubegraft.release.StoredCompanion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The verified files that a new cluster is installed from.
///
/// @param bundles by architecture
/// @param manifests the text of each manifest from its makers
/// @param custom the text of the operator's own manifests
public record CreateArtifacts(
    Map<String, Bundle> bundles,
    Map<Artifact.Manifest, String> manifests,
    List<String> custom,
    List<Release> releases,
    List<StoredCompanion> companions) {
  /// Which files a host needs.
  public static Set<Bundle.Use> uses(HostSpec host) {
    return Stream.of(Bundle.Use.values())
        .filter(use ->
            switch (use) {
              case RUNTIME, NODE -> host.isNode();
              case CONTROL_PLANE -> host.is(Role.CONTROL_PLANE);
              case ETCD -> host.is(Role.ETCD);
            })
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
