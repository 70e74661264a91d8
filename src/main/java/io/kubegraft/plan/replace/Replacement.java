package io.kubegraft.plan.replace;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.EtcdEndpoints;
import io.kubegraft.plan.etcd.KubesprayNames;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// One host takes the place of another: a plan that adds and a plan that removes, as one.
///
/// While the old host is well the new one is added first: the cluster never has less than it had.
/// Once it is ill it goes first: a sick member makes every other one indispensable, and nobody is
/// added to an etcd that is not well. The same host under its old name can only be removed first;
/// whatever the cluster has of it that is well, or was begun, a run that was cut off has added
/// since.
///
/// Neither begins unless both can be done whole.
public final class Replacement {
  private static final Comparator<Node> BY_AGE = Comparator.comparing(Node::created);

  private final ClusterSpec spec;
  private final RemovalRequest old;
  private final String newcomer;

  /// @param old the one that leaves, as it is named
  /// @param newcomer inventory name of the one that takes its place; may be the same
  public Replacement(ClusterSpec spec, RemovalRequest old, String newcomer) {
    this.spec = spec;
    this.old = old;
    this.newcomer = newcomer;
  }

  public boolean removesFirst(ClusterState state) {
    return old.known(spec, state).stream()
        .anyMatch(leaver ->
            comesBack()
                || leaver.node().filter(node -> !node.ready().isHealthy()).isPresent()
                || leaver.node().filter(node -> isServerDown(node, state)).isPresent()
                || leaver.member().filter(member -> !member.health().isHealthy()).isPresent());
  }

  /// It is broken, or a run that was cut off has stopped it: its node stays Ready for a while.
  private static boolean isServerDown(Node node, ClusterState state) {
    return state.api().servers().stream()
        .filter(server -> server.node().equals(node.name()))
        .anyMatch(server -> !server.ready().isHealthy() && !EtcdEndpoints.isBlind(server, state));
  }

  /// The inventory for removing the old host: one that comes back is no line to be deleted.
  public ClusterSpec removing() {
    return spec.only(host -> !host.name().equals(newcomer) || !comesBack());
  }

  /// Whether a host that comes back under its old name has left already: a run that was cut off may
  /// have removed it. What the cluster has of it is the new one's.
  public boolean isRemoved(ClusterState state) {
    return comesBack() && old.known(spec, state).stream().allMatch(this::isNew);
  }

  private boolean isNew(RemovalRequest.RemovedHost host) {
    boolean joining = host.member().filter(EtcdMember::learner).isPresent();
    if (!joining && host.member().filter(member -> !member.health().isHealthy()).isPresent()) {
      return false;
    }
    return host.node()
        .map(node -> Grafting.isUnfinished(node) || (old.offline() && node.ready().isHealthy()))
        // Of a host that leaves, the node goes last.
        .orElse(joining || old.offline() || host.member().isEmpty() || host.roles().size() > 1);
  }

  private boolean comesBack() {
    return old.names().contains(newcomer);
  }

  /// Why a host that is in service already takes nobody's place: all that would come of it is that
  /// the old one is removed. One that a run which was cut off has added is in service, too: then
  /// the old one has begun to leave, or nobody joined the cluster later.
  public Optional<Refusal> inService(ClusterState state) {
    Optional<HostSpec> host = spec.host(newcomer).filter(it -> !roles(it, state).isEmpty());
    List<RemovalRequest.RemovedHost> leaving =
        old.known(spec, state).stream()
            .filter(leaver -> leaver.node().isPresent() || leaver.member().isPresent())
            .toList();
    if (comesBack()
        || leaving.isEmpty()
        || host.filter(it -> roles(it, state).equals(it.roles())).isEmpty()
        || leaving.stream().allMatch(leaver -> isFollowed(leaver, host.get(), state))) {
      return Optional.empty();
    }
    String gone = leaving.getFirst().host();
    return Optional.of(
        new Refusal(
            Code.REMOVAL,
            "%s is already in the cluster, as %s: it can't replace %s"
                .formatted(newcomer, inWords(host.get(), state), gone),
            Next.kubegraft("remove " + gone + (old.offline() ? " --offline" : ""))
                .as("only removes " + gone)
                .then(
                    Next.kubegraft("replace " + gone + " NEW" + (old.offline() ? " --offline" : ""))
                        .as("NEW: a host that is not in the cluster yet"))));
  }

