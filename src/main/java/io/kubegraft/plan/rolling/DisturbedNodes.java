package io.kubegraft.plan.rolling;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.node.Capacity;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TurnAction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The nodes whose pods a plan disturbs, by name.
///
/// @param drained in groups that are empty at the same time. The waves of an upgrade or a reboot
///   never hold all pods of a workload, unless one node does, so each of their nodes is a group.
/// @param restarted those that keep their pods while a kubelet resets their readiness
/// @param evicted pods that are evicted without a drain
/// @param gainsNode whether the plan adds a node, whose room is not known yet
public record DisturbedNodes(
    List<Set<String>> drained, List<String> restarted, List<PodInfo> evicted, boolean gainsNode) {

  /// @param nodes by inventory name
  /// @param restartedPods the pods of a {@link Effect.RestartsPods}
  public static DisturbedNodes of(
      Plan plan,
      Function<String, Optional<Node>> nodes,
      Function<Eviction, List<PodInfo>> restartedPods) {
    Set<String> turns = new LinkedHashSet<>();
    Set<String> removed = new LinkedHashSet<>();
    Set<String> restarted = new LinkedHashSet<>();
    for (Step step : plan.steps()) {
      Optional<Effect.Drains> drain = step.action().effect(Effect.Drains.class);
      if (drain.isPresent()) {
        (drain.get().returns() ? turns : removed).add(drain.get().node());
      } else if (step.restartsKubelet()) {
        nodes
            .apply(step.host())
            .filter(node ->
                !turns.contains(node.name())
                    && node.ready().isHealthy()
                    && LastReplica.resetsReadiness(node))
            .ifPresent(node -> restarted.add(node.name()));
      }
    }
    return new DisturbedNodes(
        Stream.concat(turns.stream().map(Set::of), Stream.of(removed).filter(it -> !it.isEmpty()))
            .toList(),
        List.copyOf(restarted),
        plan.effects(Effect.RestartsPods.class)
            .map(Effect.RestartsPods::eviction)
            .findFirst()
            .map(restartedPods)
            .orElse(List.of()),
        plan.steps().stream().anyMatch(step -> step.action().has(Effect.JoinsWorker.class)));
  }

  /// The drained groups, then each restarted node.
  public List<Set<String>> groups() {
    return Stream.concat(drained.stream(), restarted.stream().map(Set::of)).toList();
  }

  public Set<String> all() {
    return groups().stream().flatMap(Set::stream).collect(Collectors.toSet());
  }

  /// For each of the {@link #groups}, the pods that no other node has room for.
  public List<List<PodInfo>> withoutRoom(Occupancy occupancy, ClusterState state) {
    return Capacity.withoutEach(
        occupancy, state, groups(), node -> node.labels().containsKey(TurnAction.LABEL));
  }
}
