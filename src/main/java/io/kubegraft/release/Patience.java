package io.kubegraft.release;

import java.time.Duration;

/// How long is waited for a site, and how often it is asked.
///
/// @param silence after which a transfer counts as broken
/// @param pause before the second try; before each later one it is twice as long
/// @param tries in a row of which none got further
public record Patience(Duration silence, Duration pause, int tries) {
  public static final Patience USUAL =
      new Patience(Duration.ofMinutes(1), Duration.ofSeconds(1), 4);

  /// @param failures so far
  void pause(int failures) throws InterruptedException {
    Thread.sleep(pause.multipliedBy(1L << Math.min(failures - 1, 5)));
  }
}
