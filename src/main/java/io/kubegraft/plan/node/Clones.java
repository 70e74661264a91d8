package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.UniqueIdentity;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.Optional;
import java.util.stream.Stream;

/// New nodes that share their /etc/machine-id with another node, as machines from one template do.
/// Kubernetes does not use that ID, but Weave Net derives its peer name from it.
public final class Clones {
  private Clones() {}

  /// @return the name of a node with the same ID, or else of another host
  private static Optional<String> twin(HostSpec host, ClusterState state) {
    return state
        .facts(host.name())
        .filter(_ -> state.node(host.nodeName()).isEmpty())
        .map(HostFacts::machineId)
        .flatMap(id ->
            Stream.concat(
                    state.nodes().stream()
                        .filter(node -> node.machineId().equals(id))
                        .map(Node::name),
                    state.hosts().keySet().stream()
                        .sorted()
                        .filter(other ->
                            !other.equals(host.name())
                                && state
                                    .facts(other)
                                    .filter(facts -> facts.machineId().equals(id))
                                    .isPresent()))
                .findFirst());
  }

  public static Optional<LeftOut> trouble(HostSpec host, ClusterState state) {
    return twin(host, state)
        .filter(_ -> state.daemonSets().stream().anyMatch(set -> set.name().equals("weave-net")))
        .map(twin ->
            new LeftOut(
                host.name(),
                Code.HOST_CLONED,
                "it has the machine ID of " + twin + ", and Weave Net needs a unique one",
                Next.on(host.name(), UniqueIdentity.NEW_MACHINE_ID + " && reboot").thenPlan()));
  }

  public static Optional<Note> note(HostSpec host, ClusterState state) {
    return twin(host, state)
        .map(twin ->
            new Note(
                host.name()
                    + " has the machine ID of "
                    + twin
                    + ". Kubernetes does not use it, but DHCP leases, generated MAC addresses and log collectors may"));
  }
}
