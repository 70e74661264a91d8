package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Members leave etcd: a snapshot, then one after the other, and only when the others agree that a
/// member is gone are its data deleted. The lists on disk of those that stay follow.
public final class LeavingMembers {
  private final BeforeAndAfter beforeAndAfter;
  private final boolean offline;
  private final boolean demoted;

  /// @param offline whether the hosts of those that leave are dead
  /// @param demoted whether their nodes stay, and their control planes are stopped by other steps
  public LeavingMembers(BeforeAndAfter beforeAndAfter, boolean offline, boolean demoted) {
    this.demoted = demoted;
    this.beforeAndAfter = beforeAndAfter;
    this.offline = offline;
  }

  public LeavingPath path() {
    return LeavingPath.of(
        beforeAndAfter.before().etcd(),
        beforeAndAfter.going().stream().flatMap(leaver -> leaver.member().stream()).toList());
  }

  /// Whether every member that leaves answers, so that nothing is lost by letting it stay a little
  /// longer.
  public boolean canWait() {
    return !offline
        && path().changes().stream().allMatch(change -> change.member().health().isHealthy());
  }

  /// @param after what must be done before the first leaves
  /// @return the last steps: after them only those that stay are members, and on lists
  public List<Step> add(StepList steps, Collection<Step> after) {
    List<Step> ends = new ArrayList<>();
    List<Step> before = List.copyOf(after);
    List<LeavingPath.Change> changes = path().changes();
    if (!changes.isEmpty()) {
      before =
          Snapshots.add(
                  steps.in(Phase.ETCD_REMOVAL),
                  beforeAndAfter.spec(),
                  beforeAndAfter.after(),
                  "a snapshot from a remaining member, before members are removed",
                  before)
              .map(List::of)
              .orElse(before);
    }
    for (LeavingPath.Change change : changes) {
      RemovedHost leaver = leaver(change.member());
      if (!offline && !demoted && leaver.isControlPlane() && isStacked()) {
        before = List.of(stop(steps, leaver, before));
      }
      Step removed = remove(steps, leaver, change, before);
      before = List.of(removed);
      if (!offline) {
        ends.add(clean(steps, leaver, before));
      }
    }
    // What an earlier run has left that was cut off between the two.
    if (!offline) {
      for (RemovedHost leaver : beforeAndAfter.going()) {
        if (leaver.member().isEmpty() && (demoted || wasMember(leaver))) {
          ends.add(clean(steps, leaver, after));
        }
      }
    }
    ends.addAll(before);
    ends.addAll(peerLists(steps, !changes.isEmpty(), before));
    return ends;
  }

  private boolean isStacked() {
    return !EtcdHosts.isExternal(beforeAndAfter.before());
  }

  private static Step stop(StepList steps, RemovedHost leaver, Collection<Step> after) {
    return steps
        .in(Phase.ETCD_REMOVAL)
        .add(
            leaver.host(),
            new RemovalAction.StopControlPlane(leaver.nodeName()),
            new Disruption.Stops("the control plane", leaver.host()),
            "its API server uses only the etcd member that is being removed; clients use the others",
            after);
  }

  private RemovedHost leaver(EtcdMember member) {
    return beforeAndAfter.going().stream()
        .filter(leaver -> leaver.member().filter(member::equals).isPresent())
        .findFirst()
        .orElseThrow();
  }

  private boolean wasMember(RemovedHost leaver) {
    return beforeAndAfter
        .before()
        .facts(leaver.host())
        .filter(facts -> facts.cluster().hasEtcdConfiguration())
        .isPresent();
  }

  private Step remove(
      StepList steps, RemovedHost leaver, LeavingPath.Change change, Collection<Step> after) {
    EtcdMember member = change.member();
    EtcdShape then = change.after();
    RemovalAction.RemoveMember action =
        new RemovalAction.RemoveMember(
            member.name(),
            member.id(),
            member.peerUrls().stream().sorted().findFirst().orElse(""),
            nodeStays(leaver),
            offline);
    return steps
        .in(Phase.ETCD_REMOVAL)
        .add(
            leaver.host(),
            action,
            new Disruption.ChangesMembership("remove " + action.called(), change.before(), then),
            then.tolerance() == 0 && then.voters() > 1
                ? "until the next change, none of the remaining members may fail"
                : "one member at a time, and only while the others are healthy",
            after);
  }

  private Step clean(StepList steps, RemovedHost leaver, Collection<Step> after) {
    return steps
        .in(Phase.ETCD_REMOVAL)
        .add(
            leaver.host(),
            new RemovalAction.CleanMember(nodeStays(leaver)),
            "no longer a member; its data and keys must not remain on the host",
            after);
  }

  private boolean nodeStays(RemovedHost leaver) {
    return demoted
        || (leaver.node().isEmpty() && beforeAndAfter.before().node(leaver.nodeName()).isPresent());
  }

  /// @param changed whether the membership does: else only lists are written that are wrong
  private List<Step> peerLists(StepList steps, boolean changed, Collection<Step> after) {
    if (isStacked()) {
      return List.of();
    }
    EtcdAction.PeerList action =
        new EtcdAction.PeerList(EtcdHosts.peerList(beforeAndAfter.after()));
    return EtcdHosts.ofVoters(beforeAndAfter.spec(), beforeAndAfter.after()).stream()
        .map(HostSpec::name)
        .filter(host -> needsList(host, changed))
        .map(host ->
            steps
                .in(Phase.ETCD_REMOVAL)
                .add(
                    host,
                    action,
                    "for administrators and later Kubespray runs; a running member does not read it",
                    after))
        .toList();
  }

  /// A host that was not looked at becomes a member earlier in the same run, and gets the list with
  /// those that leave.
  private boolean needsList(String host, boolean changed) {
    return switch (beforeAndAfter.references().hosts().get(host)) {
      case OnHost.Files files -> changed || !voters().containsAll(files.etcdPeers().keySet());
      case OnHost.NotSeen _ -> false;
      case null -> changed;
    };
  }

  private Set<String> voters() {
    return beforeAndAfter.after().etcd().members().stream()
        .filter(EtcdHosts::isStartedVoter)
        .map(EtcdMember::name)
        .collect(Collectors.toSet());
  }
}
