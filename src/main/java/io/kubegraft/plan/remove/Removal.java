package io.kubegraft.plan.remove;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.ApiFronts;
import io.kubegraft.plan.controlplane.ApiSoundness;
import io.kubegraft.plan.controlplane.BalancerHook;
import io.kubegraft.plan.controlplane.EndpointAddress;
import io.kubegraft.plan.controlplane.LeavingServers;
import io.kubegraft.plan.etcd.EtcdCommands;
import io.kubegraft.plan.etcd.EtcdSoundness;
import io.kubegraft.plan.etcd.LeavingMembers;
import io.kubegraft.plan.etcd.LeavingPath;
import io.kubegraft.plan.etcd.VoterCount;
import io.kubegraft.plan.node.LeavingNodes;
import io.kubegraft.plan.node.NamingWorkloads;
import io.kubegraft.plan.node.RemovalCheck;
import io.kubegraft.plan.node.RouteReflectors;
import io.kubegraft.plan.node.TiedVolumes;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.NetworkStore;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// From who is to leave and what is, to what shall happen. Pure, like {@link Planner}.
///
/// Nodes are emptied first ({@link LeavingNodes}): as long as that can fail nothing else has
/// changed. Then the API servers that stay are told of the members that stay, and the others leave
/// etcd, one by one ({@link LeavingMembers}). Everything else that names those that leave follows
/// ({@link LeavingServers}), and only then their hosts are stopped and cleaned. What is down
/// already goes first, and nobody waits for it.
///
/// The last control plane and the last member of etcd are never removed.
public final class Removal {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final Occupancy occupancy;
  private final HostReferences references;
  private final Map<String, List<String>> images;
  private final RemovalRequest leavers;
  private final LeavingNodes nodes;
  private final RemovalCheck removalCheck;

  private Removal(ClusterSpec spec, RemovalFindings found, RemovalRequest leavers) {
    this.spec = spec;
    this.state = found.state();
    this.occupancy = found.occupancy();
    this.references = found.references();
    this.images = found.images();
    this.leavers = leavers;
    this.nodes = new LeavingNodes(state, occupancy, leavers);
    this.removalCheck = new RemovalCheck(spec, state, leavers, nodes);
  }

  /// @param state with the facts of the hosts that leave in it
  /// @param references of the hosts that stay, where others than workers leave
  public static Plan plan(
      ClusterSpec spec,
      ClusterState state,
      Occupancy occupancy,
      HostReferences references,
      RemovalRequest leavers) {
    return plan(spec, new RemovalFindings(state, occupancy, references), leavers);
  }

  public static Plan plan(ClusterSpec spec, RemovalFindings found, RemovalRequest leavers) {
    return new Removal(spec, found, leavers).plan();
  }

  /// Hosts that stay and whose files may name those that leave: members of etcd list each other,
  /// and any node may ask a control plane.
  public static Set<String> pointing(
      ClusterSpec spec, ClusterState state, List<RemovalRequest.RemovedHost> leavers) {
    TreeSet<String> hosts = new TreeSet<>();
    if (leavers.stream().anyMatch(RemovalRequest.RemovedHost::isKnownElsewhere)) {
      EtcdHosts.ofVoters(spec, state).forEach(host -> hosts.add(host.name()));
    }
    if (leavers.stream().anyMatch(RemovalRequest.RemovedHost::isAsked)) {
      spec.hosts().stream()
          .filter(host -> Newcomers.isLiveNode(host, state))
          .forEach(host -> hosts.add(host.name()));
    }
    leavers.forEach(leaver -> hosts.remove(leaver.host()));
    return hosts;
  }

