package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ApiFront;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Derived.OnHost;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.HostsLines;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Identity;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Control planes that stand before the API themselves: a virtual address that keepalived or
/// kube-vip moves between them, and a haproxy on each that leads to all API servers.
///
/// A new control plane gets its part last, when the others know its API server. One that leaves
/// gives the address up first.
public final class ApiFronts {
  private final ClusterSpec spec;
  private final ClusterState state;

  /// Where the cluster's endpoint leads.
  private final Set<String> endpoint;

  /// API servers that leave, host:port by name.
  private final Map<String, String> former;

  /// By inventory name; only those that take part.
  private final NavigableMap<String, ApiFront> fronts = new TreeMap<>();

  /// Control planes that were not looked at.
  private final List<String> unread;

  private ApiFronts(
      ClusterSpec spec,
      ClusterState state,
      Map<String, ApiFront> found,
      Collection<String> endpoint,
      Map<String, String> former) {
    this.spec = spec;
    this.state = state;
    this.endpoint = new HashSet<>(endpoint);
    this.former = Map.copyOf(former);
    Endpoint.balancer(state).map(HostPort::host).ifPresent(this.endpoint::add);
    this.unread =
        Newcomers.liveControlPlanes(spec, state).stream()
            .map(HostSpec::name)
            .filter(host -> !found.containsKey(host))
            .toList();
    for (HostSpec host : Newcomers.liveControlPlanes(spec, state)) {
      Optional.ofNullable(found.get(host.name()))
          .filter(this::isOfTheApi)
          .ifPresent(front -> fronts.put(host.name(), front));
    }
  }

