package io.kubegraft.plan.rolling;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.rolling.Dependents;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.rolling.Workload;
import io.kubegraft.cluster.rolling.WorkloadSurvey;
import io.kubegraft.plan.node.Capacity;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Impact.Kind;
import io.kubegraft.plan.step.WorkloadPolicy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which workloads will notice a run. The run protects every other workload that has replicas.
public final class WorkloadImpacts {
  private static final String BRIEFLY =
      "not ready for a few seconds while a kubelet older than 1.35 restarts: ";

  private final ClusterState state;
  private final WorkloadSurvey found;
  private final WorkloadPolicy policy;
  private final Map<String, Dependents.Volume> volumes = new HashMap<>();

  /// The worst of each workload, and its surge. Of two alike the later counts, which is an
  /// eviction.
  private final Map<String, Impact> impacts = new TreeMap<>();

  private WorkloadImpacts(ClusterState state, WorkloadSurvey found, WorkloadPolicy policy) {
    this.state = state;
    this.found = found;
    this.policy = policy;
    found
        .occupancy()
        .dependents()
        .volumes()
        .forEach(volume -> volume.claim().ifPresent(claim -> volumes.put(claim, volume)));
  }

  public static List<Impact> of(
      DisturbedNodes nodes, ClusterState state, WorkloadSurvey found, WorkloadPolicy policy) {
    WorkloadImpacts all = new WorkloadImpacts(state, found, policy);
    List<Set<String>> groups = nodes.groups();
    List<List<PodInfo>> withoutRoom = nodes.withoutRoom(found.occupancy(), state);
    for (int i = 0; i < groups.size(); i++) {
      Set<String> group = groups.get(i);
      Set<PodInfo> homeless = nodes.gainsNode() ? Set.of() : Set.copyOf(withoutRoom.get(i));
      Predicate<PodInfo> stranded = pod -> homeless.contains(pod) || all.isTied(pod, group);
      boolean drained = i < nodes.drained().size();
      all.each(
          group.stream().flatMap(node -> found.occupancy().on(node).stream()),
          (workload, pods) -> {
            if (drained) {
              all.drained(workload, pods, stranded);
            } else if (workload.probed()) {
              all.restarted(workload, pods, stranded);
            }
          });
    }
    all.each(
        nodes.evicted().stream(),
        (workload, pods) -> {
          if (workload.wanted() == 1) {
            all.single(workload, pods.getFirst());
          }
        });
    return all.impacts.values().stream().sorted(Comparator.comparing(Impact::kind)).toList();
  }

  /// Skips a workload that is down already, or has a ready pod that is not among these.
  private void each(Stream<PodInfo> pods, BiConsumer<Workload, List<PodInfo>> judge) {
    pods.filter(pod -> pod.isReplica() && !pod.ended())
        .collect(Collectors.groupingBy(PodInfo::workload))
        .forEach((name, own) ->
            Optional.ofNullable(found.workloads().get(name))
                .filter(it -> it.wanted() > 0 && it.ready() > 0)
                .filter(it -> Math.min(it.ready(), it.wanted()) <= own.size())
                .ifPresent(it -> judge.accept(it, own)));
  }

  private void drained(Workload workload, List<PodInfo> pods, Predicate<PodInfo> stranded) {
    if (pods.stream().allMatch(stranded)) {
      add(Kind.NO_OTHER_NODE, workload, "down, because no other node can run their pods");
    } else if (pods.stream().allMatch(Evictions::comesBack)) {
      add(
          Kind.NO_OTHER_NODE,
          workload,
          "may be down, because their pods tolerate the cordon and may return to the node");
    } else if (pods.size() > 1 && shareExclusiveClaim(pods)) {
      add(
          Kind.NO_OTHER_NODE,
          workload,
          "down while the ReadWriteOnce volume that their pods share moves");
    } else if (workload.wanted() == 1) {
      single(workload, pods.getFirst());
    } else if (workload.ready() == 1) {
      degraded(workload);
    }
  }

  private boolean shareExclusiveClaim(List<PodInfo> pods) {
    return claims(pods.getFirst())
        .filter(found.exclusiveClaims()::contains)
        .anyMatch(claim -> pods.stream().allMatch(pod -> claims(pod).anyMatch(claim::equals)));
  }

  private void single(Workload workload, PodInfo pod) {
    Optional<String> obstacle = surgeObstacle(workload, pod);
    String down = "down while their only pod is replaced";
    if (!policy.surge()) {
      add(
          Kind.SINGLE_REPLICA,
          workload,
          down + (obstacle.isEmpty() ? " (--surge avoids this)" : ""));
    } else if (obstacle.isPresent()) {
      add(Kind.SINGLE_REPLICA, workload, down + " (no surge: " + obstacle.get() + ")");
    } else {
      add(Kind.SURGED, workload, "no downtime: a second pod runs until the first is evicted");
    }
  }

  private Optional<String> surgeObstacle(Workload workload, PodInfo pod) {
    if (!workload.kind().equals("Deployment")) {
      return Optional.of("not a Deployment");
    }
    if (!workload.allowsSurge()) {
      return Optional.of("the update strategy forbids it");
    }
    if (found.autoscaled().contains(workload.fullName())) {
      return Optional.of("an autoscaler sets the replicas");
    }
    if (workload.managed()) {
      return Optional.of("an operator sets the replicas");
    }
    return Optional.of("a ReadWriteOnce volume")
        .filter(_ -> claims(pod).anyMatch(found.exclusiveClaims()::contains));
  }

  private void restarted(Workload workload, List<PodInfo> pods, Predicate<PodInfo> stranded) {
    if (workload.wanted() == 1) {
      add(Kind.SINGLE_REPLICA, workload, BRIEFLY + "one replica");
    } else if (pods.stream().allMatch(stranded.or(pod -> !LastReplica.isMovable(pod)))
        && (pods.size() > 1 || stranded.test(pods.getFirst()))) {
      add(Kind.SAME_NODE, workload, BRIEFLY + "no pod can move to another node");
    } else if (workload.ready() == 1) {
      degraded(workload);
    } else {
      add(
          Kind.MOVED,
          workload,
          "no downtime: their pods share a node, so one is evicted before its kubelet restarts");
    }
  }

  private void degraded(Workload workload) {
    add(
        Kind.DEGRADED,
        workload,
        "only one pod is ready: the run stops there unless a second one becomes ready, or"
            + " --accept-downtime names the workload");
  }

  /// By its node selector, its affinity, or a volume that no other node has.
  private boolean isTied(PodInfo pod, Set<String> group) {
    return Capacity.isTied(pod, state, group)
        || claims(pod)
            .flatMap(claim -> Stream.ofNullable(volumes.get(claim)))
            .filter(volume -> !volume.affinity().isEmpty())
            .anyMatch(volume ->
                state.nodes().stream()
                    .filter(node -> !group.contains(node.name()))
                    .noneMatch(
                        node -> volume.affinity().stream().anyMatch(term -> term.matches(node))));
  }

  private static Stream<String> claims(PodInfo pod) {
    return pod.claims().stream().map(claim -> pod.namespace() + "/" + claim);
  }

  private void add(Kind kind, Workload workload, String what) {
    String name = workload.fullName();
    impacts.merge(
        kind == Kind.SURGED && !policy.accepted().contains(name) ? name + " surged" : name,
        policy.accepted().contains(name)
            ? new Impact(Kind.ACCEPTED, name, "may be down (--accept-downtime)")
            : new Impact(kind, name, what),
        (earlier, later) -> earlier.kind().compareTo(later.kind()) < 0 ? earlier : later);
  }
}