  private Plan plan() {
    List<RemovedHost> all = leavers.known(spec, state);
    List<Refusal> refusals = refusals(all);
    if (!refusals.isEmpty()) {
      return refused(refusals, List.of());
    }
    List<LeftOut> leftOut = new ArrayList<>();
    List<RemovedHost> going = new ArrayList<>();
    for (RemovedHost leaver : all) {
      if (leavers.demotes() && leaver.node().isEmpty()) {
        continue;
      }
      removalCheck.of(leaver).ifPresentOrElse(leftOut::add, () -> going.add(leaver));
    }
    BeforeAndAfter beforeAndAfter = BeforeAndAfter.of(spec, state, references, going);
    LeavingMembers members =
        new LeavingMembers(beforeAndAfter, leavers.offline(), leavers.demotes());
    LeavingServers servers = new LeavingServers(beforeAndAfter);
    LeavingPath path = members.path();
    VoterCount count = new VoterCount(beforeAndAfter, leavers, path);
    quorum(path).or(() -> count.refusal(leftOut)).ifPresent(refusals::add);
    ApiFronts fronts = ApiFronts.of(beforeAndAfter);
    if (!leavers.offline() && going.stream().anyMatch(RemovedHost::isAsked)) {
      fronts.unclear().ifPresent(refusals::add);
    }
    if (!fronts.haveEndpoint()) {
      going.forEach(leaver -> addressLost(leaver).ifPresent(refusals::add));
    }
    servers
        .obstacle()
        .ifPresent(it -> refusals.add(new Refusal(Code.REMOVAL, it.what(), it.next())));
    EndpointAddress endpoint = new EndpointAddress(beforeAndAfter);
    NamingWorkloads workloads =
        new NamingWorkloads(beforeAndAfter, occupancy.dependents().settings(), leavers);
    if (leavers.demotes()) {
      workloads.refusal().ifPresent(refusals::add);
      Demotion demotion = new Demotion(beforeAndAfter, images);
      demotion.refusal(fronts).ifPresent(refusals::add);
      ControlPlanePods pods =
          new ControlPlanePods(beforeAndAfter, occupancy, leavers.accepted().references());
      refusals.addAll(pods.refusals());
      endpoint.refusal().filter(_ -> !leavers.accepted().references()).ifPresent(refusals::add);
      if (!refusals.isEmpty()) {
        return refused(refusals, leftOut);
      }
      List<Step> steps = demotionSteps(going, demotion, members, servers, fronts);
      List<Note> notes =
          new ArrayList<>(
              Stream.concat(endpoint.note().stream(), workloads.note().stream()).toList());
      notes.addAll(pods.notes());
      notes.addAll(new RemovalNotes(beforeAndAfter, leavers).all(nodes, servers, count, fronts));
      return new Plan(steps, List.of(), leftOut, notes, opens(steps));
    }
    TiedVolumes volumes = new TiedVolumes(beforeAndAfter, occupancy, leavers);
    if (!leavers.accepted().references()) {
      endpoint.refusal().ifPresent(refusals::add);
      RouteReflectors.refusal(beforeAndAfter).ifPresent(refusals::add);
    }
    workloads.refusal().ifPresent(refusals::add);
    volumes.refusal().ifPresent(refusals::add);
    if (!refusals.isEmpty()) {
      return refused(refusals, leftOut);
    }
    List<Step> steps = steps(going, members, servers, fronts, volumes);
    List<Note> notes = new ArrayList<>();
    Stream.of(endpoint.note(), workloads.note(), volumes.note())
        .forEach(note -> note.ifPresent(notes::add));
    notes.addAll(new RemovalNotes(beforeAndAfter, leavers).all(nodes, servers, count, fronts));
    return new Plan(steps, List.of(), leftOut, notes, opens(steps));
  }

  private static Plan refused(List<Refusal> refusals, List<LeftOut> leftOut) {
    return new Plan(List.of(), refusals, leftOut, List.of(), new TreeSet<>());
  }

  private List<Refusal> refusals(List<RemovedHost> all) {
    List<Refusal> refusals = new ArrayList<>();
    unknown().ifPresent(refusals::add);
    if (all.isEmpty()) {
      return refusals;
    }
    controlPlaneLeft(all).ifPresent(refusals::add);
    ClusterState after = BeforeAndAfter.of(spec, state, references, all).after();
    ApiSoundness api = new ApiSoundness(spec, after, List.of());
    api.always().ifPresent(refusals::add);
    if (all.stream().anyMatch(RemovedHost::isKnownElsewhere)) {
      refusals.addAll(api.beforeGrowing());
    }
    if (!after.etcd().members().isEmpty()) {
      EtcdSoundness etcd = new EtcdSoundness(spec, after, List.of());
      // A worker may leave while a member is down, as one may join.
      (all.stream().anyMatch(RemovedHost::isKnownElsewhere) ? etcd.always() : etcd.serving())
          .ifPresent(refusals::add);
    }
    stacked(all).ifPresent(refusals::add);
    if (all.stream().anyMatch(leaver -> leaver.member().isPresent())) {
      NetworkStore.refusal(spec, after, _ -> true).ifPresent(refusals::add);
    }
    if (refusals.isEmpty() && !leavers.demotes()) {
      nodes.room(all).ifPresent(refusals::add);
    }
    return refusals;
  }

