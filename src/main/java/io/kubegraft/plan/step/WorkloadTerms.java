package io.kubegraft.plan.step;

import io.kubegraft.cluster.rolling.PodInfo;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// What a run may do to workloads: what its plan has announced, and what the operator has accepted.
///
/// @param accepted workloads, Services and DaemonSets that are never waited for
/// @param unavoidable workloads that may lose their last ready pod although they have replicas
/// @param announced workloads whose outage is in the plan
/// @param surged single-replica Deployments that get a second pod before the first is evicted
/// @param seconds how long a workload is waited for
public record WorkloadTerms(
    Set<String> accepted,
    Set<String> unavoidable,
    Set<String> announced,
    Set<String> surged,
    int seconds) {
  public static WorkloadTerms of(WorkloadPolicy policy, List<Impact> impacts, List<Step> steps) {
    Set<String> accepted = new HashSet<>(policy.accepted());
    for (Step step : steps) {
      step.action()
          .effect(Effect.EndsTurn.class)
          .ifPresent(turn -> accepted.addAll(turn.acceptedDaemonSets()));
    }
    return new WorkloadTerms(
        accepted,
        names(impacts, kind -> kind == Impact.Kind.NO_OTHER_NODE || kind == Impact.Kind.SAME_NODE),
        names(impacts, Impact.Kind::isOutage),
        names(impacts, kind -> kind == Impact.Kind.SURGED),
        policy.seconds());
  }

  private static Set<String> names(List<Impact> impacts, Predicate<Impact.Kind> which) {
    return impacts.stream()
        .filter(impact -> which.test(impact.kind()))
        .map(Impact::name)
        .collect(Collectors.toSet());
  }

  public boolean protects(String workload) {
    return !accepted.contains(workload) && !unavoidable.contains(workload);
  }

  /// Whether the outage of a Service is expected.
  ///
  /// @param pods the names of its last endpoints
  public boolean expects(String service, Collection<String> pods) {
    String namespace = service.substring(0, service.indexOf('/') + 1);
    return accepted.contains(service)
        || announced.contains(service)
        || pods.stream()
            .flatMap(pod -> PodInfo.possibleWorkloads(namespace + pod).stream())
            .anyMatch(name -> announced.contains(name) || accepted.contains(name));
  }
}
