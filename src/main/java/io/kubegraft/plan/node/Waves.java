package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.TurnAction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Which nodes may be away together. Control planes go one by one; of the workers one first, then
/// two, then as many as were asked for: what is wrong with the change shows where it does least
/// harm. Nodes that share a workload take away half of its pods at most, and no more than a
/// PodDisruptionBudget allows.
public final class Waves {
  /// So many nodes that don't fit are passed over for one wave: planning stays linear.
  private static final int PASSED_OVER = 50;

  private final ClusterState state;
  private final Predicate<HostSpec> alone;
  private final int atOnce;

  /// How many pods of each workload and budget may be away.
  private final Map<String, Integer> bearable = new HashMap<>();

  /// By node, how many pods of each it has.
  private final Map<String, Map<String, Integer>> shares = new HashMap<>();

  /// @param alone hosts that go one by one, as control planes do
  public Waves(ClusterState state, Predicate<HostSpec> alone, Occupancy occupancy, int atOnce) {
    this.state = state;
    this.alone = alone;
    this.atOnce = atOnce;
    Map<String, String> nodes = new HashMap<>();
    for (PodInfo pod : occupancy.pods()) {
      if (pod.ended() || pod.mirror() || pod.isOfDaemonSet()) {
        continue;
      }
      nodes.put(pod.fullName(), pod.node());
      if (pod.owner().filter(by -> !by.kind().equals("Job")).isPresent()) {
        count(pod.node(), pod.workload());
        bearable.merge(pod.workload(), 1, Integer::sum);
      }
    }
    bearable.replaceAll((_, pods) -> pods / 2);
    for (Occupancy.Budget budget : occupancy.budgets()) {
      String name = "budget " + budget.fullName();
      bearable.put(name, budget.allowed());
      budget
          .pods()
          .forEach(pod -> Optional.ofNullable(nodes.get(pod)).ifPresent(node -> count(node, name)));
    }
  }

  private void count(String node, String group) {
    shares.computeIfAbsent(node, _ -> new HashMap<>()).merge(group, 1, Integer::sum);
  }

  /// Those that an earlier run has left cordoned go first, the others in their order.
  public List<List<HostSpec>> of(List<HostSpec> going) {
    Deque<HostSpec> waiting =
        going.stream()
            .sorted(Comparator.comparing(host -> !isMarked(host)))
            .collect(Collectors.toCollection(ArrayDeque::new));
    List<List<HostSpec>> waves = new ArrayList<>();
    int size = 1;
    while (!waiting.isEmpty()) {
      if (alone.test(waiting.getFirst())) {
        waves.add(List.of(waiting.removeFirst()));
      } else {
        waves.add(workers(waiting, size));
        size = size == 1 ? Math.min(2, atOnce) : atOnce;
      }
    }
    return waves;
  }

  private List<HostSpec> workers(Deque<HostSpec> waiting, int size) {
    List<HostSpec> wave = new ArrayList<>();
    List<HostSpec> later = new ArrayList<>();
    Map<String, Integer> away = new HashMap<>();
    // While nodes of an earlier run are away, no other one joins them.
    boolean marked = isMarked(waiting.getFirst());
    while (wave.size() < size && later.size() < PASSED_OVER && !waiting.isEmpty()) {
      HostSpec host = waiting.removeFirst();
      Map<String, Integer> share = shares.getOrDefault(host.nodeName(), Map.of());
      if (!alone.test(host) && isMarked(host) == marked && fits(share, away)) {
        wave.add(host);
        share.forEach((group, pods) -> away.merge(group, pods, Integer::sum));
      } else {
        later.add(host);
      }
    }
    later.reversed().forEach(waiting::addFirst);
    return wave;
  }

  /// What one node has by itself goes with it in any wave.
  private boolean fits(Map<String, Integer> share, Map<String, Integer> away) {
    return share.entrySet().stream()
        .filter(own -> away.containsKey(own.getKey()))
        .allMatch(own ->
            own.getValue() + away.getOrDefault(own.getKey(), 0)
                <= bearable.getOrDefault(own.getKey(), 0));
  }

  private boolean isMarked(HostSpec host) {
    return state
        .node(host.nodeName())
        .filter(node -> node.labels().containsKey(TurnAction.LABEL))
        .isPresent();
  }
}
