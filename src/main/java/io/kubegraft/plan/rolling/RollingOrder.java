package io.kubegraft.plan.rolling;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Part;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Orders the steps that disturb working nodes, whichever planner made them: one node first, then
/// waves. Each wave waits for the whole wave before it, so a failure stops all later ones.
///
/// Upgrades and reboots are already in the waves of {@link Waves}.
public final class RollingOrder {
  public static final int WAVE = 5;

  private RollingOrder() {}

  /// @param working whether a host's node is Ready. Nothing is lost on one that is not, so it waits
  ///   for no other, and its failure stops no other.
  public static Plan of(Plan plan, Predicate<String> working) {
    List<Step> steps = new ArrayList<>();
    List<Step> previous = List.of();
    List<Step> wave = new ArrayList<>();
    int size = 1;
    for (Step step : plan.steps()) {
      if (!(step.drains() || step.restartsKubelet())
          || step.part().phase().inTurn()
          || !working.test(step.host())) {
        steps.add(step);
        continue;
      }
      boolean samePart = !wave.isEmpty() && wave.getFirst().part().equals(step.part());
      if (!wave.isEmpty() && (!samePart || wave.size() == size)) {
        previous = wave;
        wave = new ArrayList<>();
        size = samePart && step.part().phase().sideBySide() ? WAVE : 1;
      }
      wave.add(step);
      steps.add(step.with(step.id(), ids(step.after(), previous)));
    }
    steps.addAll(rechecks(plan));
    return plan.withSteps(steps);
  }

  /// A component may fail only after its step has passed, or because of a later step.
  private static List<Step> rechecks(Plan plan) {
    Set<String> leavers = Set.copyOf(plan.leavers());
    Map<String, Step> last = new HashMap<>();
    plan.steps().forEach(step -> last.put(step.host(), step));
    List<Step> restarts =
        plan.steps().stream()
            .filter(step -> step.restartsComponents() && !leavers.contains(step.host()))
            .toList();
    return restarts.stream()
        .map(Step::host)
        .distinct()
        .map(host ->
            new Step(
                "recheck/" + host,
                new Part(Phase.RECHECK, ""),
                host,
                ids(
                    List.of(),
                    List.of(StepList.of(last, host), restarts.getLast(), plan.steps().getLast())),
                Disruption.none(),
                "a component that keeps crashing can pass one check",
                new Action.Recheck()))
        .toList();
  }

  private static List<String> ids(List<String> own, List<Step> more) {
    return Stream.concat(own.stream(), more.stream().map(Step::id)).distinct().toList();
  }
}
