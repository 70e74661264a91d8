package io.kubegraft.run;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.ControlPlaneModel;
import io.kubegraft.cluster.Derived;
import io.kubegraft.cluster.EtcdModel;
import io.kubegraft.cluster.HostFacts;
import io.kubegraft.cluster.HostState;
import io.kubegraft.cluster.NodeModel;
import io.kubegraft.cluster.Occupancy;
import io.kubegraft.cluster.OwnedPackage;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSetup;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.host.ControlPlaneProbe;
import io.kubegraft.observe.host.DiskProbe;
import io.kubegraft.observe.host.EtcdProbe;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.observe.host.ModelProbe;
import io.kubegraft.observe.host.NameProbe;
import io.kubegraft.observe.host.PackageProbe;
import io.kubegraft.plan.HostsToRead;
import io.kubegraft.plan.host.Needs;
import io.kubegraft.plan.host.Storage;
import io.kubegraft.plan.node.BalancerNames;
import io.kubegraft.plan.node.Capacity;
import io.kubegraft.plan.node.CopyWays;
import io.kubegraft.plan.node.Mentions;
import io.kubegraft.plan.node.Siblings;
import io.kubegraft.plan.role.Donors;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.problem.Problem;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Looks at just what a plan needs: the cluster through its coordinator, and the hosts that {@link
/// HostsToRead} names. Besides them one sibling at most is opened, by {@link SiblingSurvey}.
///
/// What one host doesn't tell is that host's matter: the newcomers that need it are left out with
/// the reason, the others go on.
public final class Survey {
  /// So many are tried where one after the other doesn't answer.
  private static final int DONORS = 3;

  private Survey() {}

  /// @param references what names those that are to leave, where somebody is
  public record Findings(ClusterState state, Models models, HostReferences references) {
    public Findings(ClusterState state, Models models) {
      this(state, models, HostReferences.NONE);
    }
  }

  public static Findings look(
      Fleet fleet, LiveCluster cluster, ClusterSpec spec, Scope scope, int forks) {
    ClusterState state = cluster.read();
    Findings found = look(fleet, state, spec, scope, forks);
    Set<String> inService = HostsToRead.inService(spec, state, scope);
    return inService.isEmpty()
        ? found
        : new Findings(
            found.state(),
            found.models(),
            new HostReferences(
                cluster.api().configMaps().clusterInfoServer(),
                Optional.empty(),
                files(fleet, inService, forks),
                List.of()));
  }

  /// @param state of the cluster in which the newcomers are to be added: as it is, or as it shall
  ///   be by then
  public static Findings look(
      Fleet fleet, ClusterState state, ClusterSpec spec, Scope scope, int forks) {
    HostProbe probe = new HostProbe();
    SequencedMap<String, HostState> hosts = new LinkedHashMap<>();
    List<String> first = List.copyOf(HostsToRead.first(spec, state, scope));
    HostProbe.Ask usual = usual(spec);
    HostProbe.Ask asked = first.isEmpty() ? usual : usual.reaching(endpoints(fleet, spec, state));
    if (!first.isEmpty()) {
      fleet
          .each(first, forks, host -> probe.look(host, asked))
          .forEach((name, outcome) -> hosts.put(name, seen(outcome)));
    }
    Set<String> newcomers = Set.copyOf(first);
    List<String> extras =
        spec.hosts().stream()
            .filter(host -> newcomers.contains(host.name()))
            .flatMap(host -> host.setup().files().stream())
            .distinct()
            .toList();
    Gathered gathered = new Gathered(hosts);
    HostsToRead toRead = HostsToRead.then(spec, with(state, hosts), scope);
    Set<String> open = new TreeSet<>(toRead.hosts());
    open.addAll(first);
    SiblingSurvey siblings =
        new SiblingSurvey(
            fleet, Siblings.ofNewcomers(spec, with(state, hosts), scope, open), state);
    for (int round = 1; round <= DONORS && !toRead.hosts().isEmpty(); round++) {
      HostsToRead now = toRead;
      HostProbe.Ask ofOthers = usual.reaching(CopyWays.endpoints(spec, with(state, hosts), scope));
      fleet
          .each(
              List.copyOf(now.hosts()),
              forks,
              host ->
                  told(
                      host,
                      now,
                      () -> ModelProbe.read(host, nodeName(spec, host.name()), extras),
                      () -> probe.look(host, ofOthers),
                      hosts.containsKey(host.name())))
          .forEach(gathered::add);
      ClusterState seen = with(state, hosts);
      toRead =
          now.hosts().stream().anyMatch(host -> Donors.isSilent(host, seen))
              ? HostsToRead.then(spec, seen, scope).without(gathered.read)
              : HostsToRead.NONE;
    }
    Models models = gathered.models().compared(siblings.finish(forks));
    models = models.having(packages(fleet, forks, first, hosts, models.nodes().values()));
    again(
        fleet, forks, probe, first, hosts, asked, models.nodes().values(), models.etcd().values());
    return new Findings(with(state, hosts), models);
  }

  /// With the kernel settings and packages that the inventory names.
  private static HostProbe.Ask usual(ClusterSpec spec) {
    List<HostSetup> setups = spec.hosts().stream().map(HostSpec::setup).distinct().toList();
    return HostProbe.Ask.standard()
        .withSysctls(setups.stream().flatMap(it -> it.sysctls().keySet().stream()).toList())
        .withPackages(setups.stream().flatMap(it -> it.packages().stream()).toList());
  }

  /// What newcomers can get of the packages that donors' programs are from.
  private static Map<String, Set<String>> packages(
      Fleet fleet,
      int forks,
      List<String> newcomers,
      Map<String, HostState> hosts,
      Collection<NodeModel> donors) {
    Set<String> owned =
        donors.stream()
            .flatMap(donor -> donor.settings().owned().stream())
            .map(OwnedPackage::nameAndVersion)
            .collect(Collectors.toSet());
    Map<String, Set<String>> available = new TreeMap<>();
    if (!owned.isEmpty()) {
      fleet
          .each(
              newcomers.stream().filter(name -> hosts.get(name) instanceof HostState.Seen).toList(),
              forks,
              host -> PackageProbe.available(host, owned))
          .forEach((name, outcome) -> {
            // Who doesn't say gets copies.
            if (outcome instanceof Fleet.Outcome.Done<Set<String>>(Set<String> found)) {
              available.put(name, found);
            }
          });
    }
    return available;
  }

  /// What hosts in service have told.
  private static final class Gathered {
    private final Map<String, HostState> hosts;
    private final Map<String, NodeModel> nodes = new TreeMap<>();
    private final Map<String, ControlPlaneModel> controlPlanes = new TreeMap<>();
    private final Map<String, EtcdModel> etcd = new TreeMap<>();
    private final Map<String, Problem> troubles = new TreeMap<>();
    private final Set<String> read = new TreeSet<>();

    /// @param hosts gets their facts
    Gathered(Map<String, HostState> hosts) {
      this.hosts = hosts;
    }

    void add(String name, Fleet.Outcome<Told> outcome) {
      read.add(name);
      switch (outcome) {
        case Fleet.Outcome.Done<Told>(Told told) -> {
          told.facts().ifPresent(facts -> hosts.put(name, new HostState.Seen(facts)));
          told.node().ifPresent(model -> nodes.put(name, model));
          told.controlPlane().ifPresent(model -> controlPlanes.put(name, model));
          told.etcd().ifPresent(model -> etcd.put(name, model));
          told.trouble().ifPresent(why -> trouble(name, why));
        }
        case Fleet.Outcome.Failed<Told>(var problem) -> trouble(name, problem.problem());
      }
    }

    private void trouble(String name, Problem why) {
      troubles.put(name, why);
      hosts.putIfAbsent(name, new HostState.Unreachable(why));
    }

    Models models() {
      return new Models(nodes, controlPlanes, etcd, inWords(troubles));
    }
  }

  /// Newcomers are asked once more where a donor keeps its data, or finds its files, in places that
  /// nobody asked about before.
  private static void again(
      Fleet fleet,
      int forks,
      HostProbe probe,
      List<String> newcomers,
      SequencedMap<String, HostState> hosts,
      HostProbe.Ask asked,
      Collection<NodeModel> nodes,
      Collection<EtcdModel> etcd) {
    List<String> folders = Storage.folders(nodes, etcd);
    HostProbe.Ask more = asked.roomIn(folders).having(folders).having(Needs.paths(nodes));
    if (asked.covers(more)) {
      return;
    }
    List<String> seen =
        newcomers.stream().filter(name -> hosts.get(name) instanceof HostState.Seen).toList();
    fleet
        .each(seen, forks, host -> probe.look(host, more))
        .forEach((name, outcome) -> hosts.put(name, seen(outcome)));
  }

  /// What is known before hosts are taken out.
  ///
  /// @param state with the facts of those hosts in it
  /// @param references of the hosts that stay, if others than workers leave
  public record Leaving(ClusterState state, Occupancy occupancy, HostReferences references) {}

  /// Reads the cluster and its pods, and looks at the hosts that are to leave; where control planes
  /// or members of etcd are among them, at those that may name them, too.
  public static Leaving leaving(
      Fleet fleet, LiveCluster cluster, ClusterSpec spec, RemovalRequest leavers, int forks) {
    ClusterState state = cluster.read();
    SequencedMap<String, HostState> hosts = new LinkedHashMap<>();
    List<RemovalRequest.RemovedHost> known = leavers.known(spec, state);
    List<String> names =
        known.stream()
            .map(RemovalRequest.RemovedHost::host)
            .filter(host -> spec.host(host).isPresent() && !leavers.offline())
            .toList();
    HostProbe probe = new HostProbe();
    fleet
        .each(names, forks, host -> probe.look(host, HostProbe.Ask.standard()))
        .forEach((name, outcome) -> hosts.put(name, seen(outcome)));
    Map<String, Derived.OnHost> files =
        files(fleet, HostsToRead.pointing(spec, state, known), forks);
    HostReferences references =
        known.stream().anyMatch(RemovalRequest.RemovedHost::isKnownElsewhere)
            ? new HostReferences(
                cluster.api().configMaps().clusterInfoServer(),
                cluster.api().configMaps().kubeProxyServer(),
                files,
                behindEndpoint(fleet, state))
            : HostReferences.NONE;
    return new Leaving(with(state, hosts), occupancy(cluster, state, known), references);
  }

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
                      new Derived.OnHost.NotSeen(problem.problem().what());
                }));
    return files;
  }

  /// The same once more, with what was found on hosts before.
  public static Leaving leaving(
      LiveCluster cluster, ClusterSpec spec, RemovalRequest leavers, Findings before) {
    ClusterState state = with(cluster.read(), before.state().hosts());
    return new Leaving(
        state, occupancy(cluster, state, leavers.known(spec, state)), before.references());
  }

  private static Occupancy occupancy(
      LiveCluster cluster, ClusterState state, List<RemovalRequest.RemovedHost> leaving) {
    Set<String> nodes =
        leaving.stream().map(RemovalRequest.RemovedHost::nodeName).collect(Collectors.toSet());
    return cluster
        .api()
        .pods()
        .read(nodes, found -> Capacity.without(found, state, nodes).isEmpty())
        .with(cluster.api().dependents().read(new Mentions(leaving, state)::areIn));
  }

  /// Where the coordinator finds the cluster's endpoint, if that is a name.
  private static List<String> behindEndpoint(Fleet fleet, ClusterState state) {
    return Endpoint.balancer(state)
        .filter(BalancerNames::isName)
        .map(endpoint ->
            NameProbe.addresses(fleet.host(state.api().coordinator()), HostPort.host(endpoint)))
        .orElse(List.of());
  }

  private static Map<String, String> inWords(Map<String, Problem> troubles) {
    return troubles.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, trouble -> trouble.getValue().what()));
  }

  /// The endpoint, and the same by the address that the coordinator's /etc/hosts has for its name;
  /// by the coordinator's own, where each host means itself by that name.
  private static List<String> endpoints(Fleet fleet, ClusterSpec spec, ClusterState state) {
    String endpoint = Endpoint.forJoining(spec, state);
    if (!BalancerNames.isName(endpoint)) {
      return List.of(endpoint);
    }
    List<String> lines =
        fleet
            .host(state.api().coordinator())
            .read("/etc/hosts")
            .map(bytes -> new String(bytes, StandardCharsets.UTF_8).lines().toList())
            .orElse(List.of());
    return Stream.concat(
            Stream.of(endpoint),
            BalancerNames.byAddress(endpoint, lines).stream()
                .map(found -> found.startsWith("127.") ? Endpoint.coordinator(spec, state) : found))
        .distinct()
        .toList();
  }

  /// @param trouble why what is missing here could not be read
  record Told(
      Optional<HostFacts> facts,
      Optional<NodeModel> node,
      Optional<ControlPlaneModel> controlPlane,
      Optional<EtcdModel> etcd,
      Optional<Problem> trouble) {}

  static Told told(
      Host host,
      HostsToRead toRead,
      Supplier<NodeModel> node,
      Supplier<HostFacts> look,
      boolean seen) {
    Asking asking = new Asking();
    String name = host.name();
    return new Told(
        asking.ifIn(toRead.facts().contains(name) && !seen, look),
        asking.ifIn(toRead.nodes().contains(name), node),
        asking.ifIn(toRead.controlPlanes().contains(name), () -> ControlPlaneProbe.read(host)),
        asking.ifIn(toRead.etcd().contains(name), () -> EtcdProbe.read(host)),
        asking.trouble);
  }

  /// Asks one thing after the other, and keeps the first trouble.
  private static final class Asking {
    private Optional<Problem> trouble = Optional.empty();

    <T> Optional<T> ifIn(boolean wanted, Supplier<T> question) {
      if (!wanted) {
        return Optional.empty();
      }
      try {
        return Optional.of(question.get());
      } catch (ObserveException e) {
        trouble = trouble.or(() -> Optional.of(e.problem()));
      } catch (StepException e) {
        trouble = trouble.or(() -> Optional.of(e.problem()));
      }
      return Optional.empty();
    }
  }

  private static String nodeName(ClusterSpec spec, String host) {
    return spec.host(host).map(HostSpec::nodeName).orElse(host);
  }

  private static HostState seen(Fleet.Outcome<HostFacts> outcome) {
    return switch (outcome) {
      case Fleet.Outcome.Done<HostFacts>(HostFacts facts) -> new HostState.Seen(facts);
      case Fleet.Outcome.Failed<HostFacts>(var problem) ->
          new HostState.Unreachable(problem.problem());
    };
  }

  private static ClusterState with(ClusterState state, SequencedMap<String, HostState> hosts) {
    return new ClusterState(
        state.api(), state.settings(), state.etcd(), state.nodes(), state.daemonSets(), hosts);
  }
}
