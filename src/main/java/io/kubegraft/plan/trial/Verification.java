package io.kubegraft.plan.trial;

import io.kubegraft.cluster.checks.CheckResult;
import java.util.List;

/// What `kubegraft verify` has found.
///
/// @param nodes that were tried
/// @param untried nodes of the cluster that the inventory does not have, where all were asked for
/// @param checks the cluster checks
public record Verification(
    List<String> nodes, Verdict verdict, List<String> untried, List<CheckResult> checks) {
  public Verification {
    checks = List.copyOf(checks);
    nodes = List.copyOf(nodes);
    untried = List.copyOf(untried);
  }

  public boolean passed() {
    return verdict.faults().isEmpty() && controlPlaneFailures().isEmpty();
  }

  /// Without a baseline, other failed checks may be an application's own business, and are notes.
  public List<CheckResult> controlPlaneFailures() {
    return checks.stream()
        .filter(
            it -> it.status() == CheckResult.Status.FAILED && it.check().kind().isOfControlPlane())
        .toList();
  }
}
