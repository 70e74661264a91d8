package io.kubegraft.graft.rolling;

import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.rolling.PodState;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.plan.step.WorkloadTerms;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The workloads that lose pods with a node that leaves for good, and how many were ready before.
public final class Replacements {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final KubeApi api;
  private final WorkloadTerms terms;

  /// By one pod of each workload.
  private final Map<PodInfo, Integer> readyBefore = new LinkedHashMap<>();

  public Replacements(KubeApi api, WorkloadTerms terms, List<PodInfo> leaving) {
    this.api = api;
    this.terms = terms;
    Set<String> seen = new HashSet<>();
    for (PodInfo pod : leaving) {
      if (pod.isReplica() && terms.protects(pod.workload()) && seen.add(pod.workload())) {
        api.workloads().owning(pod).ifPresent(it -> readyBefore.put(pod, it.ready()));
      }
    }
  }

  /// Waits until each is as ready as before. With one node less, a workload may have no place for a
  /// pod any more, so pods that the scheduler has rejected are not waited for.
  public void await(Next rollBack, Work.Progress progress) {
    boolean any = !readyBefore.isEmpty();
    Optional<String> timeout =
        Waiting.exactly(Duration.ofSeconds(terms.seconds()), PAUSE, progress)
            .eager()
            .timeout(
                () -> {
                  readyBefore.entrySet().removeIf(it -> isBack(it.getKey(), it.getValue()));
                  return Optional.of(
                          "evicted pods have no ready replacement: " + Many.names(names()))
                      .filter(_ -> !readyBefore.isEmpty());
                },
                Next.apply());
    if (timeout.isPresent()) {
      throw new StepException(
          Code.LAST_REPLICA,
          timeout.get(),
          Next.kubectl("get pods -A -o wide")
              .as("shows which are not ready")
              .then(rollBack)
              .then(WorkloadPolicy.override(names())));
    }
    if (any) {
      WorkloadGate.awaitPropagation();
    }
  }

  private List<String> names() {
    return readyBefore.keySet().stream().map(PodInfo::workload).sorted().toList();
  }

  private boolean isBack(PodInfo pod, int before) {
    return api.workloads()
        .owning(pod)
        .map(workload -> {
          long wanted = Math.min(before, workload.wanted());
          List<PodState> pods = api.workloads().pods(pod, workload, _ -> false);
          long placeless = pods.stream().filter(PodState::unschedulable).count();
          return pods.stream().filter(PodState::ready).count()
              >= Math.min(wanted, workload.wanted() - placeless);
        })
        .orElse(true);
  }
}
