package io.kubegraft.plan.reset;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.etcd.SnapshotSource;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.ClusterTies;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.ClusterSpec;
import java.util.Optional;
import java.util.SortedMap;

/// What is known before a cluster is reset.
///
/// @param cluster as its API shows it, if that responds
/// @param stored the keys in its etcd, if a member responds
/// @param members those that respond, by host
/// @param uid of its namespace kube-system, if the API responds
/// @param recordedId what an interrupted reset has saved on a control plane
public record ResetFindings(
    CertificateSurvey certificates,
    HostAnswers<Found> hosts,
    Optional<ClusterState> cluster,
    Optional<StoredKeys> stored,
    SortedMap<String, SnapshotSource> members,
    Optional<String> uid,
    Optional<String> recordedId,
    ClusterSpec spec) {
  public record Found(HostFacts facts, ClusterTies ties) {}
}
