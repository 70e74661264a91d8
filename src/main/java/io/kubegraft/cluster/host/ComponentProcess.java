package io.kubegraft.cluster.host;

/// The main process of a node's component, such as the kubelet or etcd.
public record ComponentProcess(long pid, long uptimeSeconds) {}
