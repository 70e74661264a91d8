package io.kubegraft.run;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.kubegraft.cluster.RunAtWork;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/// One run at a time for a cluster, whichever machine it is started from: a Lease
/// `kube-system/kubegraft` in the cluster itself.
///
/// The holder renews it every {@link #RENEWAL}; a holder that has not for {@link #LIFETIME} is dead
/// and the next run takes over. One that was killed on the very machine on which the next is
/// started is known to be dead at once ({@link OwnProcess}). One that still renews it loses it only
/// to an operator who was shown its name and wants it so. A holder that finds another in its place,
/// or whose time is over without a renewal, has lost the lock and says so through {@link #lost}.
///
/// No clock of a machine that kubegraft runs on counts. What is written into the Lease, and held
/// against it, is the API server's time; how long a holder has not renewed it itself knows by a
/// clock that nobody sets.
public final class ClusterLock implements RunLock {
  static final Duration LIFETIME = RunAtWork.LIFETIME;
  static final Duration RENEWAL = Duration.ofSeconds(15);

  /// So much longer the lock is left to its holder, because the API server's time is known by the
  /// second only, and to each a little late.
  static final Duration LEEWAY = Duration.ofSeconds(5);

  /// Until the next try where a renewal failed: an API server that restarts is back soon.
  static final Duration RETRY = Duration.ofSeconds(2);

  /// So old may be what a step is started on.
  static final Duration FRESH = Duration.ofSeconds(1);

  /// For somebody who writes at the same moment.
  private static final int TRIES = 5;

  private static final String NAMESPACE = "kube-system";
  private static final String NAME = "kubegraft";
  private static final String TAKEN_OVER = "another run has taken over the cluster lock: ";
  private static final String PROCESS = "kubegraft.io/process";
  private static final System.Logger LOG = System.getLogger(ClusterLock.class.getName());

  private final LeaseStore store;
  private final Time time;
  private final String holder;
  private final Thread renewer;
  private volatile Optional<String> taken = Optional.empty();
  private volatile long renewed;
  private long tried;

  /// @param cluster what time it is for the API server
  /// @param nanos a clock that nobody sets
  record Time(InstantSource cluster, LongSupplier nanos) {}

  /// Who has the lock.
  ///
  /// @param name who it says it is: user, machine, process, run
  /// @param begun how long ago it took the lock
  /// @param seen how long ago it last renewed it
  public record Holder(String name, Duration begun, Duration seen) {
    private static Holder of(Lease lease, Instant now) {
      ZonedDateTime renewed = lease.getSpec().getRenewTime();
      ZonedDateTime acquired = lease.getSpec().getAcquireTime();
      Duration seen = renewed == null ? LIFETIME.multipliedBy(2) : since(renewed, now);
      return new Holder(
          String.valueOf(lease.getSpec().getHolderIdentity()),
          acquired == null ? seen : since(acquired, now),
          seen);
    }

    private static Duration since(ZonedDateTime then, Instant now) {
      Duration since = Duration.between(then.toInstant(), now);
      return since.isNegative() ? Duration.ZERO : since;
    }

    public String inWords() {
      return name + ", started " + ago(begun) + ", last seen " + ago(seen);
    }

    private static String ago(Duration time) {
      if (time.toSeconds() < 120) {
        return time.toSeconds() + " s ago";
      }
      return time.toMinutes() < 120 ? time.toMinutes() + " min ago" : time.toHours() + " h ago";
    }
  }

  private ClusterLock(LeaseStore store, Time time, String holder, long renewed) {
    this.store = store;
    this.time = time;
    this.holder = holder;
    this.renewed = renewed;
    this.tried = renewed;
    this.renewer = Thread.ofVirtual().name("kubegraft-lock").unstarted(this::keepRenewing);
  }

