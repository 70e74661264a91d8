package io.kubegraft.plan.step;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Steps in the making. A step can only wait for one that is there already, so the list is in an
/// order in which it could be done by hand.
public final class StepList {
  private final List<Step> steps = new ArrayList<>();
  private final Map<String, Integer> kinds = new HashMap<>();

  public Step add(String host, Action action, String why, Collection<Step> after) {
    return add(host, action, Disruption.none(), why, after);
  }

  public Step add(
      String host, Action action, Disruption disrupts, String why, Collection<Step> after) {
    int times = kinds.merge(action.kind() + "/" + host, 1, Integer::sum);
    Step step = Step.of(host, action, times, disrupts, why, List.copyOf(after));
    steps.add(step);
    return step;
  }

  /// The step of a host that must be there.
  public static Step of(Map<String, Step> steps, String host) {
    return Optional.ofNullable(steps.get(host)).orElseThrow();
  }

  /// The step of a host, if it has one.
  public static List<Step> ifAny(Map<String, Step> steps, String host) {
    return Optional.ofNullable(steps.get(host)).stream().toList();
  }

  public List<Step> all() {
    return List.copyOf(steps);
  }
}
