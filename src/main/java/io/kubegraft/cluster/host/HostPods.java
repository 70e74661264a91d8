package io.kubegraft.cluster.host;

import java.util.Map;

/// The pods that a node's kubelet has started, except static pods.
///
/// @param names `namespace/name` by UID
/// @param hasCrictl whether their containers can be stopped without the kubelet
public record HostPods(Map<String, String> names, boolean hasCrictl) {
  /// The mark of a host whose kubelet a restore has stopped, and must start again.
  public static final String KUBELET_STOPPED = "restore-stopped-kubelet";
}
