package io.kubegraft.session;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.LiveNode;
import io.kubegraft.inventory.LiveRoles;
import io.kubegraft.inventory.NodeTies;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.plan.role.ControlPlaneTaints;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.OwnNode;
import io.kubegraft.remote.Fleet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What an inventory means, as far as only the live cluster can tell.
record LiveSpec(Inventory inventory, LiveCluster cluster, Fleet fleet, int forks) {
  /// Where the inventory's groups have names of their own.
  ClusterSpec ofOwnGroups() {
    // Where kubeadm runs etcd, it comes with the control plane.
    Set<String> members =
        cluster.api().settings().etcdEndpoints().isEmpty()
            ? Set.of()
            : cluster.etcd().state().members().stream()
                .flatMap(member -> member.peerUrls().stream())
                .map(HostPort::hostOfUrl)
                .collect(Collectors.toSet());
    List<Node> nodes = cluster.api().nodes().all();
    LiveRoles.Told told = LiveRoles.of(inventory, live(nodes, members), hosts -> ask(hosts, nodes));
    if (!told.meanings().isEmpty()) {
      System.err.println(
          "Note: group roles were taken from the live cluster; "
              + String.join(", ", told.meanings()));
    }
    return told.spec();
  }

  /// Where it has Kubespray's groups. Its hosts are called as their nodes are, unless the
  /// coordinator shows that they aren't.
  ClusterSpec ofKubesprays(ClusterSpec said) {
    String own = said.host(cluster.coordinator().name()).orElseThrow().nodeName();
    if (cluster.api().nodes().named(own).isPresent()) {
      return said;
    }
    List<Node> nodes = cluster.api().nodes().all();
    return ClusterSpec.of(
        NodeTies.withNodeNames(inventory, live(nodes, Set.of()), hosts -> ask(hosts, nodes)));
  }

  /// @param members addresses of those of etcd
  private static List<LiveNode> live(List<Node> nodes, Set<String> members) {
    return nodes.stream()
        .map(node ->
            new LiveNode(
                node.name(),
                node.addresses(),
                node.controlPlane(),
                !ControlPlaneTaints.carriesAny(node),
                node.addresses().stream().filter(members::contains).toList(),
                Grafting.isUnfinished(node)))
        .toList();
  }

  private Map<String, String> ask(List<String> hosts, List<Node> nodes) {
    String ca = cluster.api().settings().caFingerprint();
    Map<String, String> answers = new HashMap<>();
    fleet
        .each(hosts, forks, host -> new HostProbe().look(host, HostProbe.Ask.standard()))
        .forEach((host, outcome) -> {
          if (outcome instanceof Fleet.Outcome.Done<HostFacts>(var facts)) {
            OwnNode.of(facts, ca, nodes).ifPresent(node -> answers.put(host, node.name()));
          }
        });
    return answers;
  }
}
