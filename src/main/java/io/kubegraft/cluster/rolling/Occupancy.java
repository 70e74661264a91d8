package io.kubegraft.cluster.rolling;

import io.kubegraft.cluster.value.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Which pods run on the nodes that are to leave, and how much room there is for them.
///
/// @param pods the pods of nodes that are to leave
/// @param room by node name, what a node can give to these pods: all others have theirs already
/// @param budgets the PodDisruptionBudgets that cover one of them
/// @param dependents what else may depend on the hosts that leave for good
public record Occupancy(
    List<PodInfo> pods, Map<String, Resources> room, List<Budget> budgets, Dependents dependents) {
  public Occupancy {
    // In order, so that those of one node are found without a look at all others.
    pods = pods.stream().sorted(Comparator.comparing(PodInfo::node)).toList();
    room = Map.copyOf(room);
    budgets = List.copyOf(budgets);
  }

  /// For nodes that come back.
  public Occupancy(List<PodInfo> pods, Map<String, Resources> room, List<Budget> budgets) {
    this(pods, room, budgets, Dependents.NONE);
  }

  public Occupancy with(Dependents found) {
    return new Occupancy(pods, room, budgets, found);
  }

  /// A PodDisruptionBudget.
  ///
  /// @param allowed how many evictions it allows now
  /// @param needs how many of its pods must stay healthy, and how many are
  /// @param pods `namespace/name` of those that it covers
  public record Budget(String fullName, int allowed, int needs, int healthy, List<String> pods) {
    public Budget {
      pods = List.copyOf(pods);
    }

    public Budget of(List<String> covered) {
      return new Budget(fullName, allowed, needs, healthy, covered);
    }

    public String inWords() {
      return "PodDisruptionBudget "
          + fullName
          + " allows no eviction now ("
          + needs
          + " of its pods must stay healthy, "
          + healthy
          + (healthy == 1 ? " is)" : " are)");
    }
  }

  public List<PodInfo> on(String node) {
    int first = first(node, false);
    return pods.subList(first, first(node, true));
  }

  /// @param after whether the first one of a later node is asked for
  private int first(String node, boolean after) {
    int low = 0;
    int high = pods.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      int order = pods.get(middle).node().compareTo(node);
      if (order < 0 || (after && order == 0)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
