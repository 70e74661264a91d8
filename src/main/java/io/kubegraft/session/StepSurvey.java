package io.kubegraft.session;

import io.kubegraft.cluster.host.WayToApi;
import io.kubegraft.graft.etcd.SnapshotTool;
import io.kubegraft.graft.step.SoleManifests;
import io.kubegraft.observe.host.ProxiedProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.Detours;
import io.kubegraft.plan.controlplane.SecondManifests;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Asks the hosts of a plan's steps for what would stop those steps, whatever the operation: {@link
/// SecondManifests}, a missing {@link SnapshotTool}, and a kubelet's {@link Detours}.
public final class StepSurvey {
  private StepSurvey() {}

  /// The plan, or its refusal. A host that does not answer now is asked by its step.
  public static Plan admitted(Plan plan, Fleet fleet, int forks) {
    Map<String, Set<String>> changed = SecondManifests.changedBy(plan.steps());
    List<String> snapshots =
        plan.steps().stream()
            .filter(step ->
                step.action().has(Effect.TakesSnapshot.class)
                    || step.action().has(Effect.WritesBackup.class))
            .map(Step::host)
            .distinct()
            .toList();
    Map<String, String> moved = kubeletsServers(plan);
    List<Refusal> refusals =
        Stream.of(
                fleet.each(
                    List.copyOf(changed.keySet()),
                    forks,
                    host ->
                        SoleManifests.refusal(host, changed.getOrDefault(host.name(), Set.of()))),
                fleet.each(snapshots, forks, host -> SnapshotTool.on(host).refusal()),
                fleet.each(
                    List.copyOf(moved.keySet()),
                    forks,
                    host -> detour(host, moved.getOrDefault(host.name(), ""))))
            .flatMap(StepSurvey::refusals)
            .toList();
    return refusals.isEmpty()
        ? plan
        : new Plan(List.of(), refusals, plan.leftOut(), List.of(), new TreeSet<>());
  }

  /// By host, the URL to which a step points its kubelet.
  private static Map<String, String> kubeletsServers(Plan plan) {
    Map<String, String> servers = new TreeMap<>();
    for (Step step : plan.steps()) {
      step.action()
          .effect(Effect.RedirectsKubelet.class)
          .ifPresent(redirect -> servers.put(step.host(), redirect.url()));
    }
    return servers;
  }

  private static Optional<Refusal> detour(Host host, String url) {
    WayToApi way = new WayToApi(ProxiedProbe.programs(host), Optional.empty());
    return new Detours(Map.of(host.name(), way), HostPort.afterScheme(url)).kubelets();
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
