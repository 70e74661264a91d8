package io.kubegraft.diagram;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.UrlHost;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.etcd.EtcdFaultTolerance;
import io.kubegraft.plan.role.ControlPlaneTaints;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Grafting;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The machines of a live cluster: its nodes, and hosts that only run etcd.
final class LiveMachines {
  private final ClusterSpec spec;
  private final ClusterState state;

  /// Inventory names by node.
  private final Map<String, String> hosts = new HashMap<>();

  LiveMachines(ClusterSpec spec, ClusterState state) {
    this.spec = spec;
    this.state = state;
    spec.hosts().forEach(host -> hosts.put(host.nodeName(), host.name()));
  }

  Diagram diagram(Optional<String> server) {
    Map<String, Machine> machines = new LinkedHashMap<>();
    for (Node node : state.nodes()) {
      machines.put(host(node), machine(node));
    }
    for (EtcdMember member : state.etcd().members()) {
      String host = host(member);
      machines.merge(
          host,
          etcdAlone(host, member),
          (node, etcd) -> node.and(etcd.parts()).with(troubles("etcd", member.health())));
    }
    return new Diagram(
        "Now",
        state.settings().clusterName(),
        state.api().version(),
        EtcdFaultTolerance.of(state.etcd())
            .map(EtcdFaultTolerance::inWords)
            .orElseGet(() -> state.etcd().health().inWords()),
        ApiAccess.of(state, server),
        List.copyOf(machines.values()));
  }

  private String host(Node node) {
    return hosts.getOrDefault(node.name(), node.name());
  }

  /// The host at a member's address; the address itself where neither inventory nor nodes have it.
  private String host(EtcdMember member) {
    List<String> addresses =
        Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
            .map(url -> UrlHost.of(URI.create(url)))
            .toList();
    return EtcdHosts.hostOf(member, spec, state)
        .map(HostSpec::name)
        .or(() ->
            state.nodes().stream()
                .filter(node -> addresses.stream().anyMatch(node.addresses()::contains))
                .map(this::host)
                .findFirst())
        .or(() -> addresses.stream().findFirst())
        .orElse(member.id());
  }

  private Machine machine(Node node) {
    boolean unfinished = Grafting.isUnfinished(node);
    State own = state(node.ready(), unfinished ? State.WORKING : State.SERVING);
    Optional<Health> server =
        state.api().servers().stream()
            .filter(it -> it.node().equals(node.name()))
            .map(ApiServer::ready)
            .findFirst();
    List<Part> parts = new ArrayList<>();
    if (node.controlPlane()) {
      State serving = unfinished ? State.WORKING : State.SERVING;
      parts.add(
          new Part(Part.Kind.CONTROL_PLANE, server.map(it -> state(it, serving)).orElse(own)));
    }
    if (!node.controlPlane() || !ControlPlaneTaints.carriesAny(node)) {
      parts.add(new Part(Part.Kind.WORKER, own));
    }
    return new Machine(
            host(node),
            node.internalIp(),
            node.kubeletVersion(),
            own,
            node.readiness()
                + (node.unschedulable() ? ", SchedulingDisabled" : "")
                + (unfinished ? ", its join is not finished" : ""),
            parts)
        .with(server.map(it -> troubles("API server", it)).orElse(List.of()));
  }

  /// @param healthy what it is if it is healthy
  private static State state(Health health, State healthy) {
    return switch (health) {
      case Health.Healthy() -> healthy;
      case Health.Unhealthy _ -> State.FAILED;
      case Health.Unknown _ -> State.OFF;
    };
  }

  static List<String> troubles(String what, Health health) {
    return health.isHealthy() ? List.of() : List.of(what + " is " + health.inWords());
  }

  private static Machine etcdAlone(String host, EtcdMember member) {
    Part part = part(member);
    Optional<String> address =
        member.peerUrls().stream().findFirst().map(url -> UrlHost.of(URI.create(url)));
    return new Machine(host, address, "", part.state(), member.health().inWords(), List.of(part));
  }

  static Part part(EtcdMember member) {
    Part.Kind kind =
        member.learner()
            ? Part.Kind.ETCD_LEARNER
            : member.leader() ? Part.Kind.ETCD_LEADER : Part.Kind.ETCD_VOTER;
    boolean unstarted = member.name().isEmpty();
    if (member.health().isHealthy() || unstarted) {
      return new Part(kind, member.learner() || unstarted ? State.WORKING : State.SERVING);
    }
    return new Part(kind, member.answers() ? State.FAILED : State.OFF);
  }
}
