package io.kubegraft.cluster.checks;

import java.time.Instant;
import java.util.List;

/// Decides which failed checks stop a run.
///
/// 1. A check that did not pass before the run never does, nor does a tolerated one.
/// 2. A check that passed before and now can't run always does: unknown is not healthy.
/// 3. Any other failure does if a recent change can explain it. A change of one node explains what
///    happens on that node, to the workloads that ran there, and to services that may run there. A
///    cluster-wide change explains everything but the failure of a few nodes.
public final class Blame {
  private Blame() {}

  /// @param nodes how many the cluster has
  public static List<CheckResult> regressions(
      List<CheckResult> results, Baseline baseline, Instant now, int nodes) {
    List<CheckResult> worse =
        results.stream()
            .filter(CheckResult::isProblem)
            .filter(it -> baseline.passedBefore(it.check()))
            .filter(it -> !baseline.tolerated().contains(it.check()))
            .toList();
    List<HostChange> suspects =
        baseline.changes().stream().filter(change -> change.isSuspectAt(now)).toList();
    long silentNodes =
        worse.stream().filter(it -> it.check().kind() == Check.Kind.NODE_LEASE).count();
    boolean manySilent = silentNodes >= Math.max(2, nodes / 10);
    return worse.stream()
        .filter(result ->
            switch (result.status()) {
              case UNKNOWN -> true;
              case FAILED ->
                  suspects.stream().anyMatch(it -> explains(it, result.check(), manySilent));
              case PASSED, FAILED_FOR_OTHER_CAUSE, NOT_APPLICABLE -> false;
            })
        .toList();
  }

  private static boolean explains(HostChange change, Check check, boolean manySilent) {
    return switch (check.kind()) {
      case TOKEN, ENDPOINT, SCHEDULER, CONTROLLER_MANAGER -> change.clusterWide();
      case AGGREGATED_API, WRITE, API_SERVICE, CLUSTER_DNS -> true;
      case KUBELET_LOGS -> change.clusterWide() || change.node().equals(check.target());
      case OUTSIDE_DNS -> change.clusterWide() || change.node().equals(check.via());
      case NODE_LEASE ->
          (change.clusterWide() && manySilent) || change.node().equals(check.target());
      case WORKLOAD -> change.clusterWide() || change.workloads().containsKey(check.target());
      case EVICTION -> change.node().equals(check.via());
    };
  }
}
