package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.UpgradeAction;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The hosts of the inventory whose nodes are in service, and in which order they take their turn.
public final class LiveHosts {
  private final UpgradeFindings found;
  private final ClusterState state;
  private final Map<String, HostSpec> byNode;

  public LiveHosts(ClusterSpec spec, UpgradeFindings found) {
    this.found = found;
    this.state = found.state();
    this.byNode =
        spec.hosts().stream()
            .filter(host -> Newcomers.isLiveNode(host, found.state()))
            .collect(Collectors.toMap(HostSpec::nodeName, host -> host, (first, _) -> first));
  }

  public Optional<HostSpec> of(String node) {
    return Optional.ofNullable(byNode.get(node));
  }

  List<HostSpec> all() {
    return List.copyOf(byNode.values());
  }

  /// Control planes first; of these the coordinator last.
  public List<HostSpec> inTurn(Collection<HostSpec> hosts) {
    return hosts.stream()
        .sorted(
            Comparator.comparing((HostSpec host) -> !isControlPlane(host))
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
        && state.node(host.nodeName()).filter(node -> node.ready().isHealthy()).isPresent();
  }

  /// Whether an upgrade has begun with its node, and not finished.
  public boolean isMarked(HostSpec host) {
    return has(host, UpgradeAction.LABEL);
  }

  public boolean has(HostSpec host, String label) {
    return state.node(host.nodeName()).filter(node -> node.labels().containsKey(label)).isPresent();
  }
}
