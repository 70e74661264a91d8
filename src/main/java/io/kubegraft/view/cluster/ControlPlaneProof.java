package io.kubegraft.view.cluster;

import io.kubegraft.cluster.Availability;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Step;
import io.kubegraft.view.run.RunLog;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What a run that touched control planes or etcd proves beside the nodes. Empty is what could not
/// be read.
///
/// @param took how long each member needed for a read that a quorum agreed to, by member ID
/// @param felt what clients felt all through the run
public record ControlPlaneProof(
    Optional<EtcdState> etcd,
    Map<String, Duration> took,
    Optional<List<ApiServer>> servers,
    Optional<Availability> felt) {
  public ControlPlaneProof {
    took = Map.copyOf(took);
    servers = servers.map(List::copyOf);
  }

  /// Where the snapshot lies that was taken before anything changed, in its step's own words. One
  /// on a host that has left is named only if there is no other.
  static Optional<String> snapshot(Proof proof) {
    Set<String> left =
        proof.steps().stream()
            .map(RunLog.Entry::step)
            .filter(step -> step.action().has(Effect.RemovesHost.class))
            .map(Step::host)
            .collect(Collectors.toSet());
    return proof.steps().stream()
        .filter(entry -> entry.step().action().has(Effect.TakesSnapshot.class))
        .filter(entry ->
            switch (entry.ending()) {
              case DONE, UNCHANGED -> true;
              case FAILED, SKIPPED -> false;
            })
        .sorted(Comparator.comparing(entry -> left.contains(entry.step().host())))
        .map(RunLog.Entry::text)
        .findFirst();
  }
}
