package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// A node that was down, or left out, while control planes came or went: files on it may still name
/// the old ones. A label says so in the cluster itself, until the next run has looked at them.
public final class Outdated {
  public static final String LABEL = "kubegraft.io/outdated";

  private Outdated() {}

  public static boolean is(Node node) {
    return node.labels().containsKey(LABEL);
  }

  /// Marks those that are not marked yet; empty if there are none.
  public static Optional<Step> mark(
      List<String> names,
      ClusterState state,
      StepList.Section section,
      String why,
      Collection<Step> after) {
    return change(names, true, state, section, why, after);
  }

  /// Takes the mark from those that have it; empty if there are none.
  public static Optional<Step> unmark(
      List<String> names,
      ClusterState state,
      StepList.Section section,
      String why,
      Collection<Step> after) {
    return change(names, false, state, section, why, after);
  }

  private static Optional<Step> change(
      List<String> names,
      boolean outdated,
      ClusterState state,
      StepList.Section section,
      String why,
      Collection<Step> after) {
    List<String> nodes =
        names.stream()
            .filter(name -> state.node(name).filter(Outdated::is).isPresent() != outdated)
            .sorted()
            .toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            section.add(
                state.api().coordinator(),
                new ControlPlaneAction.MarkOutdated(nodes, outdated),
                why,
                after));
  }
}
