package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Which hosts of the inventory are to become what they are not yet. Always by name, so that the
/// inventory's order means nothing.
public final class Newcomers {
  private Newcomers() {}

  /// Workers that are no node yet, or whose graft was begun and not finished.
  public static List<HostSpec> workers(ClusterSpec spec, ClusterState state, Scope scope) {
    return where(spec, scope, host -> isNewWorker(host, state));
  }

  /// Control planes that are not nodes yet, are still workers, or have an unfinished join.
  public static List<HostSpec> controlPlanes(ClusterSpec spec, ClusterState state, Scope scope) {
    return where(spec, scope, host -> isNewControlPlane(host, state));
  }

  /// Hosts of the etcd group without a started voter. A learner, or a member that was added and
  /// never started, at the host's own address is a graft of ours that was begun.
  public static List<HostSpec> etcdMembers(ClusterSpec spec, ClusterState state, Scope scope) {
    return where(spec, scope, host -> isNewMember(host, state));
  }

  /// All of these, each once.
  public static List<HostSpec> all(ClusterSpec spec, ClusterState state, Scope scope) {
    return where(
        spec,
        scope,
        host ->
            isNewWorker(host, state)
                || isNewControlPlane(host, state)
                || isNewMember(host, state)
                || isHalfDemoted(host, state));
  }

  public static boolean isNewWorker(HostSpec host, ClusterState state) {
    return host.is(Role.WORKER) && !host.is(Role.CONTROL_PLANE) && isNewNode(host, state);
  }

  public static boolean isNewControlPlane(HostSpec host, ClusterState state) {
    return (host.is(Role.CONTROL_PLANE) && isNewNode(host, state)) || isPromoted(host, state);
  }

  /// Where kubeadm runs etcd every control plane has a member, whatever the group etcd says.
  public static boolean isNewMember(HostSpec host, ClusterState state) {
    return host.is(EtcdHosts.role(state)) && !EtcdHosts.hasVoter(host, state);
  }

  /// Whether the inventory makes a control plane of a live worker.
  public static boolean isPromoted(HostSpec host, ClusterState state) {
    return host.is(Role.CONTROL_PLANE)
        && liveNode(host, state)
            .filter(node -> !RoleChange.isEstablishedControlPlane(node))
            .isPresent();
  }

  /// Whether a node has an unfinished role change, and the inventory does not make it a control
  /// plane.
  public static boolean isHalfDemoted(HostSpec host, ClusterState state) {
    return !host.is(Role.CONTROL_PLANE)
        && liveNode(host, state).filter(RoleChange::isUnfinished).isPresent();
  }

  private static Optional<Node> liveNode(HostSpec host, ClusterState state) {
    return state.node(host.nodeName()).filter(node -> !Grafting.isUnfinished(node));
  }

  private static boolean isNewNode(HostSpec host, ClusterState state) {
    return state.node(host.nodeName()).map(Grafting::isUnfinished).orElse(true);
  }

  /// A node that the inventory names, in service.
  public static boolean isLiveNode(HostSpec host, ClusterState state) {
    return liveNode(host, state).isPresent();
  }

  /// Control planes in service that the inventory knows, whatever group it has them in.
  public static List<HostSpec> liveControlPlanes(ClusterSpec spec, ClusterState state) {
    return where(
        spec,
        Scope.everything(),
        host -> liveNode(host, state).filter(RoleChange::isEstablishedControlPlane).isPresent());
  }

  /// The same for workers.
  public static List<HostSpec> liveWorkers(ClusterSpec spec, ClusterState state) {
    return where(
        spec,
        Scope.everything(),
        host ->
            liveNode(host, state).filter(node -> !RoleChange.mayBeControlPlane(node)).isPresent());
  }

  private static List<HostSpec> where(ClusterSpec spec, Scope scope, Predicate<HostSpec> rule) {
    return spec.hosts().stream()
        .filter(host -> scope.covers(host.name()))
        .filter(rule)
        .sorted(Comparator.comparing(HostSpec::name))
        .toList();
  }
}
