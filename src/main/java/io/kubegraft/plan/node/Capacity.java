package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Resources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Whether the pods of leaving nodes have room on those that stay.
///
/// The largest goes first, each to the node with the most memory free that may take it: by what it
/// asks for, its node selector and the nodes' taints. The scheduler knows more (affinity, volumes
/// that belong to a zone), so some may still wait; where this finds no room there is none.
public final class Capacity {
  /// Controllers that make a pod anew on whichever node has room for it. Of others that is not
  /// known: those of storage systems, for example, make one for each node.
  private static final Set<String> ANYWHERE =
      Set.of(
          "ReplicaSet", "ReplicationController", "StatefulSet", "Job", "CloneSet", "StrimziPodSet");

  private Capacity() {}

  /// @param leaving names of nodes
  /// @return the pods for which there is no room
  public static List<PodInfo> without(
      Occupancy occupancy, ClusterState state, Set<String> leaving) {
    List<Place> places =
        places(occupancy, state, node -> !leaving.contains(node.name()) && !node.unschedulable());
    return again(occupancy.pods(), leaving).stream()
        .filter(pod -> !isTied(pod, state, leaving))
        .sorted(
            Comparator.comparingLong((PodInfo pod) -> pod.needs().memory())
                .thenComparingLong(pod -> pod.needs().milliCpu())
                .reversed())
        .filter(pod -> !takes(pod, places))
        .toList();
  }

  /// The same for groups of nodes that are away one after the other, each of which comes back
  /// before the next one leaves.
  ///
  /// @param returning nodes that are cordoned now, and take pods again before any other leaves
  /// @return for each group the pods for which there is no room meanwhile
  public static List<List<PodInfo>> withoutEach(
      Occupancy occupancy,
      ClusterState state,
      List<Set<String>> groups,
      Predicate<Node> returning) {
    List<Place> places =
        places(occupancy, state, returning.or(node -> !node.unschedulable())).stream()
            .sorted(Comparator.comparingLong((Place place) -> place.free.memory()).reversed())
            .toList();
    List<List<PodInfo>> without = new ArrayList<>();
    for (Set<String> group : groups) {
      Map<Place, Resources> before = new HashMap<>();
      List<PodInfo> homeless = new ArrayList<>();
      for (PodInfo pod :
          again(group.stream().flatMap(node -> occupancy.on(node).stream()).toList(), group)) {
        Optional<Place> place =
            places.stream()
                .filter(each -> !group.contains(each.node.name()))
                .filter(each -> each.free.holds(pod.needs()) && each.mayRun(pod))
                .findFirst();
        place.ifPresent(found -> {
          before.putIfAbsent(found, found.free);
          found.free = found.free.minus(pod.needs());
        });
        if (place.isEmpty() && !isTied(pod, state, group)) {
          homeless.add(pod);
        }
      }
      before.forEach((place, free) -> place.free = free);
      without.add(homeless);
    }
    return without;
  }

  /// Pods whose controllers make them anew, which no node that stays may run: they name those that
  /// leave.
  public static List<PodInfo> tied(Occupancy occupancy, ClusterState state, Set<String> leaving) {
    return again(occupancy.pods(), leaving).stream()
        .filter(pod -> isTied(pod, state, leaving))
        .toList();
  }

  private static List<PodInfo> again(Collection<PodInfo> pods, Set<String> leaving) {
    return Evictions.leaving(pods).stream()
        .filter(pod -> leaving.contains(pod.node()) && !pod.ended())
        .filter(pod -> pod.owner().filter(by -> ANYWHERE.contains(by.kind())).isPresent())
        .toList();
  }

  /// Whether the pod names only nodes that leave.
  public static boolean isTied(PodInfo pod, ClusterState state, Set<String> leaving) {
    return !pod.nodes().isEmpty()
        && state.nodes().stream()
            .filter(node -> !leaving.contains(node.name()))
            .noneMatch(node -> isNamed(pod, node));
  }

  /// A pod names a node by its label, which may differ from its name.
  private static boolean isNamed(PodInfo pod, Node node) {
    return pod.nodes().contains(node.name())
        || pod.nodes().contains(node.labels().getOrDefault("kubernetes.io/hostname", node.name()));
  }

  private static List<Place> places(Occupancy occupancy, ClusterState state, Predicate<Node> open) {
    Map<String, List<PodInfo>> pods =
        occupancy.pods().stream().collect(Collectors.groupingBy(PodInfo::node));
    List<Place> places = new ArrayList<>();
    for (Node node : state.nodes()) {
      if (open.test(node) && node.ready().isHealthy()) {
        Resources taken =
            Resources.sum(
                pods.getOrDefault(node.name(), List.of()).stream()
                    .filter(pod -> !pod.ended())
                    .map(PodInfo::needs)
                    .toList());
        places.add(
            new Place(
                node, occupancy.room().getOrDefault(node.name(), Resources.NONE).minus(taken)));
      }
    }
    return places;
  }

  private static boolean takes(PodInfo pod, List<Place> places) {
    Optional<Place> best =
        places.stream()
            .filter(place -> place.free.holds(pod.needs()) && place.mayRun(pod))
            .max(Comparator.comparingLong(place -> place.free.memory()));
    best.ifPresent(place -> place.free = place.free.minus(pod.needs()));
    return best.isPresent();
  }

  /// A node that stays, and what is free there.
  private static final class Place {
    private final Node node;
    private final Set<String> taints;
    private Resources free;

    Place(Node node, Resources free) {
      this.node = node;
      this.free = free;
      this.taints =
          node.taints().stream()
              .filter(taint -> !taint.endsWith(":PreferNoSchedule"))
              .map(taint -> taint.replaceFirst("[=:].*", ""))
              .collect(Collectors.toSet());
    }

    boolean mayRun(PodInfo pod) {
      return node.labels().entrySet().containsAll(pod.selector().entrySet())
          && (pod.nodes().isEmpty() || isNamed(pod, node))
          && (pod.tolerates().contains("*") || pod.tolerates().containsAll(taints));
    }
  }
}
