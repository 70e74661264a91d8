package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Hosts that leave, and the cluster before and after. What has to change elsewhere is the
/// difference between the two.
///
/// @param before as it is
/// @param after as it shall be once they have left: kubeadm's configuration, too
public record BeforeAndAfter(
    ClusterSpec spec,
    ClusterState before,
    ClusterState after,
    HostReferences references,
    List<RemovedHost> going) {
  public BeforeAndAfter {
    going = List.copyOf(going);
  }

  public static BeforeAndAfter of(
      ClusterSpec spec, ClusterState state, HostReferences references, List<RemovedHost> going) {
    return new BeforeAndAfter(spec, state, without(going, spec, state), references, going);
  }

  /// Whether an address, as somebody wrote it, is that of a host that is no node any more.
  public boolean names(String address) {
    return names(nodeless(going, before), address);
  }

  private static boolean names(Collection<RemovedHost> going, String address) {
    return going.stream().anyMatch(leaver -> leaver.is(address));
  }

  private static ClusterState without(
      List<RemovedHost> going, ClusterSpec spec, ClusterState state) {
    Set<String> nodes =
        going.stream()
            .flatMap(leaver -> leaver.node().stream())
            .map(Node::name)
            .collect(Collectors.toSet());
    Set<String> members =
        going.stream()
            .flatMap(leaver -> leaver.member().stream())
            .map(EtcdMember::id)
            .collect(Collectors.toSet());
    ClusterState rest =
        new ClusterState(
            state
                .api()
                .withServers(
                    state.api().servers().stream()
                        .filter(server -> !nodes.contains(server.node()))
                        .map(server -> asking(server, going))
                        .toList()),
            state.settings(),
            state.etcd().afterRemovalOf(members),
            state.nodes().stream().filter(node -> !nodes.contains(node.name())).toList(),
            state.daemonSets(),
            state.hosts());
    return new ClusterState(
        rest.api(),
        settings(nodeless(going, state), spec, state, rest),
        rest.etcd(),
        rest.nodes(),
        rest.daemonSets(),
        rest.hosts());
  }

  /// Only members that stay.
  private static ApiServer asking(ApiServer server, List<RemovedHost> going) {
    Set<String> left =
        going.stream()
            .flatMap(leaver -> leaver.member().stream())
            .flatMap(member -> member.clientUrls().stream())
            .collect(Collectors.toSet());
    return new ApiServer(
        server.node(),
        server.address(),
        server.port(),
        server.etcdServers().stream().filter(url -> !left.contains(url)).toList(),
        server.ready());
  }

  /// Those that are no node any more once they have left: nothing may lead to them as to one.
  private static List<RemovedHost> nodeless(List<RemovedHost> going, ClusterState state) {
    return going.stream()
        .filter(leaver -> leaver.node().isPresent() || state.node(leaver.nodeName()).isEmpty())
        .toList();
  }

  private static ClusterSettings settings(
      List<RemovedHost> gone, ClusterSpec spec, ClusterState state, ClusterState rest) {
    ClusterSettings settings = state.settings();
    Optional<String> endpoint = settings.controlPlaneEndpoint();
    if (endpoint.filter(it -> names(gone, HostPort.host(it))).isPresent()) {
      endpoint =
          Endpoint.ofCoordinator(spec, rest, HostPort.port(endpoint.orElseThrow()))
              .or(() -> settings.controlPlaneEndpoint());
    }
    return settings.with(
        endpoint,
        EtcdHosts.isExternal(state) ? EtcdHosts.clientUrls(rest) : List.of(),
        settings.certSans().stream().filter(san -> !names(gone, san)).toList());
  }
}