  private Optional<Refusal> unknown() {
    List<String> unknown =
        leavers.names().stream().filter(name -> leavers.find(name, spec, state).isEmpty()).toList();
    if (unknown.isEmpty()) {
      return Optional.empty();
    }
    // What is left of a host whose node and line are gone goes by another name than the host did.
    List<EtcdMember> left =
        EtcdHosts.homeless(spec, state).stream()
            .filter(member -> !member.name().isEmpty() && !member.health().isHealthy())
            .toList();
    return Optional.of(
        new Refusal(
            Code.REMOVAL,
            Many.names(unknown)
                + (unknown.size() == 1 ? " is" : " are")
                + " neither in the inventory nor in the cluster"
                + unknown.stream().map(this::memberOfAnother).collect(Collectors.joining())
                + left.stream()
                    .map(member ->
                        "; etcd has a dead member whose host is not in the inventory: %s at %s"
                            .formatted(member.name(), String.join(", ", member.peerUrls())))
                    .collect(Collectors.joining()),
            Next.all(
                    left.stream()
                        .map(member ->
                            Next.kubegraft("remove " + member.name() + " --offline")
                                .as("removes this member")))
                .then(Next.kubegraft("status").as("lists all nodes and members"))));
  }

  private String memberOfAnother(String name) {
    return state.etcd().members().stream()
        .filter(member -> member.name().equals(name))
        .flatMap(member -> EtcdHosts.hostOf(member, spec, state).stream())
        .map(host -> "; the etcd member named " + name + " is on " + host.name())
        .collect(Collectors.joining());
  }

  /// One must stay, and answer: through it the others are removed.
  private Optional<Refusal> controlPlaneLeft(List<RemovedHost> all) {
    Set<String> leaving =
        all.stream()
            .flatMap(leaver -> leaver.node().stream())
            .map(Node::name)
            .collect(Collectors.toSet());
    if (state.nodes().stream()
        .filter(RoleChange::isEstablishedControlPlane)
        .allMatch(node -> leaving.contains(node.name()))) {
      return Optional.of(
          new Refusal(
              Code.REMOVAL,
              "no control plane would be left",
              Next.words("keep one of them, or add another control plane first")));
    }
    boolean through =
        all.stream()
            .filter(leaver -> leaver.node().isPresent())
            .anyMatch(leaver -> leaver.host().equals(state.api().coordinator()));
    return through
        ? Optional.of(
            new Refusal(
                Code.REMOVAL,
                "the only API server that responds is on %s, which is to be removed%s"
                    .formatted(state.api().coordinator(), silent()),
                Next.kubegraft("status").as("shows the others")))
        : Optional.empty();
  }

  private String silent() {
    return state.api().silent().entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .map(each -> "; " + each.getKey() + ": " + each.getValue())
        .collect(Collectors.joining());
  }

