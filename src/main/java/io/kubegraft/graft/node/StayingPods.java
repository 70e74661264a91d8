package io.kubegraft.graft.node;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.api.EndingPods.Cause;
import io.kubegraft.observe.api.Pods;
import io.kubegraft.plan.step.Many;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Adds to a wait that has failed why each pod that was told to end is still there.
final class StayingPods {
  private StayingPods() {}

  /// @param waitedFor asked with `namespace/name`
  static StepException explain(
      StepException failed, Pods pods, String node, Predicate<String> waitedFor) {
    if (failed.code() == Code.INTERRUPTED) {
      return failed;
    }
    Map<String, Cause> causes = new TreeMap<>();
    try {
      causes.putAll(pods.ending().on(node));
    } catch (KubernetesClientException _) {
      // The wait has said that the API does not answer.
      return failed;
    }
    causes.keySet().removeIf(waitedFor.negate());
    Map<String, List<String>> byCause = new TreeMap<>();
    causes.forEach(
        (pod, cause) -> byCause.computeIfAbsent(cause.why(), _ -> new ArrayList<>()).add(pod));
    return new StepException(
        failed.code(),
        failed.getMessage()
            + Many.lines(
                byCause.entrySet().stream()
                    .map(each -> Many.names(each.getValue()) + ": " + each.getKey())
                    .toList()),
        Next.all(causes.values().stream().limit(Many.LINES).map(Cause::next)).then(failed.next()),
        failed);
  }
}
