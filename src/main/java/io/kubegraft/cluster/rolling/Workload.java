package io.kubegraft.cluster.rolling;

/// A Deployment, StatefulSet, DaemonSet or standalone ReplicaSet.
///
/// @param fullName as {@link PodInfo#workload} has it
/// @param wanted replicas, not counting one that kubegraft added for a surge
/// @param ready replicas, by its status, which lags behind its pods
/// @param selector a label selector for its pods
/// @param probed whether its pods have a readiness or startup probe
/// @param allowsSurge whether its update strategy runs a new pod beside an old one
/// @param managed whether another controller owns it, and would revert a change
/// @param surged whether kubegraft has added a replica
public record Workload(
    String kind,
    String fullName,
    int wanted,
    int ready,
    String selector,
    boolean probed,
    boolean allowsSurge,
    boolean managed,
    boolean surged) {}
