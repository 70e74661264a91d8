package io.kubegraft.plan;

import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.UpgradeAction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the steps of an upgrade come to.
///
/// @param versions that each part of the cluster takes, one after the other
/// @param kubelets by host, the version that it ends with
/// @param drains by host, how often it is drained
public record UpgradeWay(
    Map<String, List<String>> versions, Map<String, String> kubelets, Map<String, Integer> drains) {
  private static final String CONTROL_PLANES = "control planes";

  /// All empty if it is no upgrade.
  public static UpgradeWay of(Plan plan) {
    UpgradeWay way =
        new UpgradeWay(new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
    for (Step step : plan.steps()) {
      if (step.action() instanceof UpgradeAction.ControlPlane plane) {
        way.takes(CONTROL_PLANES, plane.version());
      } else if (step.action() instanceof UpgradeAction.Kubelet kubelet) {
        way.takes("kubelets", kubelet.version());
        way.kubelets.put(step.host(), kubelet.version());
      } else if (step.action() instanceof CompanionAction action) {
        way.takes(action.companion().title(), action.to());
      } else if (step.action() instanceof TurnAction.Drain) {
        way.drains.merge(step.host(), 1, Integer::sum);
      }
    }
    return way;
  }

  private void takes(String part, String version) {
    List<String> taken = versions.computeIfAbsent(part, _ -> new ArrayList<>());
    if (!taken.contains(version)) {
      taken.add(version);
    }
  }

  /// That the control planes end with.
  public Optional<String> kubernetes() {
    return Optional.ofNullable(versions.get(CONTROL_PLANES)).map(List::getLast);
  }
}
