package io.kubegraft.session;

import io.kubegraft.observe.LiveCluster;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Step;
import io.kubegraft.remote.Fleet;
import io.kubegraft.run.ClusterLock;
import io.kubegraft.run.ClusterLock.LockedException;
import io.kubegraft.run.RunLock;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The cluster's lock for a run that begins while there is no API: it is taken as soon as an API
/// server answers, so that no other run starts in the middle of this one.
final class LateLock implements RunLock {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration FIRST_TRY = Duration.ofSeconds(3);

  private final Fleet fleet;
  private final List<String> controlPlanes;
  private final String holder;
  private final Optional<ClusterLock.Holder> over;
  private final CountDownLatch triedAll = new CountDownLatch(1);
  private Thread trying;
  private volatile boolean closed;
  private volatile Optional<Held> held = Optional.empty();
  private volatile Optional<String> other = Optional.empty();

  private record Held(LiveCluster through, ClusterLock lock) {}

  /// @param controlPlanes those that can be reached
  LateLock(
      Fleet fleet, List<String> controlPlanes, String holder, Optional<ClusterLock.Holder> over) {
    this.over = over;
    this.fleet = fleet;
    this.controlPlanes = controlPlanes;
    this.holder = holder;
    this.trying = begin();
    // Where the API works, no step begins beside another run.
    try {
      boolean _ = triedAll.await(TimeLimits.stretched(FIRST_TRY).toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void keepTrying() {
    try {
      while (!closed && held.isEmpty() && other.isEmpty()) {
        for (String host : controlPlanes) {
          if (held.isEmpty()) {
            attempt(host);
          }
        }
        triedAll.countDown();
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void attempt(String host) {
    Optional<LiveCluster> opened = Optional.empty();
    try {
      opened = Optional.of(LiveCluster.on(fleet.host(host)));
      LiveCluster cluster = opened.get();
      if (cluster.api().ready().isHealthy()) {
        held = Optional.of(new Held(cluster, ClusterLock.acquire(cluster.api(), holder, over)));
      }
    } catch (LockedException e) {
      other = Optional.of(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      // There is no API yet. The next try comes soon, and the steps tell what they wait for.
      System.getLogger(LateLock.class.getName())
          .log(System.Logger.Level.DEBUG, "no lock through " + host + " yet", e);
    }
    if (held.isEmpty()) {
      opened.ifPresent(LiveCluster::close);
    }
  }

  /// A restore replaces the store that has the Lease: it is given back before, and taken anew
  /// afterwards. A reset stops the API servers through which it is renewed.
  @Override
  public synchronized void before(Step step) {
    if (step.action().has(Effect.StopsApi.class)) {
      close();
    } else if (closed && step.action().has(Effect.StartsApi.class)) {
      closed = false;
      trying = begin();
    }
  }

  private Thread begin() {
    return Thread.ofVirtual().name("kubegraft-late-lock").start(this::keepTrying);
  }

  @Override
  public Optional<String> lost() {
    return other.or(() ->
        held.filter(it -> !it.lock().held())
            .map(_ -> "the cluster lock was lost: another run may be active"));
  }

  @Override
  public synchronized void close() {
    closed = true;
    trying.interrupt();
    try {
      trying.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Optional<Held> was = held;
    held = Optional.empty();
    was.ifPresent(it -> {
      it.lock().close();
      it.through().close();
    });
  }
}
