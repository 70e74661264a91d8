package io.kubegraft.graft.checks;

import io.kubegraft.cluster.checks.Baseline;
import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.cluster.checks.HostChange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Runs checks against a cluster, once and without judging them. Safe for use by many threads.
public interface CheckProbes {
  /// Which checks to run.
  ///
  /// @param wholeCluster whether to read every lease, workload and failed pod. That takes seconds
  ///   in a large cluster, so a wave of workers reads only its own
  /// @param change adds its node's kubelet, lease, pods and workloads
  /// @param podOnChangedNode whether the test pod runs there instead of on the coordinator
  /// @param excludedNodes those that are not expected to work now
  /// @param times empty before the run
  /// @param wanted asked for each check, and for `Check.of(kind)` before a kind is read at all
  record Scope(
      boolean wholeCluster,
      Optional<HostChange> change,
      boolean podOnChangedNode,
      Set<String> excludedNodes,
      Optional<Baseline.Times> times,
      Predicate<Check> wanted) {

    public static Scope beforeRun(Set<String> excludedNodes) {
      return new Scope(true, Optional.empty(), false, excludedNodes, Optional.empty(), _ -> true);
    }

    Scope only(Predicate<Check> selected) {
      return new Scope(
          wholeCluster, change, podOnChangedNode, excludedNodes, times, wanted.and(selected));
    }

    Optional<Instant> changesSince() {
      return times.map(Baseline.Times::suspects);
    }

    boolean wants(Check.Kind kind) {
      return wanted.test(Check.of(kind));
    }
  }

  /// A check that can't run has an unknown result; nothing is thrown for it.
  List<CheckResult> run(Scope scope);

  /// See {@link HostChange#workloads}.
  Map<String, String> readyWorkloadsOn(String node);

  /// The audiences of the token that the API servers must accept.
  List<String> tokenAudiences();

  /// Replaces that token with a new one for these audiences.
  void reissueToken(List<String> audiences);
}
