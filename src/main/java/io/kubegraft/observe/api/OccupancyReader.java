package io.kubegraft.observe.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Resources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Reads as much of a cluster's pods as shows that there is room for those that have to go.
///
/// In a large cluster a few nodes show it, as a rule: those are asked for one by one. Where they do
/// not, all pods go by, page by page; of those that stay only what they take of their node is kept.
final class OccupancyReader {
  /// From so many nodes on a few are looked at first.
  private static final int MANY = 50;

  /// How many, and after how many more it is asked whether they are enough.
  private static final int FEW = 40;

  private static final int AT_ONCE = 8;

  private final KubernetesClient client;
  private final Budgets budgets;
  private final Set<String> leaving;
  private final Map<String, Resources> allocatable = new HashMap<>();

  /// Nodes that stay, and that take pods which tolerate nothing in particular.
  private final List<String> open = new ArrayList<>();

  OccupancyReader(KubernetesClient client, Budgets budgets, Collection<String> leaving) {
    this.client = client;
    this.budgets = budgets;
    this.leaving = Set.copyOf(leaving);
  }

  Occupancy read(Predicate<Occupancy> enough) {
    for (Found node : Pages.of(client.nodes(), Found::of)) {
      allocatable.put(node.name(), node.allocatable());
      if (node.open() && !leaving.contains(node.name())) {
        open.add(node.name());
      }
    }
    return few(enough).orElseGet(this::all);
  }

  private Occupancy all() {
    Tally tally = new Tally(budgets, allocatable);
    PodPages.of(client, this::seen).forEach(tally::add);
    return tally.occupancy();
  }

  private Optional<Occupancy> few(Predicate<Occupancy> enough) {
    if (open.size() < MANY || leaving.size() > FEW) {
      return Optional.empty();
    }
    Tally tally = new Tally(budgets, Map.of());
    for (String node : leaving) {
      if (!isRead(node, tally)) {
        return Optional.empty();
      }
    }
    for (int looked = 0; looked <= FEW; looked++) {
      if (looked % AT_ONCE == 0) {
        Occupancy found = tally.occupancy();
        if (enough.test(found)) {
          return Optional.of(found);
        }
      }
      // From all over the list: neighbours are often of one kind.
      String node = open.get((int) ((long) looked * open.size() / (FEW + 1)));
      tally.room.put(node, allocatable.getOrDefault(node, Resources.NONE));
      if (!isRead(node, tally)) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /// Whether the server has given this node's pods alone, as it was asked for.
  private boolean isRead(String node, Tally tally) {
    List<Seen> pods = PodPages.on(client, node, this::seen);
    pods.forEach(tally::add);
    return pods.stream().allMatch(pod -> pod.node().equals(node));
  }

  private Seen seen(JsonNode found) {
    String node = found.at("/spec/nodeName").asText("");
    if (leaving.contains(node)) {
      Pod pod = client.getKubernetesSerialization().convertValue(found, Pod.class);
      return new Seen(
          node,
          Resources.NONE,
          Optional.of(new Leaving(PodReader.pod(pod), budgets.covering(pod)))
              .filter(_ -> !TrialPods.isOne(pod)));
    }
    return new Seen(
        node,
        node.isEmpty() || PodReader.isOver(found.at("/status/phase").asText(""))
            ? Resources.NONE
            : PodReader.needs(found),
        Optional.empty());
  }

  /// @param open whether it takes pods that tolerate nothing
  private record Found(String name, Resources allocatable, boolean open) {
    static Found of(Node node) {
      return new Found(
          node.getMetadata().getName(),
          PodReader.room(FromApi.orEmpty(node.getStatus().getAllocatable())),
          node.getSpec() == null
              || (!Boolean.TRUE.equals(node.getSpec().getUnschedulable())
                  && FromApi.orEmpty(node.getSpec().getTaints()).stream()
                      .allMatch(taint -> "PreferNoSchedule".equals(taint.getEffect()))));
    }
  }

  /// What is kept of a pod that went by: of one that stays only what it takes of its node.
  private record Seen(String node, Resources needs, Optional<Leaving> leaving) {}

  /// @param budgets names of those that cover it
  private record Leaving(PodInfo pod, List<String> budgets) {}

  /// What was found so far.
  private static final class Tally {
    private final Budgets budgets;
    private final Map<String, Resources> room;
    private final List<PodInfo> pods = new ArrayList<>();
    private final Map<String, List<String>> covered = new HashMap<>();

    /// @param room what the nodes can give that are looked at
    Tally(Budgets budgets, Map<String, Resources> room) {
      this.budgets = budgets;
      this.room = new HashMap<>(room);
    }

    void add(Seen pod) {
      room.computeIfPresent(pod.node(), (_, free) -> free.minus(pod.needs()));
      pod.leaving()
          .ifPresent(leaving -> {
            pods.add(leaving.pod());
            for (String budget : leaving.budgets()) {
              covered.computeIfAbsent(budget, _ -> new ArrayList<>()).add(leaving.pod().fullName());
            }
          });
    }

    Occupancy occupancy() {
      return new Occupancy(pods, room, budgets.with(covered));
    }
  }
}
