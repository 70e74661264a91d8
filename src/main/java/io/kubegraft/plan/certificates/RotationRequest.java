package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.plan.step.Eviction;
import java.util.Set;

/// What the operator asks of `certs rotate`.
///
/// @param back whether the old one is to stay after all
/// @param finish whether the one that is not in use may go
/// @param without workers and nodes that a round may end without
/// @param oldPods whether `--finish` may lock out pods that were not restarted
public record RotationRequest(
    Rotated what,
    boolean back,
    boolean finish,
    Set<String> without,
    Eviction eviction,
    boolean oldPods) {

  public RotationRequest {
    without = Set.copyOf(without);
  }

  /// The rotation that has begun, in the direction that is asked for.
  public Rotation goesOnWith(Rotation begun) {
    return finish || !begun.canTurn() ? begun : begun.toward(back);
  }
}
