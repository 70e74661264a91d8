package io.kubegraft.view.cluster;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.plan.role.ControlPlaneTaints;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.problem.Operator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// An inventory of the cluster as it is, for whoever has none: with Kubespray's groups, so that a
/// plan made with it finds nothing to do.
public final class InventoryText {
  /// A host of this name would be the way to all others.
  private static final String JUMP_HOST = "bastion";

  private InventoryText() {}

  /// @param login how the host was logged in to that the cluster was read through
  public static String of(ClusterState state, Operator.Login login) {
    SequencedMap<String, String> members = new LinkedHashMap<>();
    state
        .etcd()
        .members()
        .forEach(member ->
            address(member)
                .ifPresent(address ->
                    members.put(address, member.name().isEmpty() ? address : member.name())));
    return of(state.nodes(), members, login, Set.of());
  }

  /// @param members of etcd: a name by address
  /// @param named hosts that the operator's ssh_config has by their names
  public static String of(
      List<Node> nodes, Map<String, String> members, Operator.Login login, Set<String> named) {
    SequencedMap<String, Optional<String>> hosts = new LinkedHashMap<>();
    nodes.forEach(node -> hosts.put(node.name(), node.internalIp()));
    TreeSet<String> etcd = new TreeSet<>();
    members.forEach((address, called) -> {
      // The node that it runs on, else a host of its own. Any worker can report the address, too.
      String name =
          nodes.stream()
              .filter(node -> node.addresses().contains(address))
              .max(Comparator.comparing(Node::controlPlane))
              .map(Node::name)
              .orElse(hosts.containsKey(called) ? address : called);
      hosts.putIfAbsent(name, Optional.of(address));
      etcd.add(name);
    });
    StringBuilder text =
        new StringBuilder(
            "# Generated from the live cluster. Check the SSH settings of each host.\n[all]\n");
    hosts.forEach((name, address) -> {
      text.append(listed(name));
      address.ifPresent(it ->
          text.append(named.contains(listed(name)) ? "" : " ansible_host=" + it)
              .append(Reported.isAddress(it) ? " ip=" + it : ""));
      text.append(name.equals(JUMP_HOST) ? " kube_override_hostname=" + name : "").append('\n');
    });
    List<String> variables = variables(login);
    if (!variables.isEmpty()) {
      group(text, "all:vars", variables);
    }
    group(text, "kube_control_plane", names(nodes.stream().filter(Node::controlPlane)));
    group(text, "etcd", etcd.stream().map(InventoryText::listed).toList());
    group(text, "kube_node", names(nodes.stream().filter(InventoryText::takesWorkloads)));
    group(text, "k8s_cluster:children", List.of("kube_control_plane", "kube_node"));
    return text.toString();
  }

  private static String listed(String name) {
    return name.equals(JUMP_HOST) ? name + "_host" : name;
  }

  private static Optional<String> address(EtcdMember member) {
    return member.peerUrls().stream()
        .map(HostPort::hostOfUrl)
        .filter(host -> Reported.isAddress(host) || Reported.isName(host))
        .findFirst();
  }

  /// Kubespray's control planes do where they are in kube_node, too.
  private static boolean takesWorkloads(Node node) {
    return !node.controlPlane() || !ControlPlaneTaints.carriesAny(node);
  }

  private static List<String> names(Stream<Node> nodes) {
    return nodes.map(Node::name).map(InventoryText::listed).toList();
  }

  private static List<String> variables(Operator.Login login) {
    List<String> variables = new ArrayList<>();
    login.user().ifPresent(user -> variables.add("ansible_user=" + user));
    login
        .port()
        .filter(port -> port != 22)
        .ifPresent(port -> variables.add("ansible_port=" + port));
    login.key().ifPresent(file -> variables.add("ansible_ssh_private_key_file=" + file));
    login.jump().ifPresent(way -> variables.add("ansible_ssh_common_args=-J " + way));
    if (login.sudo()) {
      variables.add("ansible_become=true");
    }
    return variables;
  }

  private static void group(StringBuilder text, String name, List<String> lines) {
    text.append("\n[").append(name).append("]\n");
    lines.forEach(line -> text.append(line).append('\n'));
  }
}
