package io.kubegraft.plan;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.plan.controlplane.EtcdEndpoints;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StoreAction;
import java.util.List;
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
        Stream.concat(
                plan.steps().stream().map(Step::action).flatMap(RequiredServers::joinsOrIsDead),
                down(plan, state).stream())
            .collect(Collectors.toSet());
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
    return plan.steps().stream()
        .anyMatch(step ->
            switch (step.action()) {
              case RemovalAction.Demote leaving -> leaving.nodeName().equals(server.node());
              case RemovalAction.DeleteNode leaving -> leaving.nodeName().equals(server.node());
              case ControlPlaneAction.UpdateApiServer update ->
                  update.nodeName().equals(server.node()) && EtcdEndpoints.isBlind(server, state);
              case Action _ -> false;
            });
  }

  private static Stream<String> joinsOrIsDead(Action action) {
    return switch (action) {
      case StoreAction.Rebuilt rebuilt -> rebuilt.apiServer().stream();
      case RemovalAction.ForgetNode forget -> Stream.of(forget.nodeName());
      case Action _ ->
          action.controlPlaneJoin().map(ControlPlaneAction.JoinControlPlane::nodeName).stream();
    };
  }

  /// IDs of the members of etcd that are dead, and leave.
  public static Set<String> deadMembers(Plan plan) {
    return plan.steps().stream()
        .flatMap(step ->
            step.action() instanceof RemovalAction.RemoveMember member && member.dead()
                ? Stream.of(member.id())
                : Stream.of())
        .collect(Collectors.toSet());
  }
}