  /// @param holder who we are, for others to read: user, machine, run
  /// @param over whose lock is taken though it may be at work; empty for nobody's
  /// @throws LockedException if another run holds the lock
  public static ClusterLock acquire(KubeApi api, String holder, Optional<Holder> over) {
    ClusterLock lock = acquire(store(api), time(api), holder, over);
    lock.renewer.start();
    return lock;
  }

  /// The same lock in a file of a host, for a run that may have no API.
  public static ClusterLock acquire(Host host, String holder, Optional<Holder> over) {
    HostLeaseStore store = new HostLeaseStore(host);
    ClusterLock lock = acquire(store, new Time(store.clock(), System::nanoTime), holder, over);
    lock.renewer.start();
    return lock;
  }

  public static Optional<Holder> atWork(Host host) {
    HostLeaseStore store = new HostLeaseStore(host);
    Optional<Lease> found = store.get();
    return found.isEmpty() ? Optional.empty() : atWork(found, store.clock().instant());
  }

  /// Who has taken it, as of the last renewal.
  public Optional<String> takenOver() {
    return taken.filter(why -> why.startsWith(TAKEN_OVER));
  }

  /// The lock that a run has left which did not come to its end; empty if there is none, or if that
  /// run may still be at work.
  public static Optional<ClusterLock> takeLeft(KubeApi api, String holder) {
    return takeLeft(store(api), time(api), holder);
  }

  private static LeaseStore store(KubeApi api) {
    return LeaseStore.of(api.client(), NAMESPACE, NAME);
  }

  private static Time time(KubeApi api) {
    return new Time(api.time(), System::nanoTime);
  }

  static Optional<ClusterLock> takeLeft(LeaseStore store, Time time, String holder) {
    if (store.get().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(acquire(store, time, holder, Optional.empty()));
    } catch (LockedException e) {
      return Optional.empty();
    }
  }

  /// Renews nothing by itself: {@link #renew} is for the caller.
  static ClusterLock acquire(LeaseStore store, Time time, String holder, Optional<Holder> over) {
    for (int i = 0; i < TRIES; i++) {
      // Before asking: however long the answer takes, our time has begun by then for others.
      long begin = time.nanos().getAsLong();
      Instant now = time.cluster().instant();
      Optional<Lease> found = store.get();
      Optional<Holder> other =
          atWork(found, now)
              .filter(holding -> over.map(Holder::name).filter(holding.name()::equals).isEmpty());
      if (other.isPresent()) {
        throw new LockedException(other.get());
      }
      // Either fails if somebody else was quicker.
      if (found.isPresent()
          ? store.update(takenOver(found.get(), holder, now))
          : store.create(lease(holder, now))) {
        return new ClusterLock(store, time, holder, begin);
      }
    }
    throw new LockedException("other runs are starting on this cluster");
  }

  /// The run that holds the lock now, unless it is certainly dead.
  public static Optional<Holder> atWork(KubeApi api) {
    return atWork(store(api).get(), api.time().instant());
  }

  private static Optional<Holder> atWork(Optional<Lease> found, Instant now) {
    return found
        .filter(lease -> !OwnProcess.isKnownDead(process(lease)))
        .map(lease -> Holder.of(lease, now))
        .filter(holder -> holder.seen().compareTo(LIFETIME.plus(LEEWAY)) < 0);
  }

  private static Lease takenOver(Lease lease, String holder, Instant now) {
    return new LeaseBuilder(lease)
        .editMetadata()
        .addToAnnotations(PROCESS, OwnProcess.stamp())
        .endMetadata()
        .editSpec()
        .withHolderIdentity(holder)
        .withAcquireTime(utc(now))
        .withRenewTime(utc(now))
        .endSpec()
        .build();
  }

  private static String process(Lease lease) {
    Map<String, String> annotations = lease.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(PROCESS, "");
  }

  /// Ourselves, as others see us.
  public Holder holder() {
    return new Holder(holder, Duration.ZERO, Duration.ZERO);
  }

