package io.kubegraft.plan.rolling;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.EndpointUse;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.SingleEndpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Step;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Whether clients lose the Kubernetes API while a plan restarts an API server.
public final class ApiImpact {
  private ApiImpact() {}

  /// @param nodes by inventory name
  /// @param use is only asked for if an API server restarts
  public static List<Impact> of(
      Plan plan,
      ClusterState state,
      Function<String, Optional<Node>> nodes,
      Supplier<Optional<EndpointUse>> use) {
    Set<String> restarted =
        plan.steps().stream()
            .filter(ApiImpact::restartsApiServer)
            .flatMap(step -> nodes.apply(step.host()).stream())
            .filter(Node::controlPlane)
            .map(Node::name)
            .collect(Collectors.toSet());
    if (restarted.isEmpty()) {
      return List.of();
    }
    if (state.api().servers().size() == 1 && plan.newcomers().isEmpty()) {
      return List.of(impact("down while the only API server restarts"));
    }
    // Even if the nodes use local proxies, an operator's kubeconfig has the endpoint.
    String endpoint = state.settings().controlPlaneEndpoint().orElse("");
    return use
        .get()
        .flatMap(it -> SingleEndpoint.behind(HostPort.host(endpoint), it.addresses(), state))
        .filter(node -> restarted.contains(node.name()))
        .map(node ->
            impact(
                "down for the clients of %s, which points only to %s, while that API server restarts"
                    .formatted(endpoint, node.name())))
        .stream()
        .toList();
  }

  private static boolean restartsApiServer(Step step) {
    return step.disrupts() instanceof Disruption.Restarts restarts && restarts.includesApiServer();
  }

  public static Impact impact(String what) {
    return new Impact(Impact.Kind.API, Impact.API, "the Kubernetes API is " + what);
  }
}
