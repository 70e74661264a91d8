package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// The snapshot before etcd's membership changes, or the API servers that write to it do.
public final class Snapshots {
  private static final String FOLDER = "/var/backups/kubegraft";
  private static final int KEPT = 5;

  /// More than a folder ever holds.
  private static final int ALL = 1000;

  private Snapshots() {}

  /// Of one member, for a planner that knows its host.
  public static EtcdAction.Snapshot of(EtcdMember member) {
    return new EtcdAction.Snapshot(
        member.name(),
        EtcdHosts.clientUrl(member).orElse(member.clientUrls().getFirst()),
        FOLDER,
        KEPT,
        Optional.empty());
  }

  /// The one that new members wait for.
  static Optional<Step> beforeAdding(
      StepList.Section section, ClusterSpec spec, ClusterState state, Collection<Step> checked) {
    return add(
        section,
        spec,
        state,
        "a snapshot before members are added; taken after all new members' hosts pass their checks",
        checked);
  }

  /// @param state with those members alone that may be asked
  /// @return empty if the inventory has the host of none
  public static Optional<Step> add(
      StepList.Section section,
      ClusterSpec spec,
      ClusterState state,
      String why,
      Collection<Step> after) {
    return add(section, spec, state, why, after, KEPT, Optional.empty());
  }

  /// Before a part of an upgrade that can't be taken back.
  ///
  /// @param upgrade the version to which all of it goes
  /// @param begun whether this part is: then the snapshot from before it must stay, however often
  ///   the run is begun again
  public static Optional<Step> inUpgrade(
      StepList.Section section,
      ClusterSpec spec,
      ClusterState state,
      String upgrade,
      boolean begun,
      String why,
      Collection<Step> after) {
    return add(
        section,
        spec,
        state,
        begun ? why + "; no older snapshot is deleted" : why,
        after,
        begun ? ALL : KEPT,
        Optional.of(upgrade));
  }

  /// Taken from the first by name of those that are well. Not from the leader: another one may lead
  /// at any moment, and the plan would be another.
  private static Optional<Step> add(
      StepList.Section section,
      ClusterSpec spec,
      ClusterState state,
      String why,
      Collection<Step> after,
      int keep,
      Optional<String> upgrade) {
    return state.etcd().voters().stream()
        .filter(EtcdHosts::isStartedVoter)
        .filter(member -> EtcdHosts.hostOf(member, spec, state).isPresent())
        .min(
            Comparator.comparing((EtcdMember member) -> !member.health().isHealthy())
                .thenComparing(EtcdMember::name))
        .map(source ->
            section.add(
                EtcdHosts.hostOf(source, spec, state).orElseThrow().name(),
                new EtcdAction.Snapshot(
                    source.name(),
                    EtcdHosts.clientUrl(source).orElseThrow(),
                    FOLDER,
                    keep,
                    upgrade),
                why,
                after));
  }
}
