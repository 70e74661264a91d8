package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdModel;
import io.kubegraft.cluster.node.NodeModel.ModelFile;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.PlannedFile;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// etcd grows: once every member-to-be was found fit, a snapshot; then one member after the other,
/// each first as a learner, the next only when it votes; then the lists on disk.
///
/// What changes no membership (programs, configuration, certificates) is there before, for all of
/// them side by side.
public final class EtcdLane {
  /// Programs are larger.
  private static final long TEXT_LIMIT = 256 * 1024;

  private final ClusterSpec spec;
  private final ClusterState state;
  private final Models models;
  private final Scope scope;
  private final List<Graft> grafts;
  private final EtcdPath path;

  public EtcdLane(
      ClusterSpec spec, ClusterState state, Models models, Scope scope, List<Graft> all) {
    this.spec = spec;
    this.state = state;
    this.models = models;
    this.scope = scope;
    this.grafts = inOrder(all);
    this.path = path(all, state);
  }

  /// What was begun first, for etcd bears one learner at a time; then by name.
  private static List<Graft> inOrder(List<Graft> all) {
    return all.stream()
        .filter(graft -> graft.member().isPresent())
        .sorted(Comparator.comparing((Graft graft) -> !isBegun(graft)).thenComparing(Graft::name))
        .toList();
  }

  private static boolean isBegun(Graft graft) {
    return graft.member().filter(member -> member.standing() != Graft.Standing.ABSENT).isPresent();
  }

  /// The same for those whose members kubeadm runs: each is taken back before it begins anew.
  private static Stream<EtcdPath.Joining> stacked(List<Graft> all) {
    return all.stream()
        .filter(Graft::stacked)
        .map(graft -> new EtcdPath.Joining(graft.name(), Graft.Standing.ABSENT));
  }

  public static EtcdPath path(List<Graft> all, ClusterState seen) {
    ClusterState state = StackedLane.withoutBegun(all, seen);
    long up =
        state.etcd().voters().stream()
            .filter(member -> EtcdHosts.isStartedVoter(member) && member.health().isHealthy())
            .count();
    return EtcdPath.of(
        EtcdShape.of(state.etcd()),
        Math.toIntExact(up),
        Stream.concat(
                inOrder(all).stream()
                    .flatMap(graft -> graft.member().stream())
                    .map(member -> new EtcdPath.Joining(member.name(), member.standing())),
                stacked(all))
            .toList());
  }

  /// Where clients will reach all that will vote, sorted.
  public List<String> clientUrls() {
    TreeSet<String> urls = new TreeSet<>(EtcdHosts.clientUrls(state));
    grafts.stream()
        .flatMap(graft -> graft.member().stream())
        .map(Graft.AsMember::clientUrl)
        .forEach(urls::add);
    return List.copyOf(urls);
  }

  /// @param prepared by host
  /// @param certificates by host, where there are any to make
  /// @param clients hosts whose API servers will be told of all members
  /// @return the steps after which all vote, and their lists on disk say so; empty if none is new
  public List<Step> add(
      StepList steps,
      Map<String, Step> prepared,
      Map<String, Step> certificates,
      List<String> clients) {
    if (grafts.isEmpty()) {
      return peerLists(steps, Optional.empty());
    }
    // The first waits for what all of them need: were two to vote and the third's files not there,
    // etcd would be left with two voters.
    Set<String> voting = votersInScope();
    List<Step> before = new ArrayList<>();
    for (Graft graft : grafts) {
      Step prepare = StepList.of(prepared, graft.name());
      Step copied = copy(steps, graft, graft.member().orElseThrow(), prepare);
      before.add(isBegun(graft) ? copied : preflight(steps, graft, voting, clients, copied));
      Optional.ofNullable(certificates.get(graft.name())).ifPresent(before::add);
    }
    Step last = Snapshots.beforeAdding(steps.in(Phase.ETCD), spec, state, before).orElseThrow();
    before = List.of(last);
    for (Graft graft : grafts) {
      last = member(steps, graft, adding(graft, voting, clients), before);
      before = List.of(last);
      voting.add(graft.name());
    }
    List<Step> lists = peerLists(steps, Optional.of(last));
    return lists.isEmpty() ? List.of(last) : lists;
  }

  private Step copy(StepList steps, Graft graft, Graft.AsMember member, Step prepare) {
    return steps
        .in(Phase.PREPARE)
        .add(
            graft.name(),
            new EtcdAction.CopyEtcd(
                member.donor().name(),
                HostIdentities.ofDonor(member.donor(), state),
                new EtcdAddress(graft.host(), graft.facts(), member.donor(), state)
                    .identity(
                        Optional.ofNullable(
                            member.model().environment().get("ETCD_LISTEN_PEER_URLS"))),
                member.name(),
                member.peerUrl(),
                member.clientUrl(),
                files(member.model())),
            "same version and configuration as the other members; nothing is started yet",
            List.of(prepare));
  }

