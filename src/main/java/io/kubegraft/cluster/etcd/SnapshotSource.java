package io.kubegraft.cluster.etcd;

import java.util.Optional;

/// An etcd voter that responds on its own host.
///
/// @param seesLeader false if it has no quorum, so its data may be behind
/// @param clusterUid of the namespace kube-system in its data, if that can be read
public record SnapshotSource(
    String name, String clientUrl, boolean seesLeader, Optional<String> clusterUid) {}
