package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Dependents;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.rolling.ApiImpact;
import io.kubegraft.plan.rolling.DisturbedNodes;
import io.kubegraft.plan.rolling.RollingOrder;
import io.kubegraft.plan.rolling.WorkloadImpacts;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.run.SharedSurvey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Applies the rules of `plan.rolling` to a plan, and reads what they need.
final class RollingSurvey {
  private RollingSurvey() {}

  static Plan apply(Plan plan, Session session, ClusterState state, WorkloadPolicy policy) {
    if (plan.steps().isEmpty()) {
      return plan;
    }
    KubeApi api = session.cluster().api();
    Function<String, Optional<Node>> nodes =
        Applications.nodeNames(session.spec()).andThen(state::node);
    Plan ordered =
        RollingOrder.of(
                plan, host -> nodes.apply(host).filter(it -> it.ready().isHealthy()).isPresent())
            .withImpacts(
                ApiImpact.of(
                    plan, state, nodes, () -> SharedSurvey.endpointUse(session.cluster(), state)));
    DisturbedNodes disturbed =
        DisturbedNodes.of(
            plan,
            nodes,
            eviction -> api.pods().asking(Optional.empty(), eviction.scratch()).evictable());
    Set<String> names = disturbed.all();
    if (names.isEmpty() && disturbed.evicted().isEmpty()) {
      return ordered;
    }
    Occupancy occupancy =
        names.isEmpty()
            ? new Occupancy(List.of(), Map.of(), List.of())
            : api.pods()
                .read(
                    names, it -> disturbed.withoutRoom(it, state).stream().allMatch(List::isEmpty));
    if (occupancy.pods().stream().anyMatch(pod -> !pod.claims().isEmpty())) {
      occupancy = occupancy.with(new Dependents(api.dependents().volumes(), List.of()));
    }
    List<PodInfo> pods =
        Stream.concat(occupancy.pods().stream(), disturbed.evicted().stream()).toList();
    return ordered.withImpacts(
        WorkloadImpacts.of(disturbed, state, api.workloads().survey(occupancy, pods), policy));
  }
}
