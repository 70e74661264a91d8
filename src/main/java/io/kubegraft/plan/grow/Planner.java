package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.ApiFronts;
import io.kubegraft.plan.controlplane.ApiSoundness;
import io.kubegraft.plan.controlplane.BalancerHook;
import io.kubegraft.plan.controlplane.ComponentDifferences;
import io.kubegraft.plan.controlplane.OtherPods;
import io.kubegraft.plan.controlplane.Repairs;
import io.kubegraft.plan.etcd.EtcdCommands;
import io.kubegraft.plan.etcd.EtcdLane;
import io.kubegraft.plan.etcd.EtcdPath;
import io.kubegraft.plan.etcd.EtcdSoundness;
import io.kubegraft.plan.etcd.FalseMembers;
import io.kubegraft.plan.node.BalancerNames;
import io.kubegraft.plan.node.BrokenDaemonSets;
import io.kubegraft.plan.node.ComparisonNote;
import io.kubegraft.plan.node.CopyWays;
import io.kubegraft.plan.node.HostNotes;
import io.kubegraft.plan.node.NodeSteps;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.NetworkStore;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.OtherSettings;
import io.kubegraft.plan.role.OwnAddress;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// From what is wanted and what is, to what shall happen. Pure: no I/O, no clock, and the order of
/// the inventory plays no part.
///
/// {@link ApiSoundness} and {@link EtcdSoundness} say whether the cluster may be changed at all,
/// {@link Admission} which of the newcomers are fit, {@link ClusterAdmission} which of these it can
/// take, {@link EtcdPath} whether etcd keeps its quorum on the way, and {@link Order} what happens
/// when.
public final class Planner {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final Models models;
  private final Scope scope;

  private final Repairs repairs;

  private Planner(
      ClusterSpec spec, ClusterState state, Models models, Scope scope, HostReferences found) {
    this.repairs = new Repairs(spec, state, scope, found);
    this.spec = spec;
    this.state = state;
    this.models = models;
    this.scope = scope;
  }

  /// @param state with the facts of the hosts that {@link HostsToRead} named in it
  /// @param models of the hosts that it named
  /// @param found on hosts in service whose files were looked at
  public static Plan plan(
      ClusterSpec spec, ClusterState state, Models models, Scope scope, HostReferences found) {
    ClusterSpec told = OwnAddress.told(spec, state);
    return new Planner(told, state, models, EtcdSoundness.within(told, state, scope), found).plan();
  }

  /// The same where no files were looked at.
  public static Plan plan(ClusterSpec spec, ClusterState state, Models models, Scope scope) {
    return plan(spec, state, models, scope, HostReferences.NONE);
  }

  private Plan plan() {
    List<Note> notes = Notes.of(spec, state, models, scope);
    notes.addAll(repairs.notes());
    List<Refusal> refusals = refusals();
    if (!refusals.isEmpty()) {
      return new Plan(List.of(), refusals, List.of(), notes, new TreeSet<>());
    }
    List<Graft> grafts = new ArrayList<>();
    List<LeftOut> leftOut = new ArrayList<>();
    ClusterAdmission cluster = new ClusterAdmission(spec, state, models.prerequisites(), scope);
    for (Admission.Answer ofHost : new Admission(spec, state, models, scope).answers()) {
      switch (cluster.answer(ofHost)) {
        case Admission.Answer.Fit(Graft graft) -> grafts.add(graft);
        case Admission.Answer.Out(LeftOut out) -> leftOut.add(out);
      }
    }
    grafts.stream()
        .flatMap(graft -> graft.node().stream())
        .flatMap(node -> node.controlPlane().stream())
        .distinct()
        .flatMap(running -> ComponentDifferences.note(running, state.settings()).stream())
        .forEach(notes::add);
    notes.addAll(cluster.notes());
    notes.addAll(OtherSettings.notes(grafts));
    notes.addAll(HostNotes.of(grafts, state));
    notes.addAll(CopyWays.notes(grafts, state));
    Notes.hostsFiles(grafts, state).ifPresent(notes::add);
    quorum(grafts, leftOut).or(() -> begun(grafts, leftOut)).ifPresent(refusals::add);
    if (!refusals.isEmpty()) {
      return new Plan(List.of(), refusals, leftOut, notes, new TreeSet<>());
    }
    for (Graft graft : grafts) {
      graft
          .node()
          .ifPresent(node ->
              notes.addAll(
                  Newcomers.isPromoted(graft.host(), state)
                      ? Promotion.notes(graft.host())
                      : NodeSteps.of(graft, node, spec, state).notes()));
    }
    ApiFronts fronts = ApiFronts.of(spec, state, models);
    if (grafts.stream().anyMatch(Graft::becomesControlPlane)) {
      Optional<Refusal> unsafe =
          fronts.againstJoining(grafts.stream().filter(Graft::becomesControlPlane).toList());
      if (unsafe.isPresent()) {
        return new Plan(List.of(), unsafe.stream().toList(), leftOut, notes, new TreeSet<>());
      }
      notes.addAll(fronts.notesOnJoining());
    }
    boolean local =
        models.nodes().values().stream()
            .anyMatch(model -> !BalancerNames.own(model, state).isEmpty());
    if (!fronts.haveEndpoint() && !local) {
      new BalancerHook(spec, state)
          .byHand(
              true,
              grafts.stream()
                  .filter(Graft::becomesControlPlane)
                  .map(graft -> graft.host().nodeName())
                  .sorted()
                  .toList())
          .ifPresent(notes::add);
    }
    OtherPods.note(grafts, state, fronts.parts()).ifPresent(notes::add);
    Order.Ordered ordered = new Order(spec, state, models, scope, repairs, grafts).order();
    leftOut.addAll(ordered.leftOut());
    ComparisonNote.of(grafts, models.comparisons(), ordered.steps()).ifPresent(notes::add);
    return new Plan(ordered.steps(), List.of(), leftOut, notes, opens(ordered.steps()));
  }

