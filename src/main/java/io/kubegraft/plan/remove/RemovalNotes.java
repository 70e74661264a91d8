package io.kubegraft.plan.remove;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.controlplane.ApiFronts;
import io.kubegraft.plan.controlplane.BalancerHook;
import io.kubegraft.plan.controlplane.LeavingServers;
import io.kubegraft.plan.etcd.KubesprayNames;
import io.kubegraft.plan.etcd.VoterCount;
import io.kubegraft.plan.node.LeavingNodes;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What the operator must know, or do, beside the steps of a {@link Removal}.
final class RemovalNotes {
  private final BeforeAndAfter change;
  private final ClusterSpec spec;
  private final ClusterState state;
  private final RemovalRequest leavers;

  RemovalNotes(BeforeAndAfter change, RemovalRequest leavers) {
    this.change = change;
    this.spec = change.spec();
    this.state = change.before();
    this.leavers = leavers;
  }

  List<Note> all(LeavingNodes nodes, LeavingServers servers, VoterCount count, ApiFronts fronts) {
    List<RemovedHost> going = change.going();
    List<Note> notes = new ArrayList<>();
    if (leavers.offline() && !going.isEmpty()) {
      notes.add(power(going));
    }
    count.note().ifPresent(notes::add);
    if (!leavers.demotes()) {
      notes.addAll(nodes.notes(going));
    }
    if (going.stream().anyMatch(RemovedHost::isKnownElsewhere)) {
      notes.addAll(servers.notes());
      notes.addAll(fronts.notesOnLeaving(leavers.offline()));
      if (!leadsToNodes() && !fronts.haveEndpoint()) {
        new BalancerHook(spec, state)
            .byHand(
                false,
                going.stream()
                    .filter(RemovedHost::isControlPlane)
                    .map(RemovedHost::nodeName)
                    .sorted()
                    .toList())
            .ifPresent(notes::add);
      }
    }
    List<String> listed =
        going.stream()
            .map(RemovedHost::host)
            .filter(host ->
                spec.host(host)
                    .filter(
                        it -> leavers.demotes() ? it.is(Role.CONTROL_PLANE) : !it.roles().isEmpty())
                    .isPresent())
            .toList();
    if (!listed.isEmpty()) {
      notes.add(
          new Note(
              "afterwards, delete "
                  + Many.names(listed)
                  + switch (leavers.part()) {
                    case ALL -> " from the inventory";
                    case ETCD -> " from the group etcd of the inventory";
                    case CONTROL_PLANE ->
                        " from the group kube_control_plane of the inventory, and list it in kube_node";
                  }
                  + ": the next apply would add "
                  + (listed.size() == 1 ? "it" : "them")
                  + " again"));
    }
    memberNames().ifPresent(notes::add);
    return notes;
  }

  /// Which machines must be off. One that comes back under its old name must be on: it is added
  /// next.
  private Note power(List<RemovedHost> going) {
    List<String> names = going.stream().map(RemovedHost::host).toList();
    return new Note(
        leavers
            .successor()
            .filter(_ -> leavers.comesBack(spec))
            .map(host ->
                "make sure that "
                    + host
                    + " is powered on and reinstalled: it is added again. If its old system still exists"
                    + " elsewhere, keep that powered off")
            .orElseGet(() ->
                "make sure that "
                    + Many.names(names)
                    + (names.size() == 1 ? " is" : " are")
                    + " powered off: pods that still run there would run twice, and its kubelet would"
                    + " register the node again"));
  }

  /// Whether the endpoint's name is known to lead to nodes, or to the host that asks, and to
  /// nothing in front of them.
  private boolean leadsToNodes() {
    return !change.references().endpoint().isEmpty()
        && change.references().endpoint().stream()
            .allMatch(address ->
                address.startsWith("127.")
                    || address.equals("::1")
                    || state.nodes().stream().anyMatch(node -> node.addresses().contains(address)));
  }

  /// Where a successor is added afterwards, only {@link Replacement} knows all members.
  private Optional<Note> memberNames() {
    boolean member =
        change.going().stream()
            .anyMatch(leaver -> leaver.member().isPresent() || leaver.roles().contains(Role.ETCD));
    return member && leavers.successor().isEmpty()
        ? KubesprayNames.note(
            spec, change.after(), change.going().stream().map(RemovedHost::host).toList())
        : Optional.empty();
  }
}
