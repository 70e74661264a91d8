package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import java.util.Optional;

/// Where a joining host asks for the API.
public final class Endpoint {
  private Endpoint() {}

  /// The cluster's load balancer if it has one, else the coordinator's API server: that one answers
  /// now, whatever an older configuration says. It is asked where it says that it is to be found:
  /// its certificate names that address.
  ///
  /// @return host:port
  public static String forJoining(ClusterSpec spec, ClusterState state) {
    Optional<String> balancer = balancer(state);
    if (balancer.isPresent()) {
      return balancer.get();
    }
    return coordinator(spec, state);
  }

  /// host:port of the API server that answers now.
  public static String coordinator(ClusterSpec spec, ClusterState state) {
    Optional<String> configured = state.settings().controlPlaneEndpoint();
    String port = configured.map(HostPort::port).orElse("6443");
    return advertised(spec, state)
        .or(() -> ofCoordinator(spec, state, port))
        .or(() -> configured)
        .orElseThrow(() ->
            new IllegalStateException(
                "the coordinator " + state.api().coordinator() + " has no address"));
  }

  private static Optional<String> advertised(ClusterSpec spec, ClusterState state) {
    return spec.host(state.api().coordinator()).stream()
        .flatMap(host ->
            state.api().servers().stream().filter(server -> server.node().equals(host.nodeName())))
        .flatMap(server ->
            server.address().stream()
                .map(address -> HostPort.of(address, String.valueOf(server.port()))))
        .findFirst();
  }

  /// The same as the API knows its node.
  static Optional<String> ofCoordinator(ClusterSpec spec, ClusterState state, String port) {
    return spec.host(state.api().coordinator())
        .flatMap(host -> state.node(host.nodeName()))
        .flatMap(Node::internalIp)
        .map(ip -> HostPort.of(ip, port));
  }

  /// host:port of the cluster's load balancer: the endpoint in kubeadm's configuration, unless that
  /// is one of the nodes.
  public static Optional<String> balancer(ClusterState state) {
    return state
        .settings()
        .controlPlaneEndpoint()
        .filter(endpoint -> {
          String host = HostPort.host(endpoint);
          return state.nodes().stream().noneMatch(node -> node.addresses().contains(host));
        });
  }
}
