package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.EndpointUse;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.HostPort;
import java.util.List;
import java.util.Optional;

/// An endpoint that is one control plane's own address, or a name that leads only there: however
/// many control planes there are, nodes lose the API with that one.
///
/// Kubespray has such an endpoint by default, and its nodes don't use it: each has a local proxy.
public final class SingleEndpoint {
  private SingleEndpoint() {}

  /// What is wrong and what mends it, as the end of a sentence that begins with the endpoint.
  public static Optional<String> trouble(ClusterState state, EndpointUse use) {
    return node(state, use)
        .map(node ->
            ("%s points only to %s: without that node, workers%s lose the API. `kubegraft endpoint"
                    + " k8s-api.local:%s --local-proxy` fixes that; so does `kubegraft endpoint HOST:PORT`"
                    + " with a load balancer")
                .formatted(
                    state.settings().controlPlaneEndpoint().orElseThrow(),
                    node.name(),
                    use.kubeProxy().isPresent() ? " and kube-proxy" : "",
                    state.api().servers().stream().map(ApiServer::port).findFirst().orElse(6443)));
  }

  /// The control plane without which workers lose the API, if there is one.
  public static Optional<Node> node(ClusterState state, EndpointUse use) {
    return state
        .settings()
        .controlPlaneEndpoint()
        .map(HostPort::host)
        .flatMap(host ->
            behind(host, use.addresses(), state).filter(node -> isAsked(node, host, use, state)));
  }

  /// The one node to which a name or address leads.
  ///
  /// @param addresses to which it leads, if it is a name
  public static Optional<Node> behind(String host, List<String> addresses, ClusterState state) {
    return state.nodes().stream()
        .filter(Node::controlPlane)
        .filter(node ->
            is(node, host)
                || (!addresses.isEmpty() && addresses.stream().allMatch(it -> is(node, it))))
        .findFirst();
  }

  private static boolean is(Node node, String host) {
    return node.name().equals(host)
        || node.addresses().stream()
            .map(Addresses::canonical)
            .anyMatch(Addresses.canonical(host)::equals);
  }

  /// Beside a local proxy the same name may mean each host itself.
  private static boolean isAsked(Node node, String endpoint, EndpointUse use, ClusterState state) {
    return use.kubeProxy()
        .map(HostPort::hostOfUrl)
        .map(asked -> is(node, asked) || (asked.equals(endpoint) && !use.localProxy()))
        .orElseGet(() -> !use.localProxy() && !state.nodes().stream().allMatch(Node::controlPlane));
  }
}
