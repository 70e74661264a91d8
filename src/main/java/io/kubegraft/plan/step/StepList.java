package io.kubegraft.plan.step;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Steps in the making. A step can only wait for one that is there already, so the list is in an
/// order in which it could be done by hand.
public final class StepList {
  private final List<Step> steps = new ArrayList<>();
  private final Map<String, Integer> kinds = new HashMap<>();

  public Section in(Phase phase) {
    return in(phase, "");
  }

  /// @param version of an upgrade's pass
  public Section in(Phase phase, String version) {
    return new Section(new Part(phase, version));
  }

  /// Adds steps to one part of the plan.
  public final class Section {
    private final Part part;

    private Section(Part part) {
      this.part = part;
    }

    public Step add(String host, Action action, String why, Collection<Step> after) {
      return add(host, action, Disruption.none(), why, after);
    }

    public Step add(
        String host, Action action, Disruption disrupts, String why, Collection<Step> after) {
      String id = action.kind() + "/" + host;
      int times = kinds.merge(id, 1, Integer::sum);
      Step step =
          new Step(
              times == 1 ? id : id + "/" + times,
              part,
              host,
              after.stream().map(Step::id).distinct().toList(),
              disrupts,
              why,
              action);
      steps.add(step);
      return step;
    }
  }

  /// The step of a host that must be there.
  public static Step of(Map<String, Step> steps, String host) {
    return Optional.ofNullable(steps.get(host)).orElseThrow();
  }

  /// The step of a host, if it has one.
  public static List<Step> ifAny(Map<String, Step> steps, String host) {
    return Optional.ofNullable(steps.get(host)).stream().toList();
  }

  /// Inventory names of all that its steps contact.
  public Set<String> hosts() {
    return steps.stream()
        .flatMap(step -> Stream.concat(Stream.of(step.host()), step.action().others().stream()))
        .collect(Collectors.toSet());
  }

  public List<Step> all() {
    return List.copyOf(steps);
  }
}
