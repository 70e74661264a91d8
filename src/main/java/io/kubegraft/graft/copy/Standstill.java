package io.kubegraft.graft.copy;

import io.kubegraft.time.Clock;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Waits for both ends of a copy as long as something moves: a slow line is no failure, one that
/// stands still is.
final class Standstill {
  /// How long nothing may move. Twice that before the first byte, for a login that takes its time.
  static final Duration LIMIT = Duration.ofSeconds(60);

  /// And that many times as long behind the last byte, for what the receiver makes of them: layers
  /// are unpacked, disks are slow.
  private static final int TO_FINISH = 10;

  private Standstill() {}

  /// What moves.
  interface Flow {
    /// Bytes so far.
    long total();

    /// Whether all has been sent.
    boolean sentWhole();
  }

  /// Whether both came to an end, be it a bad one, while something moved.
  static boolean haveEnded(List<? extends Future<?>> ends, Flow flow, Duration limit)
      throws InterruptedException {
    long seen = 0;
    long since = Clock.SYSTEM.nanos();
    for (Future<?> end : ends) {
      while (!hasEnded(end, limit)) {

        if (flow.total() != seen) {
          seen = flow.total();
          since = Clock.SYSTEM.nanos();
        } else if (Clock.SYSTEM
                .since(since)
                .compareTo(TimeLimits.stretched(limit.multipliedBy(patience(flow))))
            > 0) {
          return false;
        }
      }
    }
    return true;
  }

  private static int patience(Flow flow) {
    if (flow.sentWhole()) {
      return TO_FINISH;
    }
    return flow.total() == 0 ? 2 : 1;
  }

  private static boolean hasEnded(Future<?> end, Duration limit) throws InterruptedException {
    try {
      end.get(Math.min(1000, limit.toMillis()), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      // Read again, with its cause, by whoever asks for the result.
      return true;
    }
  }
}