  /// Where an API server asks its own member alone, both leave or none.
  private Optional<Refusal> stacked(List<RemovedHost> all) {
    return EtcdHosts.isExternal(state)
            || leavers.part() != RemovalRequest.Part.ETCD
            || all.stream().allMatch(it -> it.member().isEmpty())
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.ETCD_STACKED,
                "with stacked etcd, each API server uses only its local member, so the member can't"
                    + " be removed alone",
                Next.applyWith("--role control-plane")
                    .as("removes the control plane with its member; the node stays")));
  }

  /// etcd must keep its quorum at every step.
  private Optional<Refusal> quorum(LeavingPath path) {
    return path.refusal()
        .map(why ->
            new Refusal(
                Code.ETCD_QUORUM, why, new EtcdCommands(state).ctl("endpoint health --cluster")));
  }

  private List<Step> steps(
      List<RemovedHost> going,
      LeavingMembers members,
      LeavingServers servers,
      ApiFronts fronts,
      TiedVolumes volumes) {
    StepList steps = new StepList();
    Map<String, Step> emptied = new HashMap<>(nodes.empty(steps, going, volumes));
    fronts.leave(steps, going, emptied, leavers.offline());
    if (!leavers.offline()) {
      announce(steps, going, emptied);
    }
    Map<String, List<Step>> before = new HashMap<>();
    emptied.forEach((host, step) -> before.put(host, List.of(step)));
    List<RemovedHost> known = going.stream().filter(RemovedHost::isKnownElsewhere).toList();
    if (!known.isEmpty()) {
      List<Step> empty =
          known.stream()
              .flatMap(leaver -> Optional.ofNullable(emptied.get(leaver.host())).stream())
              .toList();
      List<Step> told = membersAndServers(steps, empty, members, servers);
      List<Step> references = new ArrayList<>(servers.references(steps, told));
      references.addAll(told);
      known.forEach(leaver -> before.put(leaver.host(), references));
    }
    if (!leavers.offline()) {
      nodes.delete(steps, going, before);
    }
    return steps.all();
  }

  /// Nothing refers to an API server by the time it stops. A stacked member leaves after its API
  /// server.
  private List<Step> demotionSteps(
      List<RemovedHost> going,
      Demotion demotion,
      LeavingMembers members,
      LeavingServers servers,
      ApiFronts fronts) {
    if (going.isEmpty()) {
      return List.of();
    }
    StepList steps = new StepList();
    Map<String, Step> ready = demotion.images(steps);
    fronts.leave(steps, going, ready, false);
    announce(steps, going, ready);
    List<Step> before =
        going.stream().flatMap(leaver -> StepList.ifAny(ready, leaver.host()).stream()).toList();
    List<Step> last =
        Stream.concat(before.stream(), servers.references(steps, before).stream()).toList();
    last = demotion.stop(steps, last);
    if (!EtcdHosts.isExternal(state)) {
      last = members.add(steps, last);
    }
    demotion.markWorkers(steps, last);
    return steps.all();
  }

  /// The load balancer forgets each API server before it is stopped.
  private void announce(StepList steps, List<RemovedHost> going, Map<String, Step> emptied) {
    BalancerHook hook = new BalancerHook(spec, state);
    for (RemovedHost leaver : going) {
      if (leaver.isControlPlane()) {
        hook.out(
                steps,
                leaver.host(),
                leaver.nodeName(),
                leaver.node().flatMap(Node::internalIp).orElse(leaver.nodeName()),
                Optional.ofNullable(emptied.get(leaver.host())).stream().toList())
            .ifPresent(step -> emptied.put(leaver.host(), step));
      }
    }
  }

  /// @return what must be done before anything else is told of it
  private List<Step> membersAndServers(
      StepList steps, List<Step> empty, LeavingMembers members, LeavingServers servers) {
    if (members.canWait()) {
      List<Step> told =
          servers.network(steps, servers.apiServers(steps, empty).map(List::of).orElse(empty));
      List<Step> left = new ArrayList<>(members.add(steps, told));
      left.addAll(told);
      return left;
    }
    // A dead member makes every other one indispensable: it doesn't wait for pods to be deleted.
    List<Step> left = new ArrayList<>(members.add(steps, leavers.offline() ? List.of() : empty));
    left.addAll(empty);
    return servers.network(steps, servers.apiServers(steps, left).map(List::of).orElse(left));
  }

  private SortedSet<String> opens(List<Step> steps) {
    SortedSet<String> opens = new TreeSet<>();
    if (!steps.isEmpty()) {
      opens.add(state.api().coordinator());
      for (Step step : steps) {
        if (!(step.action() instanceof RemovalAction action && action.fromAfar())) {
          opens.add(step.host());
          opens.addAll(step.action().others());
        }
      }
    }
    return spec.withJumps(opens);
  }

  /// Where the cluster's endpoint is an address that this host has now, and nobody else is seen
  /// that could take it.
  private Optional<Refusal> addressLost(RemovedHost leaver) {
    return Endpoint.balancer(state)
        .map(HostPort::host)
        .filter(address ->
            leaver.isControlPlane()
                && state
                    .facts(leaver.host())
                    .filter(facts -> facts.addresses().contains(address))
                    .isPresent())
        .map(address ->
            new Refusal(
                Code.VIRTUAL_ADDRESS,
                leaver.host()
                    + " holds the API's virtual IP "
                    + address
                    + ", and no other control plane was found to run keepalived or kube-vip for it",
                Next.words(
                        "move "
                            + address
                            + " to another control plane ("
                            + state.api().servers().stream()
                                .map(ApiServer::node)
                                .filter(node -> !node.equals(leaver.nodeName()))
                                .sorted()
                                .collect(Collectors.joining(", "))
                            + "), or set up keepalived there")
                    .thenApply()));
  }
}
