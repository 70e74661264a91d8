package io.kubegraft.plan.reset;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.ClusterTies;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.ClusterSpec;
import java.util.Optional;

/// What is known before a cluster is reset.
///
/// @param cluster as its API shows it, if that responds
/// @param stored the keys in its etcd, if a member responds
public record ResetFindings(
    CertificateSurvey certificates,
    HostAnswers<Found> hosts,
    Optional<ClusterState> cluster,
    Optional<StoredKeys> stored,
    ClusterSpec spec) {
  public record Found(HostFacts facts, ClusterTies ties) {}
}