  /// etcd's texts are its unit, its environment and scripts; its programs go as they are.
  private static List<PlannedFile> files(EtcdModel model) {
    return model.files().stream()
        .filter(file -> file.kind() != ModelFile.Kind.FOLDER)
        .map(file ->
            new PlannedFile(
                file.path(),
                model.host(),
                file.size() <= TEXT_LIMIT ? "name and addresses of the member rewritten" : "",
                file.size()))
        .toList();
  }

  private Step preflight(
      StepList steps, Graft graft, Set<String> voting, List<String> clients, Step copied) {
    Set<String> peers = new TreeSet<>(voting);
    grafts.stream().map(Graft::name).filter(name -> !name.equals(graft.name())).forEach(peers::add);
    return steps
        .in(Phase.ETCD)
        .add(
            graft.name(),
            new EtcdAction.Preflight(adding(graft, peers, clients)),
            "finds problems before any member is added",
            List.of(copied));
  }

  /// Those that are opened anyway, as their lists of members are brought up to date.
  private Set<String> votersInScope() {
    return EtcdHosts.ofVoters(spec, state).stream()
        .map(HostSpec::name)
        .filter(scope::covers)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// @param voting the hosts of those that vote when its turn comes
  private static EtcdAction.AddLearner adding(
      Graft graft, Set<String> voting, List<String> clients) {
    Graft.AsMember member = graft.member().orElseThrow();
    return new EtcdAction.AddLearner(
        member.name(),
        member.peerUrl(),
        member.clientUrl(),
        List.copyOf(voting),
        clients.stream()
            .filter(host -> !voting.contains(host) && !host.equals(graft.name()))
            .toList());
  }

  private Step member(StepList steps, Graft graft, EtcdAction.AddLearner action, List<Step> after) {
    Graft.AsMember member = graft.member().orElseThrow();
    Step learner =
        steps
            .in(Phase.ETCD)
            .add(
                graft.name(),
                action,
                disruption("add " + member.name() + " as a learner", path.adding(member.name())),
                switch (member.standing()) {
                  case ABSENT -> "a learner does not vote: if it fails, quorum is unchanged";
                  case LEARNER -> "an earlier run added it as a learner; this run resumes";
                  case UNSTARTED_VOTER -> "it was added earlier as a voter, but never started";
                },
                after);
    Optional<EtcdPath.Change> vote = path.promoting(member.name());
    return steps
        .in(Phase.ETCD)
        .add(
            graft.name(),
            new EtcdAction.Promote(member.name(), member.peerUrl()),
            disruption("promote " + member.name() + " to a voter", vote),
            whyPromote(vote),
            List.of(learner));
  }

  private static Disruption disruption(String what, Optional<EtcdPath.Change> change) {
    return change
        .<Disruption>map(it -> new Disruption.ChangesMembership(what, it.before(), it.after()))
        .orElse(Disruption.none());
  }

  private String whyPromote(Optional<EtcdPath.Change> change) {
    if (change.filter(it -> it.after().voters() == 2).isEmpty()) {
      return "only voters add to etcd's failure tolerance";
    }
    return "with two voters neither may fail; this lasts "
        + (path.end().voters() > 2
            ? "a few seconds, until the next member is promoted"
            : "until a third member is added");
  }

  /// @param voting after which all vote; empty where none is new, and only lists that an earlier
  ///   run has left behind are brought up to date, as far as they were looked at
  private List<Step> peerLists(StepList steps, Optional<Step> voting) {
    TreeSet<String> peers = new TreeSet<>(EtcdHosts.peerList(state));
    TreeSet<String> hosts = new TreeSet<>();
    EtcdHosts.ofVoters(spec, state).forEach(host -> hosts.add(host.name()));
    for (Graft graft : grafts) {
      graft.member().ifPresent(member -> peers.add(member.name() + "=" + member.peerUrl()));
      hosts.add(graft.name());
    }
    List<String> list = List.copyOf(peers);
    List<Step> lists = new ArrayList<>();
    for (String host : hosts) {
      if (scope.covers(host) && (voting.isPresent() || lacks(host, list))) {
        lists.add(
            steps
                .in(Phase.ETCD)
                .add(
                    host,
                    new EtcdAction.PeerList(list),
                    "for administrators and later Kubespray runs; a running member does not read it",
                    voting.stream().toList()));
      }
    }
    return lists;
  }

  /// Whether the list on that host, which was looked at, leaves a member out. Its address counts,
  /// too: a new member may have the name of the one that it replaces.
  private boolean lacks(String host, List<String> members) {
    return Optional.ofNullable(models.etcd().get(host))
        .flatMap(model -> Optional.ofNullable(model.environment().get("ETCD_INITIAL_CLUSTER")))
        .filter(
            list -> !Stream.of(list.split(",")).map(String::strip).toList().containsAll(members))
        .isPresent();
  }
}
