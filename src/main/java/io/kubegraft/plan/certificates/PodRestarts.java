package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The step that restarts the pods which ask the API, by the rules of a drain.
final class PodRestarts {

  private PodRestarts() {}

  static Step step(
      StepList.Section section,
      String coordinator,
      TrustAction.RestartPods action,
      ApiPods pods,
      List<Step> after) {
    return section.add(
        coordinator,
        action,
        pods.evictable().isEmpty()
            ? Disruption.none()
            : new Disruption.Evicts(PodInfo.workloads(pods.evictable()), "their nodes"),
        action.rootCa().isEmpty()
            ? "some applications read their token only at startup"
            : "most applications read the CA only at startup",
        after);
  }

  /// @param when the operator must have restarted what is left
  static List<Note> notes(ApiPods pods, String when) {
    List<Note> notes = new ArrayList<>();
    if (!pods.closedBudgets().isEmpty()) {
      notes.add(
          new Note(
              "these PodDisruptionBudgets allow no eviction now, and the run waits for them: "
                  + Many.names(pods.closedBudgets()),
              List.of(),
              Next.kubectl("get poddisruptionbudgets -A")));
    }
    if (!pods.left().isEmpty()) {
      notes.add(
          new Note(
              "these pods use the API and are not evicted: they or other pods of their workload are not ready, a Job or an operator owns them, their update strategy is OnDelete, they serve FUSE volumes, or they have emptyDir volumes (see --delete-emptydir-data). Restart them %s, through their operator or by draining their node; delete a DaemonSet's pod while its node is drained:"
                  .formatted(when),
              PodInfo.workloads(pods.left())));
    }
    return notes;
  }

  /// What is dropped can't be brought back, and these pods may have nothing else.
  ///
  /// @param takesPart of a node's name; false for one that the rotation ends without
  static Optional<Refusal> beforeTheDrop(ApiPods pods, Predicate<String> takesPart) {
    return Optional.of(
            pods.left().stream()
                .filter(pod -> !pod.node().isEmpty() && takesPart.test(pod.node()))
                .toList())
        .filter(left -> !left.isEmpty())
        .map(left ->
            new Refusal(
                Code.ROTATION,
                "these pods use the API and have not restarted during the rotation, so they may lose access:"
                    + Many.lines(PodInfo.workloads(left)),
                Next.words("restart them, through their operator or by draining their node")
                    .thenApply()
                    .then(
                        left.stream().anyMatch(pod -> !pod.scratch().isEmpty())
                            ? Next.applyWith("--delete-emptydir-data")
                                .as("evicts those with emptyDir volumes")
                            : Next.none())
                    .then(
                        Next.applyWith("--accept-old-pods")
                            .as("if they reload the CA and their token, or don't need the API"))));
  }

  static Optional<Note> afterAnExpiry(ApiPods pods) {
    return Optional.of(
            pods.left().stream().filter(pod -> pods.ofNetwork().contains(pod.id())).toList())
        .filter(left -> !left.isEmpty())
        .map(left ->
            new Note(
                "no pod can start or terminate while the pod network has the expired CA. If it is"
                    + " among these, delete its pods before you continue:",
                PodInfo.workloads(left)));
  }

  /// Before the first step, not in the middle of a rotation.
  static Optional<Refusal> refusal(List<Step> steps, ApiPods pods, Eviction eviction) {
    return steps.stream()
        .filter(step -> step.action() instanceof TrustAction.RestartPods)
        .findFirst()
        .flatMap(step -> Evictions.heldBack(step.host(), pods.evictable(), eviction))
        .map(held ->
            new Refusal(
                held.code(),
                "pods that use the API must restart, and " + held.what(),
                held.next()));
  }
}
