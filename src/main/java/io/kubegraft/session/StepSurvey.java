package io.kubegraft.session;

import io.kubegraft.graft.etcd.SnapshotTool;
import io.kubegraft.graft.step.SoleManifests;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.SecondManifests;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.remote.Fleet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Asks the hosts of a plan's steps for what would stop those steps, whatever the operation: {@link
/// SecondManifests}, and a missing {@link SnapshotTool}.
public final class StepSurvey {
  private StepSurvey() {}

  /// The plan, or its refusal. A host that does not answer now is asked by its step.
  public static Plan admitted(Plan plan, Fleet fleet, int forks) {
    Map<String, Set<String>> changed = SecondManifests.changedBy(plan.steps());
    List<String> snapshots =
        plan.steps().stream()
            .filter(step -> step.action() instanceof EtcdAction.Snapshot)
            .map(Step::host)
            .distinct()
            .toList();
    List<Refusal> refusals =
        Stream.concat(
                refusals(
                    fleet.each(
                        List.copyOf(changed.keySet()),
                        forks,
                        host ->
                            SoleManifests.refusal(
                                host, changed.getOrDefault(host.name(), Set.of())))),
                refusals(fleet.each(snapshots, forks, host -> SnapshotTool.on(host).refusal())))
            .toList();
    return refusals.isEmpty()
        ? plan
        : new Plan(List.of(), refusals, plan.leftOut(), List.of(), new TreeSet<>());
  }

  private static Stream<Refusal> refusals(Map<String, Fleet.Outcome<Optional<Refusal>>> answers) {
    return new TreeMap<>(answers)
        .values().stream()
            .flatMap(outcome ->
                outcome instanceof Fleet.Outcome.Done<Optional<Refusal>>(var refusal)
                    ? refusal.stream()
                    : Stream.empty());
  }
}
