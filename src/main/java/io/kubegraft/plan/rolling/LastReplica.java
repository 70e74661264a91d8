package io.kubegraft.plan.rolling;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.rolling.PodState;
import io.kubegraft.cluster.rolling.Workload;
import io.kubegraft.release.Minor;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// A workload with two or more replicas never loses its last ready pod to kubegraft.
public final class LastReplica {
  /// From this version on, a kubelet that restarts keeps the readiness of its pods.
  private static final Minor KEEPS_READINESS = new Minor(1, 35);

  private LastReplica() {}

  /// Whether a restart of this kubelet marks pods with a probe as not ready until it has probed
  /// them.
  public static boolean resetsReadiness(Node node) {
    return resetsReadiness(node.kubeletVersion());
  }

  public static boolean resetsReadiness(String kubeletVersion) {
    return Minor.in(kubeletVersion).filter(it -> it.compareTo(KEEPS_READINESS) >= 0).isEmpty();
  }

  /// Whether a pod may be evicted only to spread its workload: it has no data to lose or to move.
  public static boolean isMovable(PodInfo pod) {
    return pod.isReplica() && pod.claims().isEmpty() && pod.scratch().isEmpty();
  }

  /// @param pods of the workload
  /// @param restarting nodes whose pods are about to be marked as not ready
  public static boolean forbidsEviction(
      Workload workload, List<PodState> pods, PodInfo evicted, Set<String> restarting) {
    return (workload.wanted() >= 2 || (workload.surged() && workload.wanted() == 1))
        && pods.stream().anyMatch(it -> it.ready() && it.pod().id().equals(evicted.id()))
        && !hasSurvivor(pods, pod -> pod.id().equals(evicted.id()), restarting);
  }

  /// For a kubelet that {@link #resetsReadiness}. A DaemonSet's pod can't run elsewhere, so it only
  /// waits for other restarts.
  public static boolean forbidsRestart(
      Workload workload, List<PodState> pods, String node, Set<String> restarting) {
    Predicate<PodInfo> onNode = pod -> pod.node().equals(node);
    return workload.wanted() >= 2
        && !hasSurvivor(pods, onNode, restarting)
        && (!workload.kind().equals("DaemonSet")
            || pods.stream().anyMatch(it -> restarting.contains(it.pod().node())));
  }

  public static boolean hasSurvivor(
      List<PodState> pods, Predicate<PodInfo> disturbed, Set<String> restarting) {
    return pods.stream()
        .anyMatch(
            it -> it.ready() && !disturbed.test(it.pod()) && !restarting.contains(it.pod().node()));
  }
}
