package io.kubegraft.session;

import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.run.ClusterLock.Holder;
import io.kubegraft.run.ClusterLock.LockedException;
import io.kubegraft.run.RunLock;
import io.kubegraft.view.run.Views;
import java.time.Duration;
import java.util.Optional;

/// Takes the cluster's lock for a run; from another run only if the operator says so after he has
/// seen whose it is. Then it is taken at once, so that nothing goes on while a plan is made.
public final class Locking implements AutoCloseable {
  private final Locks locks;
  private final boolean wanted;
  private final Consent consent;
  private final Next breaking;
  private Optional<RunLock> early = Optional.empty();
  private Optional<Holder> earlyHolder = Optional.empty();

  /// @param wanted whether a lock may be taken from another run (`--break-lock`)
  /// @param consent asks for it
  /// @param breaking the command that does so
  Locking(Locks locks, boolean wanted, Consent consent, Next breaking) {
    this.locks = locks;
    this.wanted = wanted;
    this.consent = consent;
    this.breaking = breaking;
  }

  /// For a command that never takes the lock from another run.
  public static RunLock acquire(KubeApi api, String name) {
    return new Locking(Locks.of(api), false, new Consent(false, Views.Format.TEXT), Next.none())
        .acquire(name);
  }

  /// Before anything is planned: refuses if another run is at work, or takes its lock.
  ///
  /// @param name of whoever takes it
  void begin(String name) {
    Optional<Holder> holder = locks.atWork();
    if (holder.isEmpty()) {
      return;
    }
    if (!wanted) {
      throw refused(new LockedException(holder.get()));
    }
    System.out.flush();
    System.err.println(
        "The cluster is locked by "
            + holder.get().inWords()
            + ".\n"
            + "If that run is still active, it finishes its current steps and starts no others.");
    consent.ask("Type yes to take over its lock: ", breaking);
    early = Optional.of(acquire(name, holder));
    earlyHolder = Optional.of(new Holder(name, Duration.ZERO, Duration.ZERO));
  }

  /// @param name of the run
  RunLock acquire(String name) {
    RunLock lock = acquire(name, earlyHolder);
    close();
    return lock;
  }

  private RunLock acquire(String name, Optional<Holder> over) {
    try {
      return locks.acquire(name, over);
    } catch (LockedException e) {
      throw refused(e);
    }
  }

  /// For whoever clears up after a run: empty if there is nothing to clear up.
  Optional<RunLock> takeLeft(String name) {
    return early.or(() -> locks.takeLeft(name));
  }

  /// Gives back what was taken for a run that did not begin.
  @Override
  public void close() {
    early.ifPresent(RunLock::close);
    early = Optional.empty();
  }

  private RefusedException refused(LockedException why) {
    return new RefusedException(
        Code.LOCKED,
        why.getMessage() + ". Nothing was changed",
        Next.words("wait until it has finished")
            .then(breaking.as("only if that run is dead or hangs: takes over its lock")));
  }
}
