package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.controlplane.Followers;
import io.kubegraft.plan.etcd.EtcdNotes;
import io.kubegraft.plan.etcd.MemberNames;
import io.kubegraft.plan.node.BrokenDaemonSets;
import io.kubegraft.plan.node.Versions;
import io.kubegraft.plan.role.ControlPlaneTaints;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What the operator should know and what changes nothing. Nothing is ever removed because the
/// inventory does not name it.
final class Notes {
  private Notes() {}

  static List<Note> of(ClusterSpec spec, ClusterState state, Models models, Scope scope) {
    Map<String, String> notes = new TreeMap<>();
    nodes(spec, state, notes);
    BrokenDaemonSets.everywhere(state)
        .forEach(name ->
            notes.put(
                "DaemonSet " + name,
                "the pods of DaemonSet "
                    + name
                    + " are ready on no node: kubegraft does not wait for them on new nodes"));
    Versions.note(state).ifPresent(text -> notes.put("", text));
    controlPlanes(spec, state, notes);
    members(spec, state, notes);
    MemberNames.otherwise(Newcomers.etcdMembers(spec, state, scope), spec, state)
        .forEach(text -> notes.put(text, text));
    notes.putAll(Followers.notTold(spec, state, models, scope));
    List<HostSpec> idle =
        spec.withoutRole().stream().filter(host -> state.node(host.nodeName()).isEmpty()).toList();
    if (!idle.isEmpty()) {
      notes.put(idle.getFirst().nodeName(), withoutRole(idle));
    }
    List<Note> list = new ArrayList<>();
    state
        .api()
        .silent()
        .forEach((host, why) ->
            list.add(new Note("control plane " + host + " does not respond: " + why)));
    notes.values().forEach(text -> list.add(new Note(text)));
    list.addAll(EtcdNotes.of(spec, state, scope));
    return list;
  }

  /// Of many nodes of which the same is to be said it is said once.
  private static void nodes(ClusterSpec spec, ClusterState state, Map<String, String> notes) {
    List<String> unknown = new ArrayList<>();
    List<HostSpec> withoutRole = new ArrayList<>();
    Map<String, List<String>> notReady = new TreeMap<>();
    Map<String, HostSpec> hosts = new HashMap<>();
    spec.hosts().forEach(host -> hosts.putIfAbsent(host.nodeName(), host));
    for (Node node : state.nodes()) {
      Optional<HostSpec> host = Optional.ofNullable(hosts.get(node.name()));
      if (host.isEmpty()) {
        unknown.add(node.name());
      } else if (host.get().roles().isEmpty()) {
        withoutRole.add(host.get());
      }
      if (!node.ready().isHealthy() && !Grafting.isUnfinished(node)) {
        notReady.computeIfAbsent(node.readiness(), _ -> new ArrayList<>()).add(node.name());
      }
    }
    put(notes, unknown, "in the cluster and not in the inventory", "kept");
    if (!withoutRole.isEmpty()) {
      put(
          notes,
          withoutRole.stream().map(HostSpec::nodeName).toList(),
          "in the cluster, and the inventory gives "
              + (withoutRole.size() == 1 ? "it" : "them")
              + " no role ("
              + withoutRole.getFirst().origin()
              + (withoutRole.size() == 1 ? ")" : " and others)"),
          "kept");
    }
    notReady.forEach((why, names) -> put(notes, names, why, "not changed"));
  }

  /// @param what they are
  /// @param done with them
  private static void put(Map<String, String> notes, List<String> names, String what, String done) {
    String state = what.endsWith(".") ? what.substring(0, what.length() - 1) : what;
    if (names.size() == 1) {
      String name = names.getFirst();
      notes.put(name + " " + what, "node " + name + " is " + state + "; it is " + done);
    } else if (!names.isEmpty()) {
      List<String> sorted = names.stream().sorted().toList();
      notes.put(
          sorted.getFirst() + " " + what,
          names.size()
              + " nodes ("
              + Many.names(sorted)
              + ") are "
              + state
              + "; they are "
              + done
              + (names.size() > Many.ALL_UP_TO ? " (all names: `kubegraft status -o json`)" : ""));
    }
  }

  private static String withoutRole(List<HostSpec> hosts) {
    return hosts.size() == 1
        ? hosts.getFirst().name()
            + " has no role in the inventory ("
            + hosts.getFirst().origin()
            + "): it is ignored; "
            + hosts.getFirst().roleAdvice().orElse("add it to kube_node to make it a worker")
        : hosts.size()
            + " hosts have no role in the inventory ("
            + hosts.getFirst().origin()
            + " and others): they are ignored; "
            + hosts
                .getFirst()
                .roleAdvice()
                .filter(advice ->
                    hosts.stream().allMatch(host -> host.roleAdvice().equals(Optional.of(advice))))
                .orElse("add them to kube_node to make them workers")
            + ": "
            + Many.names(hosts.stream().map(HostSpec::name).sorted().toList());
  }

  private static void controlPlanes(
      ClusterSpec spec, ClusterState state, Map<String, String> notes) {
    for (HostSpec host : Newcomers.liveControlPlanes(spec, state)) {
      if (host.roles().isEmpty()) {
        continue;
      }
      if (!host.is(Role.CONTROL_PLANE)) {
        notes.put(
            host.nodeName(),
            "node "
                + host.nodeName()
                + " is a control plane, and kube_control_plane does not list it ("
                + host.origin()
                + "): it stays a control plane. To make it a worker: `kubegraft remove "
                + host.name()
                + " --role control-plane`");
      } else if (!host.is(Role.WORKER)
          && state
              .node(host.nodeName())
              .filter(node -> !ControlPlaneTaints.carriesAny(node))
              .isPresent()) {
        notes.put(
            host.nodeName(),
            "control plane "
                + host.nodeName()
                + " runs workloads, and kube_node does not list it: this is not changed; to"
                + " change it: `kubectl taint node "
                + host.nodeName()
                + " "
                + String.join(" ", ControlPlaneTaints.of(host, host, state))
                + "`");
      }
    }
  }

  private static void members(ClusterSpec spec, ClusterState state, Map<String, String> notes) {
    if (!EtcdHosts.isExternal(state)) {
      return;
    }
    for (EtcdMember member : state.etcd().members()) {
      if (!EtcdHosts.isStartedVoter(member) || !member.health().isHealthy()) {
        continue;
      }
      Optional<HostSpec> host = EtcdHosts.hostOf(member, spec, state);
      if (host.filter(known -> known.is(Role.ETCD)).isEmpty()) {
        notes.put(
            "etcd member " + member.name(),
            "etcd member "
                + member.name()
                + " ("
                + host.map(HostSpec::name).orElse(String.join(", ", member.peerUrls()))
                + ") is live, and the group etcd does not list its host: it is kept"
                + (host.isEmpty() ? ", and its /etc/etcd.env is not updated" : ""));
      }
    }
  }

  /// Kubespray up to v2.28 lists every host in every /etc/hosts.
  static Optional<Note> hostsFiles(List<Graft> grafts, ClusterState state) {
    List<String> unlisted =
        grafts.stream()
            .filter(graft -> state.node(graft.host().nodeName()).isEmpty())
            .filter(
                graft -> graft.node().filter(as -> !as.model().hostsBlock().isEmpty()).isPresent())
            .map(Graft::name)
            .toList();
    return unlisted.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "the other hosts' /etc/hosts will not list "
                    + Many.names(unlisted)
                    + ". Kubernetes does not need that; Kubespray's cluster.yml with --tags etchosts adds it"));
  }
}