  /// As control planes were read that new ones join.
  public static ApiFronts of(ClusterSpec spec, ClusterState state, Models models) {
    return new ApiFronts(
        spec,
        state,
        models.controlPlanes().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().front())),
        Endpoint.balancer(state).stream()
            .flatMap(server ->
                models.nodes().values().stream()
                    .flatMap(model ->
                        HostsLines.addresses(HostPort.host(server), model.settings().hostsLines())
                            .stream()))
            .toList(),
        Map.of());
  }

  /// As the hosts that stay were read when others leave. One that is only about to join has what it
  /// is given then: the same as they.
  public static ApiFronts of(BeforeAndAfter beforeAndAfter) {
    ClusterSpec spec = beforeAndAfter.spec();
    ClusterState state = beforeAndAfter.after();
    HostReferences references = beforeAndAfter.references();
    Map<String, String> former = Proxies.named(spec, beforeAndAfter.before(), List.of());
    Map<String, ApiFront> found = new TreeMap<>();
    references
        .hosts()
        .forEach((host, seen) -> {
          if (seen instanceof OnHost.Files files) {
            found.put(host, files.front());
          }
        });
    ApiFronts read = new ApiFronts(spec, state, found, references.endpoint(), former);
    read.fronts.values().stream()
        .findFirst()
        .ifPresent(front ->
            Newcomers.liveControlPlanes(spec, state).stream()
                .filter(host -> !references.hosts().containsKey(host.name()))
                .forEach(host -> found.put(host.name(), front)));
    return new ApiFronts(spec, state, found, references.endpoint(), former);
  }

  /// Others may use these programs for something else: then no server is an API server, and no
  /// address is the cluster's endpoint.
  private boolean isOfTheApi(ApiFront front) {
    return leadsToServers(front) || front.addresses().stream().anyMatch(endpoint::contains);
  }

  private boolean leadsToServers(ApiFront front) {
    Map<String, String> known = new TreeMap<>(former);
    known.putAll(Proxies.named(spec, state, List.of()));
    return servers(front, known).stream().anyMatch(known::containsValue);
  }

  /// host:port by address, also where a haproxy has the name of a node.
  private static Set<String> servers(ApiFront front, Map<String, String> known) {
    return front.servers().stream()
        .map(server ->
            Optional.ofNullable(known.get(HostPort.host(server)))
                .filter(address -> HostPort.port(address).equals(HostPort.port(server)))
                .orElse(server))
        .collect(Collectors.toSet());
  }

  /// Whether the cluster's endpoint is theirs, so that nobody else has to be told of anything.
  public boolean haveEndpoint() {
    return fronts.values().stream().anyMatch(ApiFront::movesAddress);
  }

  /// Why no control plane may join: one that was not looked at may have the address, and would not
  /// be told of the new one. Then two hosts would have it.
  public Optional<Refusal> unseen() {
    return !haveEndpoint() || unread.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.VIRTUAL_ADDRESS,
                "control planes share the API's address by "
                    + String.join(" and ", parts())
                    + ", and "
                    + Many.names(unread)
                    + (unread.size() == 1 ? " was" : " were")
                    + " not looked at: a new control plane could take the address as well",
                Next.on(unread.getFirst(), "true")
                    .as("must work")
                    .then(Next.kubegraft("plan").as("without --limit, if you used it"))));
  }

  /// Why no control plane may join: those that are there don't hear each other.
  public Optional<Refusal> split() {
    for (String address : addresses()) {
      List<String> holders =
          fronts.keySet().stream().filter(host -> front(host).held().contains(address)).toList();
      if (holders.size() > 1) {
        return Optional.of(
            new Refusal(
                Code.VIRTUAL_ADDRESS,
                "the virtual address %s is on more than one host: %s. Clients lose connections"
                    .formatted(address, Many.names(holders)),
                Next.words(
                        "let VRRP (IP protocol 112) pass between them, and compare their settings")
                    .then(Next.on(holders.getLast(), "ip -o addr"))
                    .thenPlan()));
      }
    }
    return Optional.empty();
  }

  /// What is left to be done by hand.
  public Optional<Note> unknownServers() {
    List<String> hosts =
        fronts.entrySet().stream()
            .filter(each ->
                each.getValue().parts().contains(ApiFront.HAPROXY)
                    && !leadsToServers(each.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    return hosts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "the haproxy of "
                    + Many.names(hosts)
                    + " leads to servers by names that no node has: it is not changed. Add new"
                    + " control planes to its configuration afterwards"));
  }

  /// Packages that a new control plane needs for its part. Its system's own version will do.
  public Map<String, String> packages() {
    return model().map(fronts::get).map(ApiFront::packages).orElse(Set.of()).stream()
        .collect(Collectors.toMap(name -> name, _ -> ""));
  }

  /// On which a new one's part is modelled.
  private Optional<String> model() {
    return fronts.keySet().stream().findFirst();
  }

  /// @param newcomers control planes
  /// @param last that all of it waits for
  /// @return the last steps of it
  public List<Step> add(StepList steps, List<Graft> newcomers, Step last) {
    if (fronts.isEmpty()) {
      return List.of();
    }
    NavigableMap<String, String> servers = Proxies.named(spec, state, newcomers);
    Set<String> addresses = new TreeSet<>();
    fronts.keySet().forEach(host -> addresses.add(address(host)));
    newcomers.forEach(graft -> addresses.add(HostIdentities.address(graft.host())));
    List<Step> told =
        others(steps.in(Phase.SHARED_ADDRESS), servers, addresses, List.of(), List.of(last));
    return newcomers.stream()
        .map(graft ->
            steps
                .in(Phase.SHARED_ADDRESS)
                .add(
                    graft.name(),
                    share(graft, servers, addresses),
                    "the API's address must be able to move to it",
                    told))
        .toList();
  }

  private ControlPlaneAction share(
      Graft graft, Map<String, String> servers, Collection<String> addresses) {
    String model = model().orElseThrow();
    ApiFront front = front(model);
    HostSpec host = spec.host(model).orElseThrow();
    Identity from = HostIdentities.ofDonor(host, state);
    Identity to = HostIdentities.ofNewcomer(graft.host(), graft.facts(), state);
    return new ControlPlaneAction.ShareAddress(
        model,
        from,
        to,
        front.parts().stream().sorted().toList(),
        front.addresses(),
        servers,
        front.peers().isEmpty() ? List.of() : without(addresses, to.address()),
        List.copyOf(fronts.keySet()));
  }

  /// They are told also where their files are right: nobody knows whether they were read. One after
  /// the other: what goes wrong on the first is no harm to the rest.
  ///
  /// @return what to wait for: the last of them, or what was before
  private List<Step> others(
      StepList.Section section,
      Map<String, String> servers,
      Collection<String> addresses,
      List<String> gone,
      List<Step> before) {
    List<Step> last = before;
    for (Map.Entry<String, ApiFront> each : fronts.entrySet()) {
      String host = each.getKey();
      ApiFront front = each.getValue();
      if (leadsToServers(front)) {
        last =
            List.of(
                section.add(
                    host,
                    new ControlPlaneAction.HaproxyServers(servers, gone(servers)),
                    "clients come to the API servers through it",
                    last));
      }
      List<String> peers = without(addresses, address(host));
      if (!front.peers().isEmpty()) {
        last =
            List.of(
                section.add(
                    host,
                    new ControlPlaneAction.KeepalivedPeers(peers, gone),
                    "its keepalived talks only to those that it lists",
                    last));
      }
    }
    return last;
  }

  /// The address first; then nobody leads clients to those that leave.
  ///
  /// @param emptied what each leaver waits for, by host; gets what it then waits for instead
  /// @param offline whether they are dead
  public void leave(
      StepList steps, List<RemovedHost> leaving, Map<String, Step> emptied, boolean offline) {
    List<RemovedHost> leavers = leaving.stream().filter(RemovedHost::isAsked).toList();
    if (fronts.isEmpty() || leavers.isEmpty()) {
      return;
    }
    NavigableMap<String, String> servers = Proxies.named(spec, state, List.of());
    if (!offline && haveEndpoint()) {
      for (RemovedHost leaver : leavers) {
        emptied.put(
            leaver.host(),
            steps
                .in(Phase.DRAIN)
                .add(
                    leaver.host(),
                    new RemovalAction.LeaveAddress(parts(), endpoint(), addresses(), servers),
                    "clients of the API must not come here when its API server stops",
                    StepList.ifAny(emptied, leaver.host())));
      }
    }
    Set<String> staying = new TreeSet<>();
    fronts.keySet().forEach(host -> staying.add(address(host)));
    List<String> gone =
        leavers.stream()
            .flatMap(leaver -> leaver.identity().stream())
            .filter(Addresses::isAddress)
            .sorted()
            .toList();
    List<Step> before =
        leavers.stream()
            .flatMap(leaver -> StepList.ifAny(emptied, leaver.host()).stream())
            .toList();
    List<Step> told = others(steps.in(Phase.DRAIN), servers, staying, gone, before);
    if (!told.equals(before)) {
      leavers.forEach(leaver -> emptied.put(leaver.host(), told.getLast()));
    }
  }

  /// What runs for it on any of them.
  public List<String> parts() {
    return fronts.values().stream()
        .flatMap(front -> front.parts().stream())
        .distinct()
        .sorted()
        .toList();
  }

  private String endpoint() {
    return state.settings().controlPlaneEndpoint().orElseThrow();
  }

  private List<String> addresses() {
    return fronts.values().stream()
        .flatMap(front -> front.addresses().stream())
        .distinct()
        .sorted()
        .toList();
  }

  private Map<String, String> gone(Map<String, String> servers) {
    Map<String, String> gone = new TreeMap<>(former);
    gone.keySet().removeAll(servers.keySet());
    return gone;
  }

  private ApiFront front(String host) {
    return Optional.ofNullable(fronts.get(host)).orElse(ApiFront.NONE);
  }

  private String address(String host) {
    return spec.host(host).map(HostIdentities::address).orElse(host);
  }

  private static List<String> without(Collection<String> addresses, String own) {
    return addresses.stream().filter(address -> !address.equals(own)).toList();
  }
}
