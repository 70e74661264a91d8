package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Outdated;
import io.kubegraft.plan.role.ProxyFiles;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.role.ServerAddresses;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The nginx, or haproxy, on each worker, through which its kubelet and kube-proxy reach the API
/// servers. It learns of new ones as soon as they all are there, and before an old one is
/// restarted.
public final class Proxies {
  private static final int USUAL_PORT = 6443;

  private final ClusterSpec spec;
  private final ClusterState state;
  private final Models models;
  private final Scope scope;

  public Proxies(ClusterSpec spec, ClusterState state, Models models, Scope scope) {
    this.spec = spec;
    this.state = state;
    this.models = models;
    this.scope = scope;
  }

  /// As a worker that was looked at shows.
  boolean areUsed() {
    return workersHave(ProxyFiles::isNginx);
  }

  boolean areHaproxies() {
    return workersHave(ProxyFiles::isHaproxy);
  }

  private boolean workersHave(Predicate<NodeModel.ModelFile> which) {
    return Newcomers.liveWorkers(spec, state).stream()
        .flatMap(host -> Optional.ofNullable(models.nodes().get(host.name())).stream())
        .anyMatch(model -> model.files().stream().anyMatch(which));
  }

  /// @param newWorkers what each new worker's proxy waits for, by host; only those that have one
  /// @return those of nodes that are in service
  public List<Step> add(
      StepList steps, List<Graft> newControlPlanes, Step lastJoin, Map<String, Step> newWorkers) {
    Map<String, List<Step>> after = new TreeMap<>();
    boolean haproxies = areHaproxies();
    List<HostSpec> live = areUsed() || haproxies ? Newcomers.liveWorkers(spec, state) : List.of();
    for (HostSpec host : live) {
      if (scope.covers(host.name()) && isReady(host)) {
        after.put(host.name(), List.of(lastJoin));
      }
    }
    newControlPlanes.forEach(promoted -> after.remove(promoted.name()));
    newWorkers.forEach((host, step) -> after.put(host, List.of(lastJoin, step)));
    ControlPlaneAction action =
        haproxies
            ? new ControlPlaneAction.HaproxyServers(named(spec, state, newControlPlanes))
            : new ControlPlaneAction.UpdateProxy(servers(newControlPlanes));
    List<Step> added = new ArrayList<>();
    after.forEach((host, waits) -> {
      Step step =
          steps
              .in(Phase.PROXIES)
              .add(
                  host,
                  action,
                  "its kubelet and kube-proxy reach the API through it, and must not depend on one"
                      + " control plane",
                  waits);
      if (!newWorkers.containsKey(host)) {
        added.add(step);
      }
    });
    return added;
  }

  /// Marks the workers that can't be told now: they are down, or were not asked for. The next run
  /// looks at them.
  ///
  /// @param lastJoin that it waits for
  public Optional<Step> mark(StepList steps, Step lastJoin) {
    List<String> nodes =
        areUsed() || areHaproxies()
            ? Newcomers.liveWorkers(spec, state).stream()
                .filter(host -> !(scope.covers(host.name()) && isReady(host)))
                .map(HostSpec::nodeName)
                .toList()
            : List.of();
    return Outdated.mark(
        nodes,
        state,
        steps.in(Phase.PROXIES),
        "their local proxies can't be updated with the new control planes now; the next apply"
            + " updates those that are Ready by then",
        List.of(lastJoin));
  }

  private boolean isReady(HostSpec host) {
    return state.node(host.nodeName()).filter(node -> node.ready().isHealthy()).isPresent();
  }

  /// host:port of all API servers that there will be, sorted.
  List<String> servers(List<Graft> newControlPlanes) {
    return named(spec, state, newControlPlanes).values().stream().distinct().sorted().toList();
  }

  /// The same, by the names of their nodes.
  static NavigableMap<String, String> named(
      ClusterSpec spec, ClusterState state, List<Graft> newControlPlanes) {
    NavigableMap<String, String> servers = ServerAddresses.byNode(spec, state);
    newControlPlanes.forEach(graft ->
        servers.put(
            graft.host().nodeName(),
            HostPort.of(HostIdentities.address(graft.host()), port(graft, state))));
    return servers;
  }

  /// A new API server listens where its donor's does.
  private static String port(Graft graft, ClusterState state) {
    int port =
        graft
            .node()
            .flatMap(node -> EtcdEndpoints.server(node.donor(), state))
            .map(ApiServer::port)
            .orElse(USUAL_PORT);
    return String.valueOf(port);
  }
}
