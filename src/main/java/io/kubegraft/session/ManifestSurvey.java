package io.kubegraft.session;

import io.kubegraft.graft.step.SoleManifests;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.SecondManifests;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.remote.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Looks for {@link SecondManifests} on the hosts whose static pods a plan changes.
public final class ManifestSurvey {
  private ManifestSurvey() {}

  /// The plan, or its refusal. A host that does not answer now is asked by its step.
  public static Plan admitted(Plan plan, Fleet fleet, int forks) {
    Map<String, Set<String>> changed = SecondManifests.changedBy(plan.steps());
    List<Refusal> refusals = new ArrayList<>();
    new TreeMap<>(
            fleet.each(
                List.copyOf(changed.keySet()),
                forks,
                host -> SoleManifests.refusal(host, changed.getOrDefault(host.name(), Set.of()))))
        .values()
        .forEach(outcome -> {
          if (outcome instanceof Fleet.Outcome.Done<Optional<Refusal>>(var refusal)) {
            refusal.ifPresent(refusals::add);
          }
        });
    return refusals.isEmpty()
        ? plan
        : new Plan(List.of(), refusals, plan.leftOut(), List.of(), new TreeSet<>());
  }
}
