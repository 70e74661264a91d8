package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.node.Waves;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.release.Architecture;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The hosts of the inventory whose nodes or members of etcd are in service, and in which order
/// they take their turn.
public final class LiveHosts {
  private final UpgradeFindings found;
  private final ClusterState state;
  private final Map<String, HostSpec> byNode;
  private final Map<String, HostSpec> byMember = new TreeMap<>();

  public LiveHosts(ClusterSpec spec, UpgradeFindings found) {
    this.found = found;
    this.state = found.state();
    this.byNode =
        spec.hosts().stream()
            .filter(host -> Newcomers.isLiveNode(host, found.state()))
            .collect(Collectors.toMap(HostSpec::nodeName, host -> host, (first, _) -> first));
    for (EtcdMember member : state.etcd().members()) {
      EtcdHosts.hostOf(member, spec, state).ifPresent(host -> byMember.put(member.id(), host));
    }
  }

  public Optional<HostSpec> of(EtcdMember member) {
    return Optional.ofNullable(byMember.get(member.id()));
  }

  /// Also those that run etcd and are no nodes.
  List<HostSpec> withMembers() {
    return inTurn(
        Stream.concat(byNode.values().stream(), byMember.values().stream()).distinct().toList());
  }

  public Optional<Architecture> architecture(HostSpec host) {
    return state
        .node(host.nodeName())
        .map(Node::architecture)
        .or(() ->
            Optional.ofNullable(found.members().get(host.name())).map(MemberSetup::architecture))
        .flatMap(Architecture::parse);
  }

  public Set<Architecture> machines() {
    return machines(all(), state);
  }

  /// Of the nodes that are among these hosts. No other node is sent anything.
  public static Set<Architecture> machines(List<HostSpec> hosts, ClusterState state) {
    return hosts.stream()
        .filter(host -> Newcomers.isLiveNode(host, state))
        .flatMap(host -> state.node(host.nodeName()).stream())
        .flatMap(node -> Architecture.parse(node.architecture()).stream())
        .collect(Collectors.toSet());
  }

  public Optional<HostSpec> of(String node) {
    return Optional.ofNullable(byNode.get(node));
  }

  List<HostSpec> all() {
    return List.copyOf(byNode.values());
  }

  /// What nodes can be compared with in their trials, workers first.
  public List<HostSpec> siblings() {
    return all().stream()
        .filter(host -> isReached(host) && !isMarked(host))
        .sorted(Comparator.comparing(this::isControlPlane).thenComparing(HostSpec::name))
        .toList();
  }

  /// Control planes first; of these the coordinator, and then the virtual IP's holder, last.
  public List<HostSpec> inTurn(Collection<HostSpec> hosts) {
    return hosts.stream()
        .sorted(
            Comparator.comparing((HostSpec host) -> !isControlPlane(host))
                .thenComparing(host -> state.api().holdsVirtualIp(host.nodeName()))
                .thenComparing(host -> host.name().equals(state.api().coordinator()))
                .thenComparing(HostSpec::name))
        .toList();
  }

  public boolean isControlPlane(HostSpec host) {
    return state.node(host.nodeName()).filter(Node::controlPlane).isPresent();
  }

  /// Whether it can be sent anything; all others wait for that.
  public boolean isReached(HostSpec host) {
    return !found.silent().containsKey(host.name())
        && state
            .node(host.nodeName())
            .filter(node -> node.ready().isHealthy() && hasContainerd(node))
            .isPresent();
  }

  /// Images are brought to no other runtime.
  public static boolean hasContainerd(Node node) {
    return node.containerRuntime().startsWith("containerd://");
  }

  /// Whether an upgrade has begun with its node, and not finished.
  public boolean isMarked(HostSpec host) {
    return has(host, TurnAction.LABEL);
  }

  public boolean has(HostSpec host, String label) {
    return state.node(host.nodeName()).filter(node -> node.labels().containsKey(label)).isPresent();
  }

  List<List<HostSpec>> waves(List<HostSpec> going, int atOnce) {
    return new Waves(state, this::isControlPlane, found.occupancy(), atOnce).of(inTurn(going));
  }
}
