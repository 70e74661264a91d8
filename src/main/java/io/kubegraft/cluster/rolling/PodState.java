package io.kubegraft.cluster.rolling;

/// A pod and its current readiness.
///
/// @param ready false once the pod is terminating
/// @param probed whether it has a readiness or startup probe
public record PodState(
    PodInfo pod, boolean ready, boolean terminating, boolean probed, boolean unschedulable) {}
