package io.kubegraft.plan;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.plan.controlplane.EtcdEndpoints;
import io.kubegraft.plan.step.Effect;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a run relies on from its beginning to its end.
public final class RequiredServers {
  private RequiredServers() {}

  /// Every API server but those of hosts that the plan joins, and of dead ones: what an unfinished
  /// join has left there may be down, and the join that mends it must not wait for it. So may those
  /// be that are {@link #down}.
  public static List<ApiServer> apiServers(Plan plan, ClusterState state) {
    Set<String> others =
        Stream.concat(joiningOrDead(plan), down(plan, state).stream()).collect(Collectors.toSet());
    return state.api().servers().stream()
        .filter(server -> !others.contains(server.node()))
        .toList();
  }

  /// Nodes whose API servers were down before the run and need not come back for it: they leave, or
  /// the plan tells them of members of etcd that answer.
  public static Set<String> down(Plan plan, ClusterState state) {
    return state.api().servers().stream()
        .filter(server -> !server.ready().isHealthy() && isDealtWith(server, plan, state))
        .map(ApiServer::node)
        .collect(Collectors.toSet());
  }

  private static boolean isDealtWith(ApiServer server, Plan plan, ClusterState state) {
    String node = server.node();
    return plan.effects(Effect.Demotes.class).anyMatch(it -> it.node().equals(node))
        || plan.effects(Effect.DeletesNode.class)
            .anyMatch(it -> !it.dead() && it.node().equals(node))
        || (plan.effects(Effect.RedirectsApiServer.class)
                .anyMatch(it -> it.node().equals(Optional.of(node)))
            && EtcdEndpoints.isBlind(server, state));
  }

  private static Stream<String> joiningOrDead(Plan plan) {
    return Stream.of(
            plan.effects(Effect.RevivesApiServer.class).map(Effect.RevivesApiServer::node),
            plan.effects(Effect.DeletesNode.class)
                .filter(Effect.DeletesNode::dead)
                .map(Effect.DeletesNode::node),
            plan.effects(Effect.JoinsControlPlane.class).map(Effect.JoinsControlPlane::node))
        .flatMap(nodes -> nodes);
  }

  /// IDs of the members of etcd that are dead, and leave.
  public static Set<String> deadMembers(Plan plan) {
    return plan.effects(Effect.RemovesMember.class)
        .filter(Effect.RemovesMember::dead)
        .map(Effect.RemovesMember::id)
        .collect(Collectors.toSet());
  }
}
