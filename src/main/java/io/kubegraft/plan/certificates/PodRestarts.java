package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.PodInfo;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TrustAction;
import java.util.List;
import java.util.Optional;

/// The step that restarts the pods which ask the API, by the rules of a drain.
final class PodRestarts {

  private PodRestarts() {}

  static Step step(
      StepList.Section section,
      String coordinator,
      TrustAction.RestartPods action,
      List<PodInfo> pods,
      List<Step> after) {
    return section.add(
        coordinator,
        action,
        pods.isEmpty()
            ? Disruption.none()
            : new Disruption.Evicts(PodInfo.workloads(pods), "their nodes"),
        action.rootCa().isEmpty()
            ? "some programs read their token only once"
            : "most programs read the CA only once",
        after);
  }

  /// Before the first step, not in the middle of a rotation.
  static Optional<Refusal> refusal(List<Step> steps, List<PodInfo> pods, Eviction eviction) {
    return steps.stream()
        .filter(step -> step.action() instanceof TrustAction.RestartPods)
        .findFirst()
        .flatMap(step -> Evictions.heldBack(step.host(), pods, eviction))
        .map(held ->
            new Refusal(
                held.code(),
                "pods that ask the API must restart, and " + held.what(),
                held.next()));
  }
}