  private List<Refusal> refusals() {
    var members = Newcomers.etcdMembers(spec, state, scope);
    var controlPlanes = Newcomers.controlPlanes(spec, state, scope);
    boolean growsEtcd = !members.isEmpty();
    boolean grows = growsEtcd || !controlPlanes.isEmpty();
    ApiSoundness api = new ApiSoundness(spec, state, controlPlanes);
    EtcdSoundness etcd = new EtcdSoundness(spec, state, members);
    List<Refusal> refusals = new ArrayList<>();
    api.always().ifPresent(refusals::add);
    (grows ? etcd.always() : etcd.serving()).ifPresent(refusals::add);
    refusals.addAll(Contradictions.find(spec, state));
    BrokenDaemonSets.unknown(state, scope).ifPresent(refusals::add);
    clock().ifPresent(refusals::add);
    ClusterAdmission.refusedWrites(models.prerequisites()).ifPresent(refusals::add);
    if (grows) {
      refusals.addAll(api.beforeGrowing());
      api.controlPlaneLeft().ifPresent(refusals::add);
      FalseMembers.refusal(models.prerequisites().falseMembers()).ifPresent(refusals::add);
    }
    if (growsEtcd) {
      refusals.addAll(etcd.beforeMembership());
      NetworkStore.refusal(spec, state, scope::covers).ifPresent(refusals::add);
    }
    return refusals;
  }

  private Optional<Refusal> clock() {
    String coordinator = state.api().coordinator();
    return !HostsToRead.first(spec, state, scope).isEmpty()
            && state.host(coordinator).orElse(HostState.notLookedAt())
                instanceof HostState.Unreachable(Problem problem)
        ? Optional.of(
            new Refusal(
                Code.CLOCK_UNKNOWN,
                "the clocks of new hosts can't be compared with the clock of %s: %s"
                    .formatted(coordinator, problem.what()),
                Next.kubegraft("check " + coordinator)))
        : Optional.empty();
  }

  /// etcd must keep its quorum at every step, and end with a number of voters that is worth its
  /// cost.
  private Optional<Refusal> quorum(List<Graft> grafts, List<LeftOut> leftOut) {
    EtcdPath path = EtcdLane.path(grafts, state);
    String without = leftOut(leftOut, Newcomers.etcdMembers(spec, state, scope));
    if (path.refusal().isPresent()) {
      return path.refusal()
          .map(why ->
              new Refusal(
                  Code.ETCD_QUORUM,
                  why + without,
                  new EtcdCommands(state).ctl("endpoint health --cluster")));
    }
    boolean grows = grafts.stream().anyMatch(Graft::becomesMember);
    int voters = path.end().voters();
    if (!grows || voters % 2 == 1 || scope.accepted().evenVoters()) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.ETCD_EVEN,
            path.end().noSaferInWords() + without,
            (without.isEmpty()
                    ? Next.edit(
                        "the inventory",
                        "add or remove one host in the group " + EtcdHosts.group(state))
                    : Next.all(leftOut.stream().map(LeftOut::next)))
                .then(Next.kubegraft("plan --accept-even").as("if that is what you want"))));
  }

  /// Begun grafts that are not well are made well by this plan, unless they are left out. Then
  /// whatever waits for all of etcd and for every API server would wait in vain.
  private Optional<Refusal> begun(List<Graft> grafts, List<LeftOut> leftOut) {
    List<HostSpec> members = grafts.stream().filter(Graft::becomesMember).map(Graft::host).toList();
    List<HostSpec> controlPlanes =
        grafts.stream().filter(Graft::becomesControlPlane).map(Graft::host).toList();
    if (members.isEmpty() && controlPlanes.isEmpty()) {
      return Optional.empty();
    }
    String noMembers = leftOut(leftOut, Newcomers.etcdMembers(spec, state, scope));
    String noControlPlanes = leftOut(leftOut, Newcomers.controlPlanes(spec, state, scope));
    return Stream.concat(
            new EtcdSoundness(spec, state, members)
                .always().stream().map(it -> with(it, noMembers)),
            new ApiSoundness(spec, state, controlPlanes)
                .beforeGrowing().stream().map(it -> with(it, noControlPlanes)))
        .findFirst();
  }

  private static Refusal with(Refusal refusal, String more) {
    return new Refusal(refusal.code(), refusal.what() + more, refusal.next());
  }

  /// Who of these is left out, as the end of a sentence.
  private static String leftOut(List<LeftOut> leftOut, List<HostSpec> of) {
    String missing =
        leftOut.stream()
            .filter(out -> of.stream().anyMatch(host -> host.name().equals(out.host())))
            .map(out -> Problem.on(out.host(), out.what()))
            .collect(Collectors.joining("; "));
    return missing.isEmpty() ? "" : ". Skipped: " + missing;
  }

  private SortedSet<String> opens(List<Step> steps) {
    SortedSet<String> opens = new TreeSet<>();
    if (!steps.isEmpty()) {
      opens.add(state.api().coordinator());
      models.comparisons().values().forEach(comparison -> opens.addAll(comparison.asked()));
      for (Step step : steps) {
        opens.add(step.host());
        opens.addAll(step.action().others());
      }
    }
    return spec.withJumps(opens);
  }
}
