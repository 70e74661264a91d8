package io.kubegraft.cluster.checks;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// What a run has done to one host, as far as it can explain a failed check.
///
/// @param node the host's node, if it has one
/// @param what the step, in the plan's words
/// @param clusterWide whether it can affect other nodes, as a change of an API server can
/// @param inTurn whether it is one of several steps between a cordon and an uncordon
/// @param workloads those that had a ready pod on the node: `namespace/name` to the pod's owner as
///   `Kind/name`
/// @param verified when the checks passed after it
public record HostChange(
    String host,
    String node,
    String what,
    boolean clusterWide,
    boolean inTurn,
    Map<String, String> workloads,
    Instant opened,
    Optional<Instant> verified) {
  /// What a change can explain was seen to work at most this long before it.
  public static final Duration LEAD_TIME = Duration.ofMinutes(2);

  /// Effects such as a soft eviction show late. After this time, a failure is more likely to be a
  /// coincidence, which a run of several hours always meets.
  private static final Duration SUSPECT_FOR = Duration.ofMinutes(10);

  public HostChange withVerified(Optional<Instant> time) {
    return new HostChange(host, node, what, clusterWide, inTurn, workloads, opened, time);
  }

  public boolean isSuspectAt(Instant now) {
    return verified.isEmpty() || verified.get().plus(SUSPECT_FOR).isAfter(now);
  }
}
