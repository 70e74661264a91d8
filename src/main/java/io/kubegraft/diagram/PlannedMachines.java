package io.kubegraft.diagram;

import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.UpgradeWay;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the steps of a plan add: machines, and parts of machines that are there already; and which
/// machines they take out.
final class PlannedMachines {
  private final ClusterSpec spec;
  private final Plan plan;

  PlannedMachines(ClusterSpec spec, Plan plan) {
    this.spec = spec;
    this.plan = plan;
  }

  Diagram addedTo(Diagram now) {
    Map<String, Machine> machines = new LinkedHashMap<>();
    now.machines().forEach(machine -> machines.put(machine.host(), machine));
    for (Step step : plan.steps()) {
      List<Part.Kind> added = added(step.action());
      if (!added.isEmpty()) {
        machines.computeIfAbsent(
            step.host(), host -> absent(host, State.PLANNED, State.PLANNED.word(), List.of()));
        machines.computeIfPresent(
            step.host(), (_, machine) -> machine.and(parts(added, State.PLANNED)));
      }
    }
    for (String host : plan.leavers()) {
      machines.computeIfPresent(host, (_, machine) -> machine.with(State.LEAVING));
    }
    for (Step step : plan.steps()) {
      if (step.action().has(Effect.RemovesMember.class)
          && !step.action().has(Effect.RemovesHost.class)) {
        machines.computeIfPresent(step.host(), (_, machine) -> machine.leavingEtcd());
      }
    }
    for (LeftOut left : plan.leftOut()) {
      machines.computeIfAbsent(left.host(), host -> leftOut(host, left.what()));
    }
    UpgradeWay way = UpgradeWay.of(plan);
    way.kubelets().forEach((host, to) -> machines.computeIfPresent(host, (_, it) -> it.at(to)));
    return new Diagram(
        "After the plan",
        now.cluster(),
        way.kubernetes().orElse(now.version()),
        etcd().map(EtcdShape::inWords).orElse(now.etcd()),
        now.access(),
        List.copyOf(machines.values()));
  }

  private static List<Part.Kind> added(Action action) {
    Optional<Effect.JoinsControlPlane> join = action.effect(Effect.JoinsControlPlane.class);
    if (join.isPresent()) {
      return join.get().becomesWorker()
          ? List.of(Part.Kind.CONTROL_PLANE, Part.Kind.WORKER)
          : List.of(Part.Kind.CONTROL_PLANE);
    }
    if (action.has(Effect.PromotesLearner.class)) {
      return List.of(Part.Kind.ETCD_VOTER);
    }
    return action.has(Effect.JoinsWorker.class) ? List.of(Part.Kind.WORKER) : List.of();
  }

  private static List<Part> parts(List<Part.Kind> kinds, State state) {
    return kinds.stream().map(kind -> new Part(kind, state)).toList();
  }

  private Machine absent(String host, State state, String status, List<Part.Kind> kinds) {
    return new Machine(
        host, spec.host(host).flatMap(HostSpec::address), "", state, status, parts(kinds, state));
  }

  private Machine leftOut(String host, String why) {
    List<Part.Kind> kinds = new ArrayList<>();
    spec.host(host)
        .map(HostSpec::roles)
        .orElse(Set.of())
        .forEach(role ->
            kinds.add(
                switch (role) {
                  case CONTROL_PLANE -> Part.Kind.CONTROL_PLANE;
                  case ETCD -> Part.Kind.ETCD_VOTER;
                  case WORKER -> Part.Kind.WORKER;
                }));
    return absent(host, State.FAILED, "skipped: " + why.lines().findFirst().orElse(""), kinds);
  }

  /// How many vote in the end; empty where the plan changes nothing of it.
  private Optional<EtcdShape> etcd() {
    return plan.disruptions().stream()
        .flatMap(disruption ->
            disruption instanceof Disruption.ChangesMembership change
                ? Stream.of(change.after())
                : Stream.empty())
        .reduce((_, last) -> last);
  }
}
