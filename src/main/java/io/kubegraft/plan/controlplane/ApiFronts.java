package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.Node;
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
import io.kubegraft.plan.step.Disruption;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Control planes that stand before the API themselves: a virtual address that keepalived or
/// kube-vip moves between them, and a haproxy on each that leads to all API servers.
///
/// A new control plane gets its part last, when the others know its API server. One that leaves
/// gives the address up first.
public final class ApiFronts {
  private final ClusterSpec spec;
  private final ClusterState state;

  /// API servers that leave, host:port by name.
  private final Map<String, String> former;

  /// By inventory name; only those that take part.
  private final NavigableMap<String, FrontShare> fronts = new TreeMap<>();

  /// The same of all control planes that were looked at.
  private final NavigableMap<String, FrontShare> seen = new TreeMap<>();

  private final VrrpPeers peers;

  /// The endpoint's addresses that a DaemonSet of kube-vip moves, if one does.
  private final Optional<List<String>> ofDaemonSet;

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
    this.former = Map.copyOf(former);
    List<String> names = new ArrayList<>(endpoint);
    state
        .settings()
        .controlPlaneEndpoint()
        .map(HostPort::host)
        .ifPresent(name -> {
          names.add(name);
          found.values().forEach(it -> names.addAll(it.names().getOrDefault(name, List.of())));
        });
    String port = state.settings().controlPlaneEndpoint().map(HostPort::port).orElse("");
    Map<String, String> known = new TreeMap<>(former);
    known.putAll(Proxies.named(spec, state, List.of()));
    this.unread =
        Newcomers.liveControlPlanes(spec, state).stream()
            .map(HostSpec::name)
            .filter(host -> !found.containsKey(host))
            .toList();
    for (HostSpec host : Newcomers.liveControlPlanes(spec, state)) {
      Optional.ofNullable(found.get(host.name()))
          .ifPresent(front -> seen.put(host.name(), new FrontShare(front, names, port, known)));
    }
    fronts.putAll(seen);
    fronts.values().removeIf(share -> share.parts().isEmpty());
    this.peers = new VrrpPeers(spec, state, fronts);
    this.ofDaemonSet = ofDaemonSet(state, names);
  }

  /// Only one that has a pod on a control plane that stays. kube-vip looks a name up itself.
  private static Optional<List<String>> ofDaemonSet(ClusterState state, List<String> endpoint) {
    List<String> spelled = endpoint.stream().map(Addresses::canonical).toList();
    return state.daemonSets().stream()
        .filter(set -> state.nodes().stream().filter(Node::controlPlane).anyMatch(set::wants))
        .map(DaemonSet::kubeVip)
        .filter(own -> own.stream().map(Addresses::canonical).anyMatch(spelled::contains))
        .findFirst()
        .map(own ->
            own.stream()
                .flatMap(it -> spelled.contains(it) ? endpoint.stream() : Stream.of(it))
                .filter(Addresses::isAddress)
                .toList());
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
        .map(share -> share.front().onAnotherHost())
        .ifPresent(front ->
            Newcomers.liveControlPlanes(spec, state).stream()
                .filter(host -> !references.hosts().containsKey(host.name()))
                .forEach(host -> found.put(host.name(), front)));
    return new ApiFronts(spec, state, found, references.endpoint(), former);
  }

  /// Whether the cluster's endpoint is theirs, so that nobody else has to be told of anything.
  public boolean haveEndpoint() {
    return hostsMoveIt() || ofDaemonSet.isPresent();
  }

  /// Whether a DaemonSet of kube-vip moves the endpoint's address.
  public boolean isDaemonSet() {
    return ofDaemonSet.isPresent();
  }

  /// By programs that a new control plane does not get by itself.
  private boolean hostsMoveIt() {
    return fronts.values().stream().anyMatch(FrontShare::movesAddress);
  }

  /// Why these control planes may not join.
  public Optional<Refusal> againstJoining(List<Graft> newcomers) {
    return unclear()
        .or(() -> model().flatMap(model -> UnclearFiles.refusal(model, share(model).unclear())))
        .or(this::unseen)
        .or(this::split)
        .or(() -> model().flatMap(model -> peers.withoutAddress(model, newcomers)));
  }

  /// Why no control plane may come or go: it is not known how the others would be told.
  public Optional<Refusal> unclear() {
    return seen.entrySet().stream()
        .flatMap(each ->
            UnclearFiles.refusal(each.getKey(), each.getValue().unclearForAChange()).stream())
        .findFirst()
        .or(peers::tooMany);
  }

  /// Why no control plane may join: one that was not looked at may have the address, and would not
  /// be told of the new one. Then two hosts would have it.
  private Optional<Refusal> unseen() {
    return !hostsMoveIt() || unread.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.VIRTUAL_ADDRESS,
                "control planes share the API's virtual IP through "
                    + String.join(" and ", parts())
                    + ", and "
                    + Many.names(unread)
                    + (unread.size() == 1 ? " was" : " were")
                    + " not inspected: a new control plane could also claim the address",
                Next.on(unread.getFirst(), "true")
                    .as("must succeed")
                    .then(Next.kubegraft("plan").as("without --limit, if you used it"))));
  }

  /// Why no control plane may join: those that are there don't hear each other.
  private Optional<Refusal> split() {
    for (String address : addresses()) {
      List<String> holders =
          fronts.keySet().stream()
              .filter(host -> share(host).front().held().contains(address))
              .toList();
      if (holders.size() > 1) {
        return Optional.of(
            new Refusal(
                Code.VIRTUAL_ADDRESS,
                "the virtual IP %s is on more than one host: %s. Clients lose connections"
                    .formatted(address, Many.names(holders)),
                Next.words("allow VRRP (IP protocol 112) between them, and compare their settings")
                    .then(Next.on(holders.getLast(), "ip -o addr"))
                    .thenPlan()));
      }
    }
    return Optional.empty();
  }

  /// What is left to be done by hand when control planes join.
  public List<Note> notesOnJoining() {
    return new FrontNotes(seen).joining(model());
  }

  /// The same when they leave.
  public List<Note> notesOnLeaving(boolean offline) {
    Map<String, String> gone = gone(Proxies.named(spec, state, List.of()));
    List<Note> notes = new ArrayList<>(new FrontNotes(seen).leaving(gone.values()));
    // A dead host is removed all the same.
    unclear()
        .map(Refusal::what)
        .or(() ->
            model()
                .filter(model -> offline && peers.lists(model))
                .flatMap(peers::elsewhere)
                .map(
                    own -> "a dead host can't be queried for its address in the network of " + own))
        .ifPresent(why ->
            notes.add(
                new Note(
                    why
                        + ". Afterwards, manually remove the removed hosts from keepalived's unicast_peer and"
                        + " haproxy's servers, wherever they remain")));
    return gone.isEmpty() ? List.of() : notes;
  }

  /// Packages that a new control plane needs for its part. Its system's own version will do.
  public Map<String, String> packages() {
    return model().map(this::share).stream()
        .flatMap(share ->
            share.front().packages().entrySet().stream()
                .filter(each -> share.parts().contains(each.getKey())))
        .collect(Collectors.toMap(Map.Entry::getValue, _ -> "", (first, _) -> first));
  }

  /// On which a new one's part is modelled: the first that can have the address, if any can.
  private Optional<String> model() {
    return fronts.keySet().stream()
        .filter(host -> share(host).movesAddress() || !hostsMoveIt())
        .findFirst();
  }

  /// @param newcomers control planes
  /// @param last that all of it waits for
  /// @return the last steps of it
  public List<Step> add(StepList steps, List<Graft> newcomers, Step last) {
    if (fronts.isEmpty()) {
      return List.of();
    }
    NavigableMap<String, String> servers = Proxies.named(spec, state, newcomers);
    List<Step> told =
        others(steps.in(Phase.SHARED_ADDRESS), servers, newcomers, List.of(), List.of(last));
    return newcomers.stream()
        .map(graft ->
            steps
                .in(Phase.SHARED_ADDRESS)
                .add(
                    graft.name(),
                    share(graft, servers, newcomers),
                    "the API's virtual IP must be able to move to it",
                    told))
        .toList();
  }

  private ControlPlaneAction share(
      Graft graft, Map<String, String> servers, List<Graft> newcomers) {
    String model = model().orElseThrow();
    FrontShare front = share(model);
    HostSpec host = spec.host(model).orElseThrow();
    Identity from = HostIdentities.ofDonor(host, state);
    Identity to = HostIdentities.ofNewcomer(graft.host(), graft.facts(), state);
    return new ControlPlaneAction.ShareAddress(
        model,
        from,
        to,
        front.parts(),
        front.addresses(),
        servers,
        peers.lists(model) ? peers.besides(graft.name(), model, newcomers) : List.of(),
        List.copyOf(fronts.keySet()));
  }

  /// They are told also where their files are right: nobody knows whether they were read. One after
  /// the other: what goes wrong on the first is no harm to the rest.
  ///
  /// @return what to wait for: the last of them, or what was before
  private List<Step> others(
      StepList.Section section,
      Map<String, String> servers,
      List<Graft> newcomers,
      List<String> gone,
      List<Step> before) {
    List<Step> last = before;
    for (Map.Entry<String, FrontShare> each : fronts.entrySet()) {
      String host = each.getKey();
      FrontShare front = each.getValue();
      if (!front.unclearForAChange().isEmpty()) {
        continue;
      }
      if (front.leadsToServers()) {
        last =
            List.of(
                section.add(
                    host,
                    new ControlPlaneAction.HaproxyServers(servers, gone(servers)),
                    "clients reach the API servers through it",
                    last));
      }
      if (peers.lists(host) && front.instances().size() == 1) {
        List<String> listed = peers.besides(host, model().orElseThrow(), newcomers);
        last =
            List.of(
                section.add(
                    host,
                    new ControlPlaneAction.KeepalivedPeers(
                        front.instances().getFirst().addresses(),
                        listed,
                        gone.stream().filter(it -> !listed.contains(it)).toList()),
                    "its keepalived talks only to the peers that it lists",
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
    if (leavers.isEmpty()) {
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
                    leaveAddress(servers),
                    ofDaemonSet.isPresent()
                        ? new Disruption.Stops("the kubelet", leaver.host())
                        : Disruption.none(),
                    "API clients must not be routed here when its API server stops",
                    StepList.ifAny(emptied, leaver.host())));
      }
    }
    List<String> gone =
        leavers.stream()
            .flatMap(leaver -> Stream.concat(leaver.identity().stream(), listed(leaver.host())))
            .filter(Addresses::isAddress)
            .distinct()
            .sorted()
            .toList();
    List<Step> before =
        leavers.stream()
            .flatMap(leaver -> StepList.ifAny(emptied, leaver.host()).stream())
            .toList();
    List<Step> told = others(steps.in(Phase.DRAIN), servers, List.of(), gone, before);
    if (!told.equals(before)) {
      leavers.forEach(leaver -> emptied.put(leaver.host(), told.getLast()));
    }
  }

  private RemovalAction leaveAddress(Map<String, String> servers) {
    return new RemovalAction.LeaveAddress(
        Stream.concat(parts().stream(), ofDaemonSet.map(_ -> ApiFront.KUBE_VIP_SET).stream())
            .toList(),
        endpoint(),
        Stream.concat(addresses().stream(), ofDaemonSet.orElse(List.of()).stream())
            .distinct()
            .sorted()
            .toList(),
        servers);
  }

  /// Those of a host's addresses, in any network, that another one lists as a peer.
  private Stream<String> listed(String host) {
    List<String> own =
        state.facts(host).stream()
            .flatMap(facts -> facts.addresses().stream())
            .map(Addresses::canonical)
            .toList();
    return fronts.values().stream()
        .flatMap(share -> share.instances().stream())
        .flatMap(instance -> instance.peers().orElse(List.of()).stream())
        .filter(peer -> own.contains(Addresses.canonical(peer)));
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

  private FrontShare share(String host) {
    return Objects.requireNonNull(fronts.get(host));
  }
}