  private boolean isFollowed(RemovalRequest.RemovedHost leaver, HostSpec host, ClusterState state) {
    boolean asMuch =
        (!leaver.isControlPlane() || isControlPlane(host, state))
            && (leaver.member().isEmpty() || EtcdHosts.hasVoter(host, state));
    boolean leaves = leaver.node().map(Node::unschedulable).orElse(false);
    // A dead one goes before anybody is added.
    return asMuch && !old.offline() && (leaves || cameLast(host, state));
  }

  private static boolean isControlPlane(HostSpec host, ClusterState state) {
    return state.node(host.nodeName()).filter(Node::controlPlane).isPresent();
  }

  /// Nobody knows when a member came, but as long as both are members their number is even.
  private static boolean cameLast(HostSpec host, ClusterState state) {
    return state
        .node(host.nodeName())
        .map(node -> state.nodes().stream().noneMatch(other -> BY_AGE.compare(other, node) > 0))
        .orElse(state.etcd().voters().size() % 2 == 0);
  }

  private static String inWords(HostSpec host, ClusterState state) {
    List<String> words = new ArrayList<>();
    if (state.node(host.nodeName()).isPresent()) {
      words.add(isControlPlane(host, state) ? "a control plane" : "a worker");
    }
    if (EtcdHosts.hasVoter(host, state)) {
      words.add("an etcd member");
    }
    return String.join(" and ", words);
  }

  /// The one that leaves first. It goes by a name that the cluster has, as it may not be in {@link
  /// #removing}, and etcd may have an even number of voters until the new one is a member.
  public RemovalRequest leaving(ClusterState state) {
    List<String> names =
        comesBack()
            ? old.known(spec, state).stream()
                .map(leaver ->
                    leaver
                        .node()
                        .map(Node::name)
                        .or(() -> leaver.member().map(EtcdMember::name))
                        .orElse(leaver.host()))
                .toList()
            : old.names();
    boolean member = spec.host(newcomer).filter(host -> host.is(EtcdHosts.role(state))).isPresent();
    return new RemovalRequest(
        names,
        old.part(),
        old.eviction(),
        old.accepted().with(true, member || old.accepted().evenVoters()),
        old.offline(),
        Optional.of(newcomer));
  }

  /// The one that leaves last. Where a member came for it, etcd has as many voters as before.
  ///
  /// @param growth the plan for the new host
  RemovalRequest leavingLast(Plan growth) {
    boolean member =
        growth.steps().stream()
            .anyMatch(step ->
                step.action() instanceof EtcdAction.Promote
                    || step.action()
                        .effect(Effect.JoinsControlPlane.class)
                        .filter(Effect.JoinsControlPlane::addsMember)
                        .isPresent());
    return new RemovalRequest(
        old.names(),
        old.part(),
        old.eviction(),
        old.accepted().with(old.accepted().pending(), member || old.accepted().evenVoters()),
        old.offline());
  }

  /// What the new host may be added with: etcd may have an even number of voters as long as the old
  /// one is a member.
  public Scope.Accepted accepting(Scope.Accepted accepted, ClusterState state) {
    boolean member =
        old.known(spec, state).stream().anyMatch(leaver -> leaver.member().isPresent());
    return new Scope.Accepted(
        member || accepted.evenVoters(),
        accepted.servingCertificates(),
        accepted.daemonSets(),
        accepted.skipTrial());
  }

