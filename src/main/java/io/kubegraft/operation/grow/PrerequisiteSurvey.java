package io.kubegraft.operation.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Prerequisites;
import io.kubegraft.cluster.Prerequisites.RefusedWrite;
import io.kubegraft.cluster.controlplane.EndpointUse;
import io.kubegraft.cluster.node.NodeSetup;
import io.kubegraft.cluster.node.PodNetwork;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.DryRuns;
import io.kubegraft.observe.api.PodNetworkReader;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.observe.host.NodeSetupProbe;
import io.kubegraft.plan.controlplane.KubeletAccess;
import io.kubegraft.plan.grow.GrowthFindings;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.remote.Fleet;
import io.kubegraft.run.SharedSurvey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Looks at what decides whether the cluster can take new nodes. It opens no host beyond those of
/// the {@link Survey}, unless a control plane is to join hardened kubelets.
public final class PrerequisiteSurvey {
  private final Fleet fleet;
  private final int forks;
  private final Map<String, NodeSetup> setups = new TreeMap<>();
  private final Map<String, String> unread = new TreeMap<>();

  private PrerequisiteSurvey(Fleet fleet, int forks) {
    this.fleet = fleet;
    this.forks = forks;
  }

  /// @return the same findings, with the prerequisites among their models
  public static GrowthFindings look(
      Fleet fleet,
      LiveCluster cluster,
      ClusterSpec spec,
      Scope scope,
      int forks,
      GrowthFindings found) {
    ClusterState state = found.state();
    List<HostSpec> newcomers = Newcomers.all(spec, state, scope);
    List<HostSpec> joining =
        newcomers.stream()
            .filter(host -> host.isNode() && state.node(host.nodeName()).isEmpty())
            .toList();
    boolean controlPlanes = !Newcomers.controlPlanes(spec, state, scope).isEmpty();
    boolean servers = controlPlanes || !Newcomers.etcdMembers(spec, state, scope).isEmpty();
    PrerequisiteSurvey hosts = new PrerequisiteSurvey(fleet, forks);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<PodNetwork> network =
          threads.submit(() ->
              newcomers.isEmpty()
                  ? PodNetwork.UNKNOWN
                  : new PodNetworkReader(cluster.api()).read(state.daemonSets()));
      Future<List<RefusedWrite>> refused =
          threads.submit(() ->
              newcomers.isEmpty()
                  ? List.of()
                  : new DryRuns(cluster.api())
                      .refused(joining.stream().map(HostSpec::nodeName).findFirst(), servers));
      Future<List<String>> falseMembers =
          threads.submit(
              () -> controlPlanes ? cluster.api().staticPods().falseMembers() : List.of());
      Future<List<String>> images =
          threads.submit(
              () -> joining.isEmpty() ? List.of() : cluster.api().workloads().systemImages());
      Future<Optional<EndpointUse>> endpoint =
          threads.submit(() ->
              controlPlanes || state.api().servers().size() > 1
                  ? SharedSurvey.endpointUse(cluster, state)
                  : Optional.empty());
      hosts.read(
          Stream.concat(
              found.models().nodes().keySet().stream(),
              newcomers.stream().map(HostSpec::name).filter(host -> hasCniConfig(host, state))));
      if (controlPlanes && hosts.mayBeHardened(spec)) {
        hosts.read(
            spec.hosts().stream()
                .filter(host -> Newcomers.isLiveNode(host, state))
                .map(HostSpec::name));
      }
      return new GrowthFindings(
          state,
          found
              .models()
              .with(
                  new Prerequisites(
                      Calls.get(network),
                      Calls.get(refused),
                      Calls.get(falseMembers),
                      hosts.setups,
                      hosts.unread,
                      Calls.get(endpoint),
                      newcomers.stream()
                          .filter(host -> Newcomers.isPromoted(host, state))
                          .map(HostSpec::nodeName)
                          .collect(Collectors.toMap(node -> node, cluster.api().pods()::freeOn)),
                      Calls.get(images))),
          found.references());
    }
  }

  private static boolean hasCniConfig(String host, ClusterState state) {
    return state.facts(host).filter(facts -> !facts.cluster().cniConfigs().isEmpty()).isPresent();
  }

  /// Settings are those that the inventory gives to some nodes only.
  private boolean mayBeHardened(ClusterSpec spec) {
    return setups.values().stream().anyMatch(KubeletAccess::isHardened)
        || spec.hosts().stream()
            .anyMatch(host -> host.settings().containsKey("kubelet_systemd_hardening"));
  }

  private void read(Stream<String> hosts) {
    fleet
        .each(
            hosts.distinct().filter(host -> !setups.containsKey(host)).toList(),
            forks,
            NodeSetupProbe::read)
        .forEach((host, outcome) -> {
          switch (outcome) {
            case Fleet.Outcome.Done<NodeSetup>(NodeSetup setup) -> setups.put(host, setup);
            case Fleet.Outcome.Failed<NodeSetup>(var problem) ->
                unread.put(host, problem.problem().what());
          }
        });
  }
}
