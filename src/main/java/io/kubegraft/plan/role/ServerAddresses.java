package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Where other nodes reach the API servers, as their local proxies have it.
public final class ServerAddresses {
  private static final int USUAL_PORT = 6443;

  private ServerAddresses() {}

  /// host:port of those in service, sorted.
  public static List<String> live(ClusterSpec spec, ClusterState state) {
    return byNode(spec, state).values().stream().distinct().sorted().toList();
  }

  /// The same, by the names of their nodes.
  public static NavigableMap<String, String> byNode(ClusterSpec spec, ClusterState state) {
    NavigableMap<String, String> servers = new TreeMap<>();
    state.nodes().stream()
        .filter(node -> RoleChange.isEstablishedControlPlane(node) && !Grafting.isUnfinished(node))
        .forEach(
            node -> of(node, spec, state).ifPresent(server -> servers.put(node.name(), server)));
    return servers;
  }

  private static Optional<String> of(Node node, ClusterSpec spec, ClusterState state) {
    Optional<ApiServer> server =
        state.api().servers().stream().filter(it -> it.node().equals(node.name())).findFirst();
    int port = server.map(ApiServer::port).orElse(USUAL_PORT);
    return spec.hosts().stream()
        .filter(host -> host.nodeName().equals(node.name()))
        .flatMap(host -> host.address().stream())
        .findFirst()
        .or(() -> server.flatMap(ApiServer::address))
        .or(node::internalIp)
        .map(address -> HostPort.of(address, String.valueOf(port)));
  }
}
