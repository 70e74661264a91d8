package io.kubegraft.cluster.rolling;

import java.util.Map;
import java.util.Set;

/// What the plan needs to say which applications will notice a run.
///
/// @param occupancy of the nodes that the run disturbs
/// @param workloads by {@link PodInfo#workload}
/// @param autoscaled the Deployments that a HorizontalPodAutoscaler scales
/// @param exclusiveClaims `namespace/name` of the claims that only one node can mount
public record WorkloadSurvey(
    Occupancy occupancy,
    Map<String, Workload> workloads,
    Set<String> autoscaled,
    Set<String> exclusiveClaims) {}
