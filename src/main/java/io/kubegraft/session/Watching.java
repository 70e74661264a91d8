package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.DerivedReader;
import io.kubegraft.observe.ProbedEtcd;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.RequiredServers;
import io.kubegraft.run.Watch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Begins the watch where a plan touches control planes or etcd.
final class Watching {
  private Watching() {}

  static Optional<Watch> begin(Session session, Plan plan, ClusterState state) {
    if (!plan.isWatched()) {
      return Optional.empty();
    }
    Watch watch =
        begin(
            session,
            RequiredServers.apiServers(plan, state),
            state,
            RequiredServers.deadMembers(plan));
    state.settings().controlPlaneEndpoint().ifPresent(watch::measureEndpoint);
    return Optional.of(watch);
  }

  /// Clears what the watch of a run has left that was killed: whatever a watch finds there of its
  /// own it takes away at its end.
  static void clear(Session session, ClusterState state) {
    begin(session, state.api().servers(), state, Set.of()).close();
  }

  /// @param dead IDs of members that leave because their hosts are dead
  private static Watch begin(
      Session session, List<ApiServer> apiServers, ClusterState state, Set<String> dead) {
    List<Watch.Server> servers =
        apiServers.stream()
            .flatMap(server ->
                DerivedReader.address(server, state).stream()
                    .map(address ->
                        new Watch.Server(host(session, server.node()), address, server.port())))
            .toList();
    List<ProbedEtcd.Voter> voters =
        state.etcd().voters().stream()
            .filter(member -> !member.clientUrls().isEmpty())
            .map(Watching::voter)
            .toList();
    return Watch.begin(
        session.cluster().probes(),
        servers,
        voters,
        state.etcd().members().stream()
            .filter(member -> dead.contains(member.id()))
            .flatMap(member -> member.clientUrls().stream())
            .collect(Collectors.toSet()));
  }

  /// Its inventory name; a node that the inventory doesn't name goes by its own.
  static String host(Session session, String node) {
    return session.spec().hosts().stream()
        .filter(host -> host.nodeName().equals(node))
        .map(HostSpec::name)
        .findFirst()
        .orElse(node);
  }

  private static ProbedEtcd.Voter voter(EtcdMember member) {
    return new ProbedEtcd.Voter(member.name(), member.clientUrls().getFirst());
  }
}