  /// Whether the lock is still ours, as far as we know. Once our time is over another may have it,
  /// whether or not a renewal is under way.
  public boolean held() {
    return taken.isEmpty() && time.nanos().getAsLong() - renewed < LIFETIME.toNanos();
  }

  /// Asked before a step is started: why the lock is no longer ours. Looks at it afresh, unless
  /// that was done a moment ago, and where the API doesn't answer goes by our time.
  @Override
  public Optional<String> lost() {
    synchronized (this) {
      if (time.nanos().getAsLong() - tried >= FRESH.toNanos() || (taken.isEmpty() && !held())) {
        renew();
      }
    }
    return held()
        ? Optional.empty()
        : taken.or(() ->
            Optional.of(
                "the cluster lock could not be renewed for "
                    + LIFETIME.toSeconds()
                    + " s: another run may be active"));
  }

  private void keepRenewing() {
    try {
      boolean done = true;
      do {
        Thread.sleep(done ? RENEWAL : RETRY);
        done = renew();
        // Also when our time is over: as long as nobody has taken it, it can come back.
      } while (taken.isEmpty());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// A renewal that fails, in whatever way, is tried again until our time is over.
  ///
  /// @return whether it was done
  synchronized boolean renew() {
    try {
      for (int i = 0; i < TRIES; i++) {
        long begin = time.nanos().getAsLong();
        Instant now = time.cluster().instant();
        Optional<Lease> found = store.get();
        if (found.filter(this::isOurs).isEmpty()) {
          taken = Optional.of(taken(found));
          return false;
        }
        // Who was quicker may have taken it: it is looked at once more.
        if (store.update(
            new LeaseBuilder(found.get()).editSpec().withRenewTime(utc(now)).endSpec().build())) {
          renewed = begin;
          return true;
        }
      }
      return false;
    } catch (RuntimeException e) {
      LOG.log(System.Logger.Level.WARNING, "the cluster lock was not renewed", e);
      return false;
    } finally {
      tried = time.nanos().getAsLong();
    }
  }

  private static String taken(Optional<Lease> found) {
    return found
        .map(other -> TAKEN_OVER + other.getSpec().getHolderIdentity())
        .orElse("the cluster lock (Lease kube-system/kubegraft) was deleted");
  }

  private boolean isOurs(Lease lease) {
    return holder.equals(lease.getSpec().getHolderIdentity());
  }

  private static Lease lease(String holder, Instant now) {
    return new LeaseBuilder()
        .withNewMetadata()
        .withName(NAME)
        .withNamespace(NAMESPACE)
        .addToAnnotations(PROCESS, OwnProcess.stamp())
        .endMetadata()
        .withNewSpec()
        .withHolderIdentity(holder)
        .withLeaseDurationSeconds((int) LIFETIME.toSeconds())
        .withAcquireTime(utc(now))
        .withRenewTime(utc(now))
        .endSpec()
        .build();
  }

  private static ZonedDateTime utc(Instant instant) {
    return instant.atZone(ZoneOffset.UTC);
  }

  @Override
  public void close() {
    renewer.interrupt();
    synchronized (this) {
      taken = Optional.of("the cluster lock was released");
      try {
        store.get().filter(this::isOurs).ifPresent(store::delete);
      } catch (RuntimeException e) {
        // What the run did is done, and must not be hidden behind this: the Lease dies by itself.
        LOG.log(
            System.Logger.Level.WARNING,
            "the cluster lock could not be released; it expires within "
                + LIFETIME.toSeconds()
                + " s",
            e);
      }
    }
  }

  /// Somebody else holds the lock.
  public static final class LockedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Optional<Holder> holder;

    public LockedException(Holder holder) {
      super("another run is active on this cluster: " + holder.inWords());
      this.holder = Optional.of(holder);
    }

    private LockedException(String message) {
      super(message);
      this.holder = Optional.empty();
    }

    /// Empty where several are after it at this moment.
    public Optional<Holder> holder() {
      return holder;
    }
  }
}
