package io.kubegraft.plan.trial;

import java.util.List;

/// What `kubegraft verify` has found.
///
/// @param nodes that were tried
/// @param untried nodes of the cluster that the inventory does not have, where all were asked for
public record Verification(List<String> nodes, Verdict verdict, List<String> untried) {
  public Verification {
    nodes = List.copyOf(nodes);
    untried = List.copyOf(untried);
  }

  public boolean passed() {
    return verdict.faults().isEmpty();
  }
}
