package io.kubegraft.operation.remove;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.host.HostState;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.observe.host.ImageProbe;
import io.kubegraft.observe.host.NameProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.node.BalancerNames;
import io.kubegraft.plan.node.Capacity;
import io.kubegraft.plan.node.Mentions;
import io.kubegraft.plan.remove.Demotion;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.remove.RemovalFindings;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.remote.Fleet;
import io.kubegraft.run.SharedSurvey;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Takes nodes and members of etcd out of the cluster.
public record Remove(RemovalRequest request) implements ClusterOperation<RemovalFindings> {
  /// Reads the cluster and its pods, and looks at the hosts that are to leave; where control planes
  /// or members of etcd are among them, at those that may name them, too.
  @Override
  public RemovalFindings survey(Session session) {
    LiveCluster cluster = session.cluster();
    ClusterSpec spec = session.spec();
    ClusterState state = cluster.read();
    List<RemovedHost> known = request.known(spec, state);
    List<String> names =
        known.stream()
            .map(RemovedHost::host)
            .filter(host -> spec.host(host).isPresent() && !request.offline())
            .toList();
    HostProbe probe = new HostProbe();
    SequencedMap<String, HostState> hosts = new LinkedHashMap<>();
    session
        .fleet()
        .each(names, session.forks(), host -> probe.look(host, HostProbe.Ask.standard()))
        .forEach((name, outcome) -> hosts.put(name, SharedSurvey.seen(outcome)));
    Map<String, Derived.OnHost> files =
        SharedSurvey.files(session.fleet(), Removal.pointing(spec, state, known), session.forks());
    HostReferences references =
        known.stream().anyMatch(RemovedHost::isKnownElsewhere)
            ? new HostReferences(
                cluster.api().configMaps().clusterInfoServer(),
                cluster.api().configMaps().kubeProxyServer(),
                files,
                behindEndpoint(cluster, state))
            : HostReferences.NONE;
    return new RemovalFindings(
        state.with(hosts),
        occupancy(session, state),
        references,
        request.demotes() ? images(session, Demotion.imageSources(names, references)) : Map.of());
  }

  private static Map<String, List<String>> images(Session session, List<String> hosts) {
    Map<String, List<String>> images = new TreeMap<>();
    session
        .fleet()
        .each(hosts, session.forks(), ImageProbe::images)
        .forEach((name, outcome) -> {
          if (outcome instanceof Fleet.Outcome.Done<List<String>>(List<String> found)) {
            images.put(name, found);
          }
        });
    return images;
  }

  @Override
  public RemovalFindings surveyAgain(Session session, RemovalFindings before) {
    ClusterState state = session.cluster().read().with(before.state().hosts());
    return new RemovalFindings(
        state, occupancy(session, state), before.references(), before.images());
  }

  private Occupancy occupancy(Session session, ClusterState state) {
    List<RemovedHost> leaving = request.known(session.spec(), state);
    Set<String> nodes = leaving.stream().map(RemovedHost::nodeName).collect(Collectors.toSet());
    KubeApi api = session.cluster().api();
    return api.pods()
        .read(nodes, found -> Capacity.without(found, state, nodes).isEmpty())
        .with(api.dependents().read(new Mentions(leaving, state)::areIn));
  }

  /// Where the coordinator finds the cluster's endpoint, if that is a name.
  private static List<String> behindEndpoint(LiveCluster cluster, ClusterState state) {
    return Endpoint.balancer(state)
        .filter(BalancerNames::isName)
        .map(endpoint -> NameProbe.addresses(cluster.coordinator(), HostPort.host(endpoint)))
        .orElse(List.of());
  }

  @Override
  public Plan plan(ClusterSpec spec, RemovalFindings found) {
    return Removal.plan(spec, found, request);
  }

  @Override
  public ClusterState state(RemovalFindings found) {
    return found.state();
  }

  @Override
  public Set<String> leaving() {
    return Set.copyOf(request.names());
  }

  /// No round ends without a control plane that is lost.
  @Override
  public boolean goesOnDuringARotation() {
    return true;
  }
}
