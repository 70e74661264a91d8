package io.kubegraft.graft.step;

import io.kubegraft.remote.RemoteException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Keeps postponing a timer on a host, which then fires only if kubegraft dies or loses its
/// connection.
public final class Heartbeat implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Heartbeat.class.getName());

  private final CountDownLatch closed = new CountDownLatch(1);

  /// @param retries whether to continue after a failed beat; not for a host that may be rebooting
  public Heartbeat(Duration interval, boolean retries, Runnable beat) {
    Thread.ofVirtual()
        .start(() -> {
          try {
            boolean alive = true;
            while (alive && !closed.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
              alive = beat(beat) || retries;
            }
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private synchronized boolean beat(Runnable beat) {
    try {
      if (closed.getCount() > 0) {
        beat.run();
      }
      return true;
    } catch (RemoteException e) {
      LOG.log(System.Logger.Level.INFO, "a heartbeat failed: {0}", e.getMessage());
      return false;
    }
  }

  /// Waits for a beat that is under way, so none restarts a timer that the caller stops next.
  @Override
  public synchronized void close() {
    closed.countDown();
  }
}
