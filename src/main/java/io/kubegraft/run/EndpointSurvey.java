package io.kubegraft.run;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Derived;
import io.kubegraft.cluster.EndpointUse;
import io.kubegraft.cluster.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.DerivedReader;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.host.ImageProbe;
import io.kubegraft.observe.host.NameProbe;
import io.kubegraft.plan.EndpointChange;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Looks at who asks where for the API, and whether it answers at another address, as each host
/// sees it.
public final class EndpointSurvey {
  private EndpointSurvey() {}

  /// How nodes use the endpoint that the cluster has; empty without one. Only the coordinator is
  /// asked.
  public static Optional<EndpointUse> use(LiveCluster cluster, ClusterState state) {
    return state
        .settings()
        .controlPlaneEndpoint()
        .map(HostPort::host)
        .map(host -> {
          boolean name = !Addresses.isAddress(host);
          List<String> addresses = name ? addresses(cluster.coordinator(), host) : List.of();
          Optional<String> kubeProxy =
              cluster
                  .api()
                  .configMaps()
                  .kubeProxyServer()
                  .filter(_ ->
                      state.daemonSets().stream().anyMatch(set -> set.name().equals("kube-proxy")));
          return new EndpointUse(
              kubeProxy,
              addresses,
              (name || kubeProxy.isEmpty())
                  && state.nodes().stream()
                      .filter(node -> !node.controlPlane())
                      .limit(1)
                      .anyMatch(node -> cluster.api().staticPods().hasLocalProxy(node.name())));
        });
  }

  /// A resolver that hangs stops no command.
  private static List<String> addresses(Host coordinator, String name) {
    try {
      return NameProbe.addresses(coordinator, name);
    } catch (RemoteException e) {
      return List.of();
    }
  }

  /// @param endpoint host:port
  /// @param local whether its name is to mean each host itself
  public static EndpointChange.Found look(
      Fleet fleet,
      LiveCluster cluster,
      ClusterSpec spec,
      String endpoint,
      boolean local,
      int forks) {
    ClusterState state = cluster.read();
    List<String> nodes =
        spec.hosts().stream()
            .filter(host -> Newcomers.isLiveNode(host, state))
            .map(HostSpec::name)
            .toList();
    Map<String, Derived.OnHost> files = Survey.files(fleet, new TreeSet<>(nodes), forks);
    Map<String, String> silent = new TreeMap<>();
    int port = Integer.parseInt(HostPort.port(endpoint));
    fleet
        .each(
            local
                ? List.of()
                : nodes.stream()
                    .filter(host -> files.get(host) instanceof Derived.OnHost.Files)
                    .toList(),
            forks,
            host -> cluster.readyAt(host, HostPort.host(endpoint), port))
        .forEach((name, outcome) -> {
          switch (outcome) {
            case Fleet.Outcome.Done<Health>(Health health) -> {
              if (!health.isHealthy()) {
                silent.put(name, health.inWords());
              }
            }
            case Fleet.Outcome.Failed<Health>(var problem) ->
                silent.put(name, problem.problem().what());
          }
        });
    Set<String> own = new TreeSet<>();
    if (local) {
      fleet
          .each(nodes, forks, host -> NameProbe.addresses(host, HostPort.host(endpoint)))
          .forEach((name, outcome) -> {
            if (outcome instanceof Fleet.Outcome.Done<List<String>>(List<String> found)
                && !found.isEmpty()
                && found.stream().allMatch(it -> it.startsWith("127.") || it.equals("::1"))) {
              own.add(name);
            }
          });
    }
    List<String> without =
        local
            ? nodes.stream()
                .filter(host ->
                    files.get(host) instanceof Derived.OnHost.Files found
                        && found.upstreams().isEmpty())
                .toList()
            : List.of();
    Map<String, List<String>> images = new TreeMap<>();
    fleet
        .each(without, forks, ImageProbe::images)
        .forEach((name, outcome) -> {
          if (outcome instanceof Fleet.Outcome.Done<List<String>>(List<String> found)) {
            images.put(name, found);
          }
        });
    return new EndpointChange.Found(
        state,
        DerivedReader.read(cluster, state, files, spec.nodeNames()),
        cluster.api().configMaps().kubeProxyServer(),
        silent,
        own,
        images);
  }
}