  /// Why not both in one run: a run can't remove the control plane through which it goes, and where
  /// no other one answers yet that is the old one.
  ///
  /// @param growth the plan for the new host
  public Optional<Refusal> inTwoRuns(Plan growth, ClusterState state) {
    boolean through =
        old.known(spec, state).stream()
            .filter(leaver -> leaver.node().isPresent())
            .anyMatch(leaver -> leaver.host().equals(state.api().coordinator()));
    if (!through || growth.steps().isEmpty()) {
      return Optional.empty();
    }
    int voters = state.etcd().voters().size();
    boolean even =
        voters % 2 == 1
            && spec.host(newcomer).filter(host -> host.is(EtcdHosts.role(state))).isPresent()
            && state.etcd().voters().stream()
                .noneMatch(member ->
                    EtcdHosts.hostOf(member, spec, state)
                        .filter(host -> host.name().equals(newcomer))
                        .isPresent());
    return Optional.of(
        new Refusal(
            Code.REMOVAL,
            "only the API server of "
                + state.api().coordinator()
                + " responds, and it can't be removed through itself. "
                + newcomer
                + " must be in service first",
            Next.only(newcomer, even ? "--accept-even" : "")
                .as("adds it")
                .then(Next.apply().as("then does the rest"))));
  }

  /// The inventory without what other hosts are to become: that is no part of this. One that has
  /// left etcd already is still the node that it is.
  ///
  /// @param state in which the new host is to be added
  public ClusterSpec adding(ClusterState state) {
    return new ClusterSpec(
        spec.hosts().stream()
            .map(host -> host.name().equals(newcomer) ? host : host.with(roles(host, state)))
            .filter(host ->
                !host.roles().isEmpty()
                    || spec.host(host.name()).filter(it -> it.roles().isEmpty()).isPresent())
            .toList(),
        spec.bastion(),
        spec.routeReflectors(),
        spec.wishes());
  }

  /// Those that the inventory gives it and the cluster has.
  private static Set<Role> roles(HostSpec host, ClusterState state) {
    boolean node = Newcomers.isLiveNode(host, state);
    return host.roles().stream()
        .map(role ->
            role == Role.CONTROL_PLANE && Newcomers.isPromoted(host, state) ? Role.WORKER : role)
        .filter(role ->
            (role == Role.ETCD && EtcdHosts.isExternal(state))
                ? !Newcomers.isNewMember(host, state)
                : node)
        .collect(Collectors.toSet());
  }

  /// The whole plan where the new host comes first.
  ///
  /// @param growth the plan for the new host, in `now`
  public Plan addingFirst(
      Plan growth, ClusterState now, Occupancy occupancy, HostReferences references) {
    ClusterState added = PredictedState.after(growth, spec, now);
    Plan first =
        ReplacingGrowth.withSnapshotElsewhere(
            ReplacingGrowth.withoutNameNotes(growth, adding(now), now),
            BeforeAndAfter.of(spec, now, references, old.known(spec, now)));
    Plan removal =
        Removal.plan(
            spec,
            added,
            occupancy,
            ReplacingGrowth.references(growth, added, references),
            leavingLast(growth));
    return telling(growth, JoinedPlans.of(first, removal, now));
  }

  /// The whole plan where the old host goes first.
  ///
  /// @param growth the plan for the new host, in `removed`
  public Plan removingFirst(Plan removal, Plan growth, ClusterState now, ClusterState removed) {
    Plan whole =
        JoinedPlans.of(
            removal, ReplacingGrowth.withoutNameNotes(growth, adding(removed), removed), now);
    List<RemovalRequest.RemovedHost> gone = old.known(spec, now);
    boolean members =
        !JoinedPlans.clientUrls(growth).isEmpty()
            || gone.stream().anyMatch(it -> it.member().isPresent());
    return KubesprayNames.note(
            spec,
            PredictedState.after(growth, spec, removed),
            gone.stream().map(it -> it.host()).filter(host -> !host.equals(newcomer)).toList())
        .filter(_ -> members && !whole.steps().isEmpty())
        .map(whole::with)
        .orElse(whole);
  }

  /// The plan, with a word about a new host that gets nothing to do: an earlier run has added it,
  /// or it was there all the time.
  Plan telling(Plan growth, Plan whole) {
    return growth.nothingToDo() && !whole.steps().isEmpty()
        ? whole.with(
            new Note(
                "%s is in service already: only %s is removed"
                    .formatted(newcomer, String.join(", ", old.names()))))
        : whole;
  }
}
