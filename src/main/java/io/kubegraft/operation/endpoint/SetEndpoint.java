package io.kubegraft.operation.endpoint;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.host.WayToApi;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.DerivedReader;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.host.HostsTemplate;
import io.kubegraft.observe.host.ImageProbe;
import io.kubegraft.observe.host.NameProbe;
import io.kubegraft.observe.host.ProxiedProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.endpoint.EndpointChange;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostsLines;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.run.SharedSurvey;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Points everybody to one address of the API.
///
/// @param endpoint host:port
/// @param local whether its name is to mean each host itself
public record SetEndpoint(String endpoint, boolean local)
    implements ClusterOperation<EndpointChange.Found> {
  /// Who asks where for the API, and whether it answers at the new address, as each host sees it.
  @Override
  public EndpointChange.Found survey(Session session) {
    LiveCluster cluster = session.cluster();
    ClusterSpec spec = session.spec();
    Fleet fleet = session.fleet();
    int forks = session.forks();
    ClusterState state = cluster.read();
    List<String> nodes =
        spec.hosts().stream()
            .filter(host -> Newcomers.isLiveNode(host, state))
            .map(HostSpec::name)
            .toList();
    Map<String, Derived.OnHost> files =
        new TreeMap<>(SharedSurvey.files(fleet, new TreeSet<>(nodes), forks));
    Map<String, WayToApi> ways = new TreeMap<>();
    fleet
        .each(
            nodes.stream().filter(host -> files.get(host) instanceof Derived.OnHost.Files).toList(),
            forks,
            host -> way(host, HostPort.host(endpoint)))
        .forEach((name, outcome) -> {
          switch (outcome) {
            case Fleet.Outcome.Done<WayToApi>(WayToApi way) -> ways.put(name, way);
            case Fleet.Outcome.Failed<WayToApi>(var problem) ->
                files.put(name, new Derived.OnHost.NotSeen(problem.problem().what()));
          }
        });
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
        images,
        ways);
  }

  static WayToApi way(Host host, String name) {
    return new WayToApi(
        ProxiedProbe.programs(host),
        HostsTemplate.of(host)
            .filter(template ->
                !addresses(name, template.text())
                    .containsAll(addresses(name, host.readText("/etc/hosts").orElse(""))))
            .map(HostsTemplate::path));
  }

  private static List<String> addresses(String name, String hosts) {
    return HostsLines.addresses(name, hosts.lines().toList());
  }

  @Override
  public Plan plan(ClusterSpec spec, EndpointChange.Found found) {
    return EndpointChange.plan(spec, found, endpoint, local);
  }

  @Override
  public ClusterState state(EndpointChange.Found found) {
    return found.state();
  }
}
