package io.kubegraft.cluster.controlplane;

/// @param version the tag of its image
/// @param stuck whether it ends after each start, or can't be started
public record KubeProxyPod(
    String name, String node, String version, boolean ready, int restarts, boolean stuck) {}
