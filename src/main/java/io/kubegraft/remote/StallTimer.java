package io.kubegraft.remote;

import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.Optional;

/// Detects a transfer that waits too long for its host. It runs only while the host is expected to
/// accept or send data, so a slow line or a slow local source never trips it.
final class StallTimer {
  static final Duration LIMIT = Duration.ofSeconds(60);

  /// A host may work this many times longer before the first byte that it sends, or after the last
  /// byte that it receives: it exports an image, or flushes a file to a slow disk.
  private static final int PROCESSING_FACTOR = 10;

  private final Optional<Duration> limit;
  private volatile Optional<Deadline> end = Optional.empty();

  private StallTimer(Optional<Duration> limit) {
    this.limit = limit;
  }

  static StallTimer of(Duration limit) {
    return new StallTimer(Optional.of(limit));
  }

  /// For a command that may be silent until its deadline.
  static StallTimer none() {
    return new StallTimer(Optional.empty());
  }

  void awaitData() {
    end = limit.map(Deadline::in);
  }

  void awaitProcessing() {
    end = limit.map(it -> Deadline.in(it.multipliedBy(PROCESSING_FACTOR)));
  }

  void pause() {
    end = Optional.empty();
  }

  /// The deadline that has passed, if any.
  Optional<Deadline> expired() {
    return end.filter(Deadline::passed);
  }

  /// When to call {@link #expired} again.
  Deadline nextCheck(Deadline deadline) {
    return limit.map(it -> deadline.atMost(it.dividedBy(60))).orElse(deadline);
  }
}
