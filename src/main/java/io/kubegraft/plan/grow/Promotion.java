package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Prerequisites;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import java.util.List;
import java.util.Optional;

/// The rules for making a live worker a control plane in place. It keeps its Node, its kubelet and
/// its pods.
final class Promotion {
  /// The CPU that kubeadm requests for the API server, the controller manager and the scheduler.
  private static final long MILLI_CPU = 550;

  /// The same for a stacked etcd member.
  private static final Resources ETCD = new Resources(100, 100L << 20, 1);

  private Promotion() {}

  static Optional<LeftOut> trouble(HostSpec host, ClusterState state, Prerequisites found) {
    Node node = state.node(host.nodeName()).orElseThrow();
    // An interrupted run passed these checks, and may have left the node NotReady.
    if (RoleChange.isUnfinished(node)) {
      return Optional.empty();
    }
    if (!node.ready().isHealthy()) {
      return skip(
          host,
          Code.NODE_NOT_READY,
          "the node is " + node.readiness(),
          Next.kubegraft("status").as("shows the cause"));
    }
    Optional<Minor> cluster = Minor.in(state.api().version());
    if (cluster.isPresent() && !cluster.equals(Minor.in(node.kubeletVersion()))) {
      return skip(
          host,
          Code.VERSION_SKEW,
          "it runs %s, and the control planes run %s"
              .formatted(node.kubeletVersion(), state.api().version()),
          Next.kubegraft("upgrade --to " + state.api().version()));
    }
    Resources needs =
        new Resources(MILLI_CPU, 0, 3).plus(EtcdHosts.isExternal(state) ? Resources.NONE : ETCD);
    return Optional.ofNullable(found.free().get(node.name()))
        .filter(free -> !free.holds(needs))
        .flatMap(_ ->
            skip(
                host,
                Code.NO_ROOM,
                "the control plane requests %dm CPU and %d pods, which the node does not have free; its kubelet would evict pods without regard for PodDisruptionBudgets"
                    .formatted(needs.milliCpu(), needs.pods()),
                Next.kubectl("drain " + node.name() + " --ignore-daemonsets")
                    .as("uncordon it after the promotion")));
  }

  private static Optional<LeftOut> skip(HostSpec host, Code code, String why, Next next) {
    return Optional.of(
        new LeftOut(
            host.name(),
            code,
            "this worker can't become a control plane yet: " + why,
            next.thenPlan()));
  }

  static LeftOut halfDemoted(HostSpec host) {
    return new LeftOut(
        host.name(),
        Code.HOST_ROLE_CHANGE,
        "a change of its role was interrupted, and kube_control_plane does not list it",
        Next.kubegraft("remove " + host.name() + " --role control-plane").as("makes it a worker"));
  }

  static List<Note> notes(HostSpec host) {
    return host.is(Role.WORKER)
        ? List.of()
        : List.of(
            new Note(
                host.name()
                    + " is not in kube_node, so it gets the control plane taint. Its pods stay until you evict them",
                List.of(),
                Next.kubectl("drain " + host.nodeName() + " --ignore-daemonsets")
                    .then(Next.kubectl("uncordon " + host.nodeName()))));
  }
}
