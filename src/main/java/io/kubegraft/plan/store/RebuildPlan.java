package io.kubegraft.plan.store;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.etcd.StoreHashes;
import io.kubegraft.cluster.etcd.StoreReport;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.etcd.EtcdCommands;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.etcd.SickMembers;
import io.kubegraft.plan.etcd.Snapshots;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.StoreAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `replace HOST HOST` for a member whose data are lost, damaged or different: it leaves etcd, and
/// joins again as a learner. Under its old ID it must not start empty, for it has promised votes.
///
/// A mark on its host has that ID. So a later run knows how far it is, by who is on etcd's list.
public record RebuildPlan(ClusterSpec spec, HostSpec host, Found found) {
  /// @param data on the host, which may have no member at the moment
  public record Found(ClusterState state, StoreReport store, MemberData data) {}

  private Optional<EtcdMember> member() {
    return EtcdHosts.memberAt(host, found.state());
  }

  private Optional<String> broken() {
    return member().flatMap(member -> found.store().broken(member, found.state().etcd()));
  }

  /// Else the host is replaced as a whole.
  public boolean applies() {
    return found.data().rebuilt().isPresent()
        || member().filter(EtcdHosts::isStartedVoter).isPresent();
  }

  public Plan plan() {
    ClusterState state = found.state();
    MemberData data = found.data();
    if (data.unmounted().isPresent()) {
      return Plan.refused(SickMembers.unmounted(host.name(), data).orElseThrow());
    }
    if (data.rebuilt().isEmpty() && broken().isEmpty()) {
      return whole(member().orElseThrow());
    }
    // A voter with another ID is the new one, unless it is broken, too.
    Optional<EtcdMember> old =
        member()
            .filter(member ->
                data.rebuilt().map(member.id()::equals).orElse(true)
                    || (EtcdHosts.isStartedVoter(member)
                        && (data.damage().isPresent()
                            || found
                                .store()
                                .hashes()
                                .filter(it -> it.isOdd(member.id(), state.etcd().voters().size()))
                                .isPresent())));
    Optional<Refusal> refusal = refusal();
    if (refusal.isPresent()) {
      return Plan.refused(refusal.get());
    }
    StepList steps = new StepList();
    StepList.Section section = steps.in(Phase.ETCD);
    EtcdState others = state.etcd().without(member().map(it -> Set.of(it.id())).orElse(Set.of()));
    EtcdShape without = EtcdShape.of(others);
    String peerUrl = data.peerUrl();
    List<Step> last = List.of();
    if (old.isPresent()) {
      last =
          Snapshots.add(
                  section,
                  spec,
                  new ClusterState(
                      state.api(),
                      state.settings(),
                      others,
                      state.nodes(),
                      state.daemonSets(),
                      state.hosts()),
                  "a snapshot before the members change",
                  last)
              .stream()
              .toList();
      last =
          add(
              section,
              new StoreAction.SetAside(old.get().id(), data.name()),
              new Disruption.Stops("etcd", host.name()),
              broken().orElseThrow(),
              last);
      last =
          add(
              section,
              new RemovalAction.RemoveMember(old.get().name(), old.get().id(), peerUrl, true, true),
              new Disruption.ChangesMembership(
                  "remove " + data.name(), EtcdShape.of(state.etcd()), without),
              "a member without its data must not vote under its old ID",
              last);
    }
    boolean added = old.isEmpty() && member().isPresent();
    if (!added || member().orElseThrow().learner()) {
      last =
          add(
              section,
              data.inPod()
                  ? new StoreAction.PodLearner(data.name(), peerUrl)
                  : new EtcdAction.AddLearner(
                      data.name(), peerUrl, data.clientUrl(), List.of(), List.of()),
              added
                  ? Disruption.none()
                  : new Disruption.ChangesMembership(
                      "add " + data.name() + " as a learner", without, without.withLearner()),
              "it gets all data from the leader",
              last);
      last =
          add(
              section,
              new EtcdAction.Promote(data.name(), peerUrl),
              new Disruption.ChangesMembership(
                  "promote " + data.name(),
                  without.withLearner(),
                  without.withLearner().promoted()),
              "only voters add to etcd's failure tolerance",
              last);
    }
    if (data.inPod() && host.is(Role.CONTROL_PLANE)) {
      last =
          add(
              section,
              new BackupAction.Serve(true),
              new Restarts(List.of(Restarts.KUBELET, Restarts.API_SERVER), host.name()),
              "its API server uses only this member",
              last);
    }
    add(
        section,
        new StoreAction.Rebuilt(Optional.of(host.nodeName()).filter(_ -> data.inPod())),
        Disruption.none(),
        "its old data stays on the host until you delete it",
        last);
    List<Note> notes =
        !data.inPod() && old.filter(EtcdMember::answers).isPresent()
            ? List.of(
                new Note(
                    "API servers may keep this member's data in their caches until they restart",
                    List.of(),
                    Next.kubegraft(
                            "reboot "
                                + Newcomers.liveControlPlanes(spec, state).stream()
                                    .map(HostSpec::name)
                                    .collect(Collectors.joining(" ")))
                        .as("afterwards")))
            : List.of();
    return new Plan(
        steps.all(),
        List.of(),
        List.of(),
        notes,
        spec.withJumps(
            Stream.concat(steps.hosts().stream(), Stream.of(state.api().coordinator())).toList()));
  }

  private List<Step> add(
      StepList.Section section, Action action, Disruption disrupts, String why, List<Step> after) {
    return List.of(section.add(host.name(), action, disrupts, why, after));
  }

  /// Nothing shows that its data are of no use.
  private Plan whole(EtcdMember member) {
    if (member.health().isHealthy()
        && found.store().hashes().filter(it -> it.differ() || it.byMember().isEmpty()).isEmpty()) {
      return new Plan(
          List.of(),
          List.of(),
          List.of(),
          List.of(
              new Note(
                  "the etcd member on "
                      + host.name()
                      + " is healthy and has the right data, so it is not rebuilt")),
          new TreeSet<>());
    }
    return Plan.refused(
        member.answers()
            ? new Refusal(
                Code.ETCD_REBUILD,
                "%s is %s, and no majority of members shows that its data is wrong"
                    .formatted(member.name(), member.health().inWords()),
                SickMembers.DEEP)
            : new Refusal(
                Code.ETCD_REBUILD,
                member.name()
                    + " does not respond, but it has its data, and its log shows no corruption",
                new EtcdCommands(found.state())
                    .start(host.name())
                    .then(
                        Next.words(
                            "if that shows corruption, stop it and rename the `member` directory of its data;"
                                + " then run this again"))));
  }

  private Optional<Refusal> refusal() {
    String id = member().map(EtcdMember::id).orElse("");
    Map<String, String> hashes =
        new TreeMap<>(found.store().hashes().map(StoreHashes::byMember).orElse(Map.of()));
    hashes.remove(id);
    return found
        .data()
        .foreign()
        .map(how -> "it " + how)
        .or(() ->
            Optional.of("it has several peer URLs")
                .filter(_ -> found.data().peerUrl().contains(",")))
        .or(() -> QuorumRule.mayRebuild(found.state().etcd(), id))
        .or(() ->
            Optional.of("the other members differ among themselves")
                .filter(_ -> new StoreHashes(0, hashes).differ()))
        .map(why ->
            new Refusal(
                Code.ETCD_REBUILD,
                "the etcd member on " + host.name() + " is not rebuilt: " + why,
                SickMembers.DEEP));
  }
}
