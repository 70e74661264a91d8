package io.kubegraft.time;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Time passes only while somebody sleeps.
public final class TestClock implements Clock {
  private final AtomicLong nanos = new AtomicLong();

  @Override
  public long nanos() {
    return nanos.get();
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    nanos.addAndGet(time.toNanos());
  }
}
