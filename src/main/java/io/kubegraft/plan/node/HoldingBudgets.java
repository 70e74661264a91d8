package io.kubegraft.plan.node;

import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.Occupancy.Budget;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// PodDisruptionBudgets that hold up pods which have to go.
public final class HoldingBudgets {
  private HoldingBudgets() {}

  /// @param moving `namespace/name` of pods
  /// @param deleted whether nobody asks for their eviction
  public static List<Note> notes(Occupancy occupancy, Set<String> moving, boolean deleted) {
    List<Note> notes = new ArrayList<>();
    occupancy.budgets().stream()
        .filter(budget -> budget.allowed() == 0)
        .filter(budget -> budget.pods().stream().anyMatch(moving::contains))
        .map(budget -> new Note(budget.inWords() + ": the drain waits until it does"))
        .forEach(notes::add);
    if (!deleted) {
      several(occupancy, moving).ifPresent(notes::add);
    }
    return notes;
  }

  /// The API never evicts a pod that two budgets cover: waiting does not help.
  private static Optional<Note> several(Occupancy occupancy, Set<String> moving) {
    Map<String, List<String>> budgets = new TreeMap<>();
    for (Budget budget : occupancy.budgets()) {
      for (String pod : budget.pods()) {
        if (moving.contains(pod)) {
          budgets.computeIfAbsent(pod, _ -> new ArrayList<>()).add(budget.fullName());
        }
      }
    }
    budgets.values().removeIf(names -> names.size() < 2);
    return budgets.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "Kubernetes evicts no pod that more than one PodDisruptionBudget covers, so the drain"
                    + " would never finish: "
                    + Many.names(
                        budgets.entrySet().stream()
                            .map(pod ->
                                pod.getKey() + " (" + String.join(" and ", pod.getValue()) + ")")
                            .toList())
                    + ". First delete all but one of them (`kubectl -n NAMESPACE delete"
                    + " poddisruptionbudget NAME`), or change their selectors"));
  }
}
