package io.kubegraft.graft.step;

import io.kubegraft.observe.host.ManifestProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.SecondManifests;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Looks on hosts for {@link SecondManifests}: for the plan of any operation, and again in a step.
public final class SoleManifests {
  private SoleManifests() {}

  /// The plan, or its refusal. A host that does not answer now is asked by its step.
  public static Plan admitted(Plan plan, Fleet fleet, int forks) {
    Map<String, Set<String>> changed = SecondManifests.changedBy(plan.steps());
    List<Refusal> refusals = new ArrayList<>();
    new TreeMap<>(
            fleet.each(
                List.copyOf(changed.keySet()),
                forks,
                host -> refusal(host, changed.getOrDefault(host.name(), Set.of()))))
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

  /// @param changed names of manifests, without their ending
  public static void demand(Host host, Collection<String> changed) {
    refusal(host, changed)
        .ifPresent(why -> {
          throw new StepException(why.code(), why.what(), why.next());
        });
  }

  private static Optional<Refusal> refusal(Host host, Collection<String> changed) {
    return SecondManifests.refusal(host.name(), changed, ManifestProbe.read(host));
  }
}
