package io.kubegraft.plan.settings;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.NameOrder;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Subject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A host of the cluster, and what the inventory wants for it.
///
/// @param member whether it runs etcd
public record HostSettings(
    HostSpec host, Optional<Node> node, boolean member, List<DesiredValue> desired) {
  /// In the order in which they change: workers first, and the coordinator last.
  public static List<HostSettings> all(
      ClusterSpec spec, ClusterState state, Function<HostSpec, List<DesiredValue>> desired) {
    Map<String, Node> nodes =
        state.nodes().stream()
            .filter(node -> !Grafting.isUnfinished(node))
            .collect(Collectors.toMap(Node::name, node -> node));
    Set<String> members = Set.copyOf(EtcdHosts.byMember(spec, state).values());
    return spec.hosts().stream()
        .filter(host -> !host.roles().isEmpty())
        .map(host ->
            new HostSettings(
                host,
                Optional.ofNullable(nodes.get(host.nodeName())),
                members.contains(host.name()),
                List.of()))
        .filter(it -> it.node.isPresent() || it.member)
        .map(it ->
            it.with(
                desired.apply(it.host).stream().filter(value -> it.has(value.subject())).toList()))
        .sorted(
            Comparator.comparing(HostSettings::isCore)
                .thenComparing(it -> state.api().holdsVirtualIp(it.host().nodeName()))
                .thenComparing(it -> it.name().equals(state.api().coordinator()))
                .thenComparing(HostSettings::name, NameOrder.COUNTED))
        .toList();
  }

  public String name() {
    return host.name();
  }

  /// Whether it is a control plane or an etcd member. Those change one at a time.
  public boolean isCore() {
    return member || has(Subject.API_SERVER);
  }

  /// Cluster-wide settings are those of the control planes, as in Kubespray.
  public boolean has(Subject subject) {
    return switch (subject) {
      case SYSCTLS -> true;
      case ETCD -> member;
      case MIRRORS, NODE, KUBELET -> node.isPresent();
      case API_SERVER, CONTROLLER_MANAGER, SCHEDULER, SANS, KUBE_PROXY, DNS ->
          node.filter(Node::controlPlane).isPresent();
    };
  }

  public List<DesiredValue> desired(Subject subject) {
    return desired.stream().filter(it -> it.subject() == subject).toList();
  }

  HostSettings with(List<DesiredValue> values) {
    return new HostSettings(host, node, member, values);
  }

  /// The values on which all hosts with their subject agree. Only those belong in a ConfigMap.
  public static List<DesiredValue> common(List<HostSettings> hosts) {
    return Stream.of(Subject.values())
        .flatMap(subject ->
            hosts.stream()
                .filter(host -> host.has(subject))
                .map(host -> host.desired(subject))
                .reduce((one, other) -> one.stream().filter(other::contains).toList())
                .orElse(List.of())
                .stream())
        .toList();
  }
}
