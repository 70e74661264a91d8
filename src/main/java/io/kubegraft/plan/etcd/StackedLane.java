package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.NodeToBe;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// etcd grows where kubeadm runs a member beside each API server. `kubeadm join` adds it itself;
/// what makes that safe comes before: what an earlier join left is taken back, disk and network are
/// tried on all hosts, and a snapshot is taken.
public final class StackedLane {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final List<Graft> grafts;
  private final EtcdPath path;

  public StackedLane(ClusterSpec spec, ClusterState state, List<Graft> all) {
    this.spec = spec;
    this.state = state;
    this.grafts = all.stream().filter(Graft::stacked).toList();
    this.path = EtcdLane.path(all, state);
  }

  /// etcd as it is once the members are taken back that earlier joins left without a vote.
  static ClusterState withoutBegun(List<Graft> all, ClusterState state) {
    Set<String> begun =
        all.stream()
            .filter(Graft::stacked)
            .flatMap(graft -> EtcdHosts.memberAt(graft.host(), state).stream())
            .map(EtcdMember::id)
            .collect(Collectors.toSet());
    return begun.isEmpty()
        ? state
        : new ClusterState(
            state.api(),
            state.settings(),
            state.etcd().without(begun),
            state.nodes(),
            state.daemonSets(),
            state.hosts());
  }

  /// @param filled what must be on each host before, by host
  /// @return the steps after which the first may join; empty if none has a new member
  public List<Step> add(StepList steps, Map<String, Step> filled) {
    if (grafts.isEmpty()) {
      return List.of();
    }
    List<Step> before = new ArrayList<>();
    List<Step> taken = new ArrayList<>();
    for (Graft graft : grafts) {
      EtcdHosts.memberAt(graft.host(), state)
          .ifPresent(member ->
              taken.add(
                  steps
                      .in(Phase.ETCD)
                      .add(
                          graft.name(),
                          new EtcdAction.TakeBack(member.peerUrls().getFirst()),
                          "left over from an earlier join; it was never a voter",
                          List.of(StepList.of(filled, graft.name())))));
    }
    for (Graft graft : grafts) {
      List<Step> after = new ArrayList<>(taken);
      after.add(StepList.of(filled, graft.name()));
      before.add(
          steps
              .in(Phase.ETCD)
              .add(
                  graft.name(),
                  new EtcdAction.Preflight(adding(graft)),
                  "finds problems before any member is added",
                  after));
    }
    return Snapshots.beforeAdding(steps.in(Phase.ETCD), spec, state, before)
        .map(List::of)
        .orElse(before);
  }

  private EtcdAction.AddLearner adding(Graft graft) {
    Set<String> peers = new TreeSet<>();
    EtcdHosts.ofVoters(spec, state).stream().map(HostSpec::name).forEach(peers::add);
    grafts.stream().map(Graft::name).filter(name -> !name.equals(graft.name())).forEach(peers::add);
    String address = NodeToBe.of(graft, graft.node().orElseThrow(), state).ownAddress();
    return new EtcdAction.AddLearner(
        graft.host().nodeName(),
        "https://" + HostPort.of(address, "2380"),
        "https://" + HostPort.of(address, "2379"),
        List.copyOf(peers),
        List.of());
  }

  /// What a control plane's join does to etcd.
  public Disruption joining(Graft graft) {
    Optional<EtcdPath.Change> learner = path.adding(graft.name());
    return path.promoting(graft.name())
        .<Disruption>map(vote ->
            new Disruption.ChangesMembership(
                "add " + graft.host().nodeName() + " as a learner, then promote it to a voter",
                learner.map(EtcdPath.Change::before).orElse(vote.before()),
                vote.after()))
        .orElse(Disruption.none());
  }
}
