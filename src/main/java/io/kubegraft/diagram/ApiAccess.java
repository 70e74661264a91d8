package io.kubegraft.diagram;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.value.UrlHost;
import io.kubegraft.plan.role.Endpoint;
import java.net.URI;
import java.util.Optional;
import java.util.Set;

/// How the workers reach the API.
public sealed interface ApiAccess {
  /// Each worker has a proxy of its own, which knows the control planes.
  record LocalProxy() implements ApiAccess {}

  /// @param endpoint host:port
  record Balancer(String endpoint) implements ApiAccess {}

  /// All of them ask one control plane.
  ///
  /// @param endpoint host:port
  record OneServer(String endpoint) implements ApiAccess {}

  record Unknown() implements ApiAccess {}

  /// @param server the URL at which the nodes' kube-proxy asks; where there is none, only a load
  ///   balancer in kubeadm's configuration tells
  static ApiAccess of(ClusterState state, Optional<String> server) {
    if (server.isEmpty()) {
      return Endpoint.balancer(state).<ApiAccess>map(Balancer::new).orElseGet(Unknown::new);
    }
    URI url = URI.create(server.get());
    String host = UrlHost.of(url);
    if (Set.of("localhost", "127.0.0.1", "::1").contains(host)) {
      return new LocalProxy();
    }
    boolean isNode = state.nodes().stream().anyMatch(node -> node.addresses().contains(host));
    return isNode ? new OneServer(url.getAuthority()) : new Balancer(url.getAuthority());
  }

  default String inWords() {
    return switch (this) {
      case LocalProxy() -> "Each worker reaches the API through its own local proxy";
      case Balancer(String endpoint) ->
          "Workers reach the API through the load balancer " + endpoint;
      case OneServer(String endpoint) ->
          "Workers reach the API through one control plane only: " + endpoint;
      case Unknown() -> "It is not known how workers reach the API";
    };
  }
}
