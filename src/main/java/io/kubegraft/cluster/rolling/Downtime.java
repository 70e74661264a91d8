package io.kubegraft.cluster.rolling;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// When the applications were down during a run.
///
/// @param services how many were up at some time, and so were watched
/// @param probes the URLs that were requested
/// @param unmeasured times in which no API server reported on the Services
public record Downtime(
    int services, List<String> probes, List<Interval> outages, List<Interval> unmeasured) {

  /// @param name `namespace/name` of a Service, or a URL; empty for an unmeasured time
  /// @param until the end of the measurement if it is not over
  /// @param exact false if it began or ended in an unmeasured time, and so may have been longer
  /// @param announced whether the plan or the operator expected it
  /// @param steps the IDs of a few steps that ran when it began
  public record Interval(
      String name,
      Instant from,
      Instant until,
      boolean over,
      boolean exact,
      boolean announced,
      List<String> steps) {
    public Duration length() {
      return Duration.between(from, until);
    }
  }
}
