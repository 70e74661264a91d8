package io.kubegraft.graft.checks;

import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.time.Clock;
import io.kubegraft.time.Deadline;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Repeats failed checks until each has passed once, or one has failed for longer than its kind
/// needs to recover from a harmless restart.
///
/// @param workloadLimit `--drain-timeout`
record RegressionWait(CheckProbes probes, Clock clock, Duration workloadLimit) {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// @param results the latest of each check
  /// @param regressions empty if the checks have passed
  record Outcome(List<CheckResult> results, List<CheckResult> regressions) {}

  /// Runs all checks without a baseline. One lost request, or a controller that has just restarted,
  /// must not exempt a check for a whole run.
  List<CheckResult> firstResults(Set<String> excludedNodes) {
    CheckProbes.Scope scope = CheckProbes.Scope.beforeRun(excludedNodes);
    List<CheckResult> results = new ArrayList<>(probes.run(scope));
    Deadline election = Deadline.in(Duration.ofSeconds(30), clock);
    for (int attempt = 1; ; attempt++) {
      Set<Check.Kind> kinds = EnumSet.noneOf(Check.Kind.class);
      for (CheckResult result : results) {
        if (deservesRetry(result, attempt, election)) {
          kinds.add(result.check().kind());
        }
      }
      if (kinds.isEmpty() && !Thread.currentThread().isInterrupted()) {
        return results;
      }
      pause();
      results.removeIf(it -> kinds.contains(it.check().kind()));
      results.addAll(probes.run(scope.only(check -> kinds.contains(check.kind()))));
    }
  }

  private static boolean deservesRetry(CheckResult result, int attempt, Deadline election) {
    Check.Kind kind = result.check().kind();
    boolean failed = result.status() == CheckResult.Status.FAILED;
    if (failed && (kind == Check.Kind.SCHEDULER || kind == Check.Kind.CONTROLLER_MANAGER)) {
      return !election.passed();
    }
    // These only read a status, which a second read would not change.
    boolean status = kind == Check.Kind.WORKLOAD || kind == Check.Kind.NODE_LEASE;
    return attempt == 1
        && (result.status() == CheckResult.Status.UNKNOWN
            || (failed && !status && result.isWorthReporting()));
  }

  /// @param blame selects the regressions among results
  Outcome await(
      CheckProbes.Scope scope, UnaryOperator<List<CheckResult>> blame, Work.Progress progress) {
    long start = clock.nanos();
    Map<Check.Kind, List<CheckResult>> latest = new EnumMap<>(Check.Kind.class);
    List<CheckResult> results = probes.run(scope);
    List<CheckResult> failing = blame.apply(results);
    while (true) {
      latest.putAll(results.stream().collect(Collectors.groupingBy(it -> it.check().kind())));
      Duration waited = clock.since(start);
      if (failing.isEmpty() || failing.stream().anyMatch(it -> waited.compareTo(limit(it)) >= 0)) {
        return new Outcome(latest.values().stream().flatMap(List::stream).toList(), failing);
      }
      progress.at("waiting: " + failing.getFirst().inWords());
      pause();
      Set<Check> pending = failing.stream().map(CheckResult::check).collect(Collectors.toSet());
      Set<Check.Kind> kinds =
          failing.stream().map(it -> it.check().kind()).collect(Collectors.toSet());
      kinds.forEach(latest::remove);
      results = probes.run(scope.only(check -> kinds.contains(check.kind())));
      failing = blame.apply(results).stream().filter(it -> isPending(it, pending)).toList();
    }
  }

  /// `Check.of(kind)` is the result of a whole kind that could not be read.
  private static boolean isPending(CheckResult result, Set<Check> pending) {
    Check whole = Check.of(result.check().kind());
    return pending.contains(result.check())
        || pending.contains(whole)
        || result.check().equals(whole);
  }

  private Duration limit(CheckResult result) {
    if (result.status() == CheckResult.Status.UNKNOWN) {
      return seconds(120);
    }
    return switch (result.check().kind()) {
      case EVICTION -> Duration.ZERO;
      // A ready API server has its keys, so waiting only prolongs the harm.
      case TOKEN -> seconds(10);
      // A kubelet caches a denial for 30 s.
      case KUBELET_LOGS -> seconds(40);
      case ENDPOINT, NODE_LEASE, OUTSIDE_DNS -> seconds(60);
      // These may wait for a pod that has moved, and for kube-proxy to reconnect.
      case AGGREGATED_API, WRITE, API_SERVICE, CLUSTER_DNS -> seconds(120);
      // These exit when they lose their lease, and then wait for the kubelet's back-off.
      case SCHEDULER, CONTROLLER_MANAGER -> seconds(200);
      case WORKLOAD -> workloadLimit;
    };
  }

  private static Duration seconds(long seconds) {
    return TimeLimits.stretched(Duration.ofSeconds(seconds));
  }

  private void pause() {
    try {
      clock.sleep(PAUSE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StepException(
          Code.INTERRUPTED, "interrupted during the cluster checks", Next.apply(), e);
    }
  }
}
