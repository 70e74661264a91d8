package io.kubegraft.cluster.rolling;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The pods that ask the API, and must restart: most such programs read the CA only once, and some
/// their token, too.
///
/// @param evictable those that kubegraft may evict
/// @param ofNetwork the ids of those, evictable or left, that other pods may need to end and start
/// @param left to the operator
/// @param closedBudgets names of those that cover an evictable pod, and allow no eviction now
public record ApiPods(
    List<PodInfo> evictable,
    Set<String> ofNetwork,
    List<PodInfo> left,
    List<String> closedBudgets) {
  public static final ApiPods NONE = of(List.of());

  /// @param ofNetwork whether it is of a DaemonSet in the host's network, as those of kube-proxy
  ///   and of pod networks are
  /// @param byHand whether its workload has the strategy OnDelete, or it serves FUSE volumes, which
  ///   end with it
  /// @param old whether it is from before the change
  public record Seen(
      PodInfo pod,
      boolean ofNetwork,
      boolean byHand,
      boolean old,
      boolean ending,
      boolean ready,
      List<String> closedBudgets) {}

  /// Left is a pod that is not ready; one whose StatefulSet has such a pod, because a quorum may
  /// need it; the last ready one beside such a pod, because its successor may fail alike; and one
  /// of a Job or an operator, because nothing says when its successor serves.
  public static ApiPods of(List<Seen> all) {
    // A successor that is not ready yet is waited for, also by a run that continues.
    Set<String> degraded =
        all.stream()
            .filter(it -> it.ending() || (it.old() && !it.ready()))
            .flatMap(it -> statefulSet(it.pod()).stream())
            .collect(Collectors.toSet());
    Map<String, Long> ready =
        all.stream()
            .filter(it -> it.ready() && !it.ending())
            .collect(Collectors.groupingBy(it -> it.pod().workload(), Collectors.counting()));
    Set<String> lastReady =
        all.stream()
            .filter(it -> it.pod().isReplica() && it.old() && !it.ready() && !it.ending())
            .map(it -> it.pod().workload())
            .filter(workload -> ready.getOrDefault(workload, 0L) == 1)
            .collect(Collectors.toSet());
    Map<Boolean, List<Seen>> due =
        all.stream()
            .filter(it -> it.old() && !it.ending())
            .collect(
                Collectors.partitioningBy(it ->
                    it.ready()
                        && !it.byHand()
                        && mayGo(it.pod(), degraded)
                        && !lastReady.contains(it.pod().workload())));
    List<Seen> evictable = due.getOrDefault(true, List.of());
    return new ApiPods(
        evictable.stream().map(Seen::pod).toList(),
        all.stream().filter(Seen::ofNetwork).map(it -> it.pod().id()).collect(Collectors.toSet()),
        due.getOrDefault(false, List.of()).stream().map(Seen::pod).toList(),
        evictable.stream().flatMap(it -> it.closedBudgets().stream()).distinct().sorted().toList());
  }

  /// Leaves pods with emptyDir volumes to the operator, who can restart their containers instead.
  /// Not the pod network, without which no other pod may start.
  ///
  /// @param deleted whether the operator allows their data to be deleted
  public ApiPods withScratch(boolean deleted) {
    Predicate<PodInfo> goes =
        pod -> deleted || pod.scratch().isEmpty() || ofNetwork.contains(pod.id());
    return new ApiPods(
        evictable.stream().filter(goes).toList(),
        ofNetwork,
        Stream.concat(left.stream(), evictable.stream().filter(goes.negate())).toList(),
        closedBudgets);
  }

  /// The evictable ones; each group is done before the next begins. After a CA has expired, no pod
  /// ends or starts before the pod network has the new one.
  public List<List<PodInfo>> inOrder() {
    Map<Boolean, List<PodInfo>> first =
        evictable.stream().collect(Collectors.partitioningBy(pod -> ofNetwork.contains(pod.id())));
    return List.of(first.getOrDefault(true, List.of()), first.getOrDefault(false, List.of()));
  }

  private static boolean mayGo(PodInfo pod, Set<String> degraded) {
    return (pod.owner().isEmpty() || pod.isReplica() || pod.isOfDaemonSet())
        && statefulSet(pod).filter(degraded::contains).isEmpty();
  }

  private static Optional<String> statefulSet(PodInfo pod) {
    return pod.owner().filter(by -> by.kind().equals("StatefulSet")).map(_ -> pod.workload());
  }
}
