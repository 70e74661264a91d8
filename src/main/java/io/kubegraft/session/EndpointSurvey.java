package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.VirtualIp;
import io.kubegraft.cluster.controlplane.VirtualIpRole;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.controlplane.VirtualIpHandover;
import io.kubegraft.graft.controlplane.VirtualIpHost;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.front.HostAddress;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.SingleEndpoint;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.rolling.EndpointImpact;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.run.SharedSurvey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/// What is behind the control plane endpoint, as far as a plan's steps concern it.
///
/// @param node the control plane whose own address the endpoint is
/// @param virtualIp only read if a step stops an API server
public record EndpointSurvey(Optional<String> node, Optional<VirtualIp> virtualIp) {
  static final EndpointSurvey NONE = new EndpointSurvey(Optional.empty(), Optional.empty());

  public static EndpointSurvey of(Session session, ClusterState state, List<Step> steps) {
    Optional<String> endpoint = state.settings().controlPlaneEndpoint();
    if (endpoint.isEmpty()) {
      return NONE;
    }
    String name = HostPort.host(endpoint.get());
    List<String> addresses =
        Addresses.isAddress(name)
            ? List.of(name)
            : SharedSurvey.addresses(session.cluster().coordinator(), name);
    Optional<String> node = SingleEndpoint.behind(name, addresses, state).map(Node::name);
    if (node.isPresent()) {
      return new EndpointSurvey(node, Optional.empty());
    }
    // A name for several control planes: their own addresses must never be taken from them.
    if (state.nodes().stream()
        .anyMatch(it ->
            addresses.stream().anyMatch(address -> HostAddress.isAmong(address, it.addresses())))) {
      return NONE;
    }
    List<String> controlPlanes = respondingControlPlanes(session, state);
    List<String> disrupted =
        steps.stream()
            .filter(step -> EndpointImpact.needsHandover(step, state))
            .map(Step::host)
            .filter(controlPlanes::contains)
            .distinct()
            .toList();
    // Behind an external load balancer, no other control plane is contacted.
    Map<String, VirtualIpRole> roles = roles(session, disrupted, addresses);
    if (roles.values().stream().noneMatch(role -> role.isCandidate() || role.holds())) {
      return NONE;
    }
    roles.putAll(
        roles(
            session,
            controlPlanes.stream().filter(it -> !disrupted.contains(it)).toList(),
            addresses));
    return new EndpointSurvey(
        Optional.empty(), Optional.of(new VirtualIp(endpoint.get(), addresses, roles)));
  }

  private static List<String> respondingControlPlanes(Session session, ClusterState state) {
    return state.api().servers().stream()
        .filter(server -> server.ready().isHealthy())
        .map(server -> Watching.host(session, server.node()))
        .filter(host -> session.spec().host(host).isPresent())
        .toList();
  }

  private static Map<String, VirtualIpRole> roles(
      Session session, List<String> hosts, List<String> addresses) {
    return new TreeMap<>(
        Answered.of(
                session.fleet(),
                hosts,
                session.forks(),
                host -> new VirtualIpHost(host, addresses).role())
            .read());
  }

  /// Adds the handover to each step that needs one.
  BiFunction<Step, Work, Work> handovers(
      Session session, Plan plan, ClusterState state, WorkloadPolicy policy) {
    if (virtualIp.isEmpty()) {
      return (_, work) -> work;
    }
    Set<String> controlPlanes = new TreeSet<>(virtualIp.get().roles().keySet());
    plan.steps().stream()
        .filter(step -> step.action().has(Effect.JoinsControlPlane.class))
        .forEach(step -> controlPlanes.add(step.host()));
    VirtualIpHandover handover =
        new VirtualIpHandover(
            session.cluster(),
            session.fleet(),
            virtualIp.get(),
            List.copyOf(controlPlanes),
            policy.accepted().contains(Impact.API));
    return (step, work) ->
        controlPlanes.contains(step.host()) && EndpointImpact.needsHandover(step, state)
            ? handover.around(step, work)
            : work;
  }
}
