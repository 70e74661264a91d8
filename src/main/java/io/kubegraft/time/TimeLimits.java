package io.kubegraft.time;

import java.time.Duration;

/// `--timeout-factor`. Time limits are written for ordinary hosts, and stretched where they are
/// applied. A process carries out one command, so it has one factor.
public final class TimeLimits {
  public static final int LARGEST_FACTOR = 100;

  private static volatile int factor = 1;

  private TimeLimits() {}

  public static void stretchBy(int times) {
    factor = times;
  }

  public static int factor() {
    return factor;
  }

  public static Duration stretched(Duration limit) {
    return limit.multipliedBy(factor);
  }
}
