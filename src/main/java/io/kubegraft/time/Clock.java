package io.kubegraft.time;

import java.time.Duration;

/// A clock that nobody sets. A test gives another one, in which minutes pass at once.
public interface Clock {
  Clock SYSTEM =
      new Clock() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void sleep(Duration time) throws InterruptedException {
          Thread.sleep(time);
        }
      };

  long nanos();

  void sleep(Duration time) throws InterruptedException;

  /// @param nanos an earlier reading
  default Duration since(long nanos) {
    return Duration.ofNanos(nanos() - nanos);
  }
}
