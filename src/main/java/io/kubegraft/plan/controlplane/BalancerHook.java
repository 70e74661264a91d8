package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// What stands in front of the API and on none of the cluster's hosts: a cloud's balancer, an
/// appliance, DNS. The operator's own command tells it of API servers that come and go; without one
/// the plan says what is to be done by hand.
public final class BalancerHook {
  /// Variable of the inventory.
  public static final String VARIABLE = "kubegraft_balancer_hook";

  private final ClusterState state;
  private final Optional<String> command;

  public BalancerHook(ClusterSpec spec, ClusterState state) {
    this.state = state;
    this.command = Optional.ofNullable(spec.wishes().get(VARIABLE)).map(wish -> wish.value());
  }

  /// Once its API server is ready.
  ///
  /// @param address of the API server
  public Optional<Step> in(StepList steps, String host, String node, String address, Step after) {
    return add(steps, host, true, node, address, "clients can use it from now on", List.of(after));
  }

  /// Before its API server is stopped.
  public Optional<Step> out(
      StepList steps, String host, String node, String address, Collection<Step> after) {
    return add(steps, host, false, node, address, "its API server is stopped next", after);
  }

  private Optional<Step> add(
      StepList steps,
      String host,
      boolean in,
      String node,
      String address,
      String why,
      Collection<Step> after) {
    return command.map(line ->
        steps
            .in(in ? Phase.CONTROL_PLANES : Phase.DRAIN)
            .add(
                host,
                new ControlPlaneAction.Balancer(in, node, HostPort.of(address, port()), line),
                why,
                after));
  }

  private String port() {
    return state.api().servers().stream()
        .map(server -> String.valueOf(server.port()))
        .findFirst()
        .orElse("6443");
  }

  /// @param in whether these come
  /// @param nodes that come, or go
  public Optional<Note> byHand(boolean in, List<String> nodes) {
    return nodes.isEmpty() || command.isPresent()
        ? Optional.empty()
        : Endpoint.balancer(state)
            .map(endpoint ->
                new Note(
                    "if a load balancer or DNS points "
                        + endpoint
                        + " to the API servers, "
                        + (in ? "add " : "first remove ")
                        + Many.names(nodes)
                        + (in ? " there afterwards" : " there")
                        + "; the inventory variable "
                        + VARIABLE
                        + " names a command that does so"));
  }
}
