package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.HostState;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What happens to the pods, the Node objects and the hosts of those that leave.
///
/// 1. All are cordoned, before the first pod goes: else it would move to a node that leaves as
///    well.
/// 2. Each is drained.
/// 3. Its kubelet is stopped for good, and then its Node deleted: a kubelet that still runs would
///    register it again.
/// 4. Its host is cleaned. From 3 on it is no part of the cluster, whatever happens.
public final class LeavingNodes {
  private final ClusterState state;
  private final Occupancy occupancy;
  private final RemovalRequest leavers;

  public LeavingNodes(ClusterState state, Occupancy occupancy, RemovalRequest leavers) {
    this.state = state;
    this.occupancy = occupancy;
    this.leavers = leavers;
  }

  /// Whether the nodes that stay have room for the pods.
  public Optional<Refusal> room(List<RemovedHost> all) {
    Set<String> nodes =
        all.stream()
            .filter(leaver -> leaver.node().isPresent())
            .map(RemovedHost::nodeName)
            .collect(Collectors.toSet());
    List<PodInfo> without =
        leavers.accepted().pending() || nodes.isEmpty()
            ? List.of()
            : Capacity.without(occupancy, state, nodes);
    return without.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.NO_ROOM,
                "the remaining nodes have no capacity for "
                    + (without.size() == 1 ? "1 pod" : without.size() + " pods")
                    + ": "
                    + Many.names(PodInfo.workloads(without)),
                Next.words("add a node, or remove fewer at a time")
                    .then(
                        Next.applyWith("--accept-pending").as("if these pods may stay Pending"))));
  }

  /// Why pods of a node may not go without being asked for.
  public Optional<LeftOut> heldBack(RemovedHost leaver) {
    return leaver.node().isEmpty()
        ? Optional.empty()
        : Evictions.heldBack(leaver.host(), occupancy.on(leaver.nodeName()), leavers.eviction());
  }

  /// Whether Kubernetes has left something on its host.
  public boolean hasLeftovers(RemovedHost leaver) {
    return leavers.part() == RemovalRequest.Part.ALL
        && state.host(leaver.host()).filter(LeavingNodes::hasLeftovers).isPresent();
  }

  private static boolean hasLeftovers(HostState host) {
    return host instanceof HostState.Seen(HostFacts facts)
        && (!facts.cluster().none() || facts.cluster().pods());
  }

  /// @return the last step of each, by host
  public Map<String, Step> empty(StepList steps, List<RemovedHost> going, TiedVolumes volumes) {
    List<RemovedHost> nodes = going.stream().filter(leaver -> leaver.node().isPresent()).toList();
    Map<String, Step> emptied = new HashMap<>();
    if (leavers.offline()) {
      for (RemovedHost leaver : nodes) {
        emptied.put(
            leaver.host(),
            steps
                .in(Phase.DRAIN)
                .add(
                    leaver.host(),
                    new RemovalAction.ForgetNode(leaver.nodeName(), leaver.isControlPlane()),
                    "pods on a dead host can't be evicted; they are recreated when its node is deleted",
                    List.of()));
      }
      return emptied;
    }
    List<Step> cordoned = new ArrayList<>();
    for (RemovedHost leaver : nodes) {
      cordoned.add(
          steps
              .in(Phase.CORDON)
              .add(
                  leaver.host(),
                  new RemovalAction.Cordon(leaver.nodeName(), volumes.on(leaver.nodeName())),
                  nodes.size() == 1
                      ? "its pods must not be rescheduled on it"
                      : "all are cordoned first: pods must not move to another node that is being removed",
                  List.of()));
    }
    for (RemovedHost leaver : nodes) {
      List<PodInfo> pods = Evictions.leaving(occupancy.on(leaver.nodeName()));
      emptied.put(
          leaver.host(),
          steps
              .in(Phase.DRAIN)
              .add(
                  leaver.host(),
                  new RemovalAction.Drain(leaver.nodeName(), leavers.eviction()),
                  pods.isEmpty()
                      ? Disruption.none()
                      : new Disruption.Evicts(PodInfo.workloads(pods), leaver.host()),
                  "controllers recreate the pods on other nodes; PodDisruptionBudgets are respected",
                  cordoned));
    }
    return emptied;
  }

  /// @param after what must be done before a host is no node any more, by host
  public void delete(StepList steps, List<RemovedHost> going, Map<String, List<Step>> after) {
    Map<String, Step> deleted = new HashMap<>();
    for (RemovedHost leaver : going) {
      if (leaver.node().isPresent()) {
        deleted.put(
            leaver.host(),
            steps
                .in(Phase.DELETE)
                .add(
                    leaver.host(),
                    new RemovalAction.DeleteNode(
                        leaver.nodeName(),
                        leaver.isControlPlane(),
                        state.settings().caFingerprint()),
                    // Where etcd is beside it, it was stopped before its member left.
                    leaver.isControlPlane() && EtcdHosts.isExternal(state)
                        ? new Disruption.Stops("the control plane", leaver.host())
                        : Disruption.none(),
                    "a running kubelet would register the node again",
                    of(after, leaver)));
      }
    }
    List<String> podSubnets =
        Cidr.all(state.settings().podSubnet().orElse("")).stream().map(Cidr::text).toList();
    List<String> nodeAddresses =
        state.nodes().stream()
            .flatMap(node -> node.addresses().stream())
            .sorted()
            .collect(Collectors.toUnmodifiableList());
    for (RemovedHost leaver : going) {
      if (leaver.node().isEmpty()
          && leaver.member().isEmpty()
          && hasLeftovers(leaver)
          && state.facts(leaver.host()).orElseThrow().cluster().isOnlyStaged()) {
        steps
            .in(Phase.CLEAN)
            .add(
                leaver.host(),
                new RemovalAction.Unstage(leaver.nodeName()),
                "it has never joined",
                List.of());
      } else if (leaver.node().isPresent() || hasLeftovers(leaver)) {
        steps
            .in(Phase.CLEAN)
            .add(
                leaver.host(),
                new RemovalAction.CleanHost(
                    leaver.nodeName(), state.settings().caFingerprint(), podSubnets, nodeAddresses),
                "the host can then join a cluster again",
                Optional.ofNullable(deleted.get(leaver.host()))
                    .map(List::of)
                    .orElseGet(() -> List.copyOf(of(after, leaver))));
      }
    }
  }

  private static Collection<Step> of(Map<String, List<Step>> after, RemovedHost leaver) {
    return after.getOrDefault(leaver.host(), List.of());
  }

  /// Budgets that hold up the pods that have to go, and pods that won't come back.
  public List<Note> notes(List<RemovedHost> going) {
    List<RemovedHost> nodes = going.stream().filter(leaver -> leaver.node().isPresent()).toList();
    Set<String> moving =
        nodes.stream()
            .flatMap(leaver -> Evictions.leaving(occupancy.on(leaver.nodeName())).stream())
            .filter(pod -> !pod.ended())
            .map(PodInfo::fullName)
            .collect(Collectors.toSet());
    List<Note> notes = new ArrayList<>(HoldingBudgets.notes(occupancy, moving, leavers.offline()));
    List<PodInfo> tied =
        Capacity.tied(
            occupancy,
            state,
            nodes.stream().map(RemovedHost::nodeName).collect(Collectors.toSet()));
    if (!tied.isEmpty()) {
      notes.add(
          new Note(
              "no other node may run "
                  + Many.names(PodInfo.workloads(tied))
                  + ": the pods' nodeSelector or affinity names the node that is being removed. Their"
                  + " replacements stay Pending until you change that"));
    }
    return notes;
  }
}
