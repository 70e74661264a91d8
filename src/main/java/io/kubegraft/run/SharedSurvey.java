package io.kubegraft.run;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.controlplane.EndpointUse;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.HostState;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.host.DiskProbe;
import io.kubegraft.observe.host.NameProbe;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.problem.Code;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Looks that several operations and `status` need.
public final class SharedSurvey {
  private SharedSurvey() {}

  /// What hosts keep that follows from who is control plane and who is member of etcd.
  public static Map<String, Derived.OnHost> files(Fleet fleet, Set<String> hosts, int forks) {
    Map<String, Derived.OnHost> files = new TreeMap<>();
    fleet
        .each(List.copyOf(hosts), forks, DiskProbe::read)
        .forEach((name, outcome) ->
            files.put(
                name,
                switch (outcome) {
                  case Fleet.Outcome.Done<Derived.OnHost>(var found) -> found;
                  case Fleet.Outcome.Failed<Derived.OnHost>(var problem) ->
                      new Derived.OnHost.NotSeen(
                          problem.problem().what(),
                          problem.problem().code() == Code.SSH_HOST_KEY_CHANGED);
                }));
    return files;
  }

  public static HostState seen(Fleet.Outcome<HostFacts> outcome) {
    return switch (outcome) {
      case Fleet.Outcome.Done<HostFacts>(HostFacts facts) -> new HostState.Seen(facts);
      case Fleet.Outcome.Failed<HostFacts>(var problem) ->
          new HostState.Unreachable(problem.problem());
    };
  }

  /// How nodes use the endpoint that the cluster has; empty without one. Only the coordinator is
  /// asked.
  public static Optional<EndpointUse> endpointUse(LiveCluster cluster, ClusterState state) {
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
  public static List<String> addresses(Host coordinator, String name) {
    try {
      return NameProbe.addresses(coordinator, name);
    } catch (RemoteException e) {
      return List.of();
    }
  }
}
