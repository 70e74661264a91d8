package io.kubegraft.time;

import java.time.Duration;

/// A point in time by which something must have ended.
///
/// @param total what was granted, for messages
public record Deadline(Clock clock, long endNanos, Duration total) {
  /// Stretched by {@link TimeLimits}.
  public static Deadline in(Duration limit) {
    return in(limit, Clock.SYSTEM);
  }

  public static Deadline in(Duration limit, Clock clock) {
    return exactly(TimeLimits.stretched(limit), clock);
  }

  /// Not stretched: for a limit that the operator sets by an option of its own, or for the age of
  /// something that is read again now and then.
  public static Deadline exactly(Duration limit) {
    return exactly(limit, Clock.SYSTEM);
  }

  private static Deadline exactly(Duration limit, Clock clock) {
    return new Deadline(clock, clock.nanos() + limit.toNanos(), limit);
  }

  /// As long again, from now.
  public Deadline renewed() {
    return exactly(total, clock);
  }

  /// The earlier of this one and `limit` from now.
  public Deadline atMost(Duration limit) {
    return limit.toNanos() < nanos() ? exactly(limit, clock) : this;
  }

  public long nanos() {
    return Math.max(0, endNanos - clock.nanos());
  }

  public Duration left() {
    return Duration.ofNanos(nanos());
  }

  /// At least 1, since many APIs take 0 for "for ever".
  public long millis() {
    return Math.max(1, left().toMillis());
  }

  public boolean passed() {
    return nanos() == 0;
  }

  public String said() {
    return total.toMillis() % 1000 == 0 ? total.toSeconds() + " s" : total.toMillis() + " ms";
  }
}
