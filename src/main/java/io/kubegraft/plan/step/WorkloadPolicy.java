package io.kubegraft.plan.step;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/// What the operator has asked for applications during a run.
///
/// @param surge `--surge`
/// @param accepted `namespace/name` of the workloads and Services of `--accept-downtime`
/// @param seconds how long a workload is waited for: `--drain-timeout`
public record WorkloadPolicy(boolean surge, Set<String> accepted, int seconds) {
  public static final WorkloadPolicy DEFAULT = new WorkloadPolicy(false, Set.of(), 300);

  public WorkloadPolicy {
    accepted = Set.copyOf(accepted);
  }

  /// The advice for a run that has stopped to protect these.
  public static Next override(Collection<String> names) {
    return Next.applyWith(
            names.stream()
                .distinct()
                .sorted()
                .map(name -> "--accept-downtime " + Shell.word(name))
                .collect(Collectors.joining(" ")))
        .as("if an outage is acceptable");
  }
}
