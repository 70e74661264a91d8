package io.kubegraft.cluster.host;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;

/// What came of looking at a host.
public sealed interface HostState {
  record Seen(HostFacts facts) implements HostState {}

  /// @param problem why nothing is known of it
  record Unreachable(Problem problem) implements HostState {}

  static HostState notLookedAt() {
    return new Unreachable(new Problem(Code.HOST_UNKNOWN, "it was not checked", Next.none()));
  }
}
