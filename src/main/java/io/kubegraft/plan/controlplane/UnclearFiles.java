package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.controlplane.ApiFront.Unclear;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Optional;

/// Files of keepalived and haproxy that are not understood are neither changed nor copied.
public final class UnclearFiles {
  private UnclearFiles() {}

  /// @param unclear what of a host's files may concern the API
  public static Optional<Refusal> refusal(String host, List<Unclear> unclear) {
    return unclear.stream()
        .findFirst()
        .map(first ->
            new Refusal(
                Code.VIRTUAL_ADDRESS,
                "%s: %s can't be interpreted, so a change could cut clients off from the API: %s"
                    .formatted(host, first.where(), first.why()),
                Next.words("on %s, at %s, %s".formatted(host, first.where(), first.change()))
                    .thenPlan()));
  }
}
