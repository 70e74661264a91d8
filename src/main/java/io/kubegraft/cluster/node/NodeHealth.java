package io.kubegraft.cluster.node;

import java.util.List;
import java.util.Optional;

/// What the host of a NotReady node shows about its kubelet.
///
/// @param missingBinary the path that the kubelet's unit runs, if nothing is there
/// @param configured whether the host has any kubelet credentials, static pod or etcd data
/// @param addresses empty if the host can't list them
/// @param fullDisk mount point of a file system that the kubelet needs, without space or inodes
public record NodeHealth(
    Unit kubelet,
    Unit containerd,
    Optional<String> missingBinary,
    boolean configured,
    List<String> addresses,
    Optional<String> fullDisk,
    String productUuid,
    boolean temporaryRoot) {
  /// @param state systemd's ActiveState, or `missing`
  /// @param lastError the last error in its journal
  public record Unit(String name, String state, Optional<String> lastError) {}
}
