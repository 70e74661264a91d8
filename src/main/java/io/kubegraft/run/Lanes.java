package io.kubegraft.run;

import io.kubegraft.plan.step.Handling.Lane;
import io.kubegraft.plan.step.Step;
import io.kubegraft.time.Clock;
import io.kubegraft.time.Deadline;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Steps that must not crowd each other.
///
/// Whatever restarts an API server, joins a control plane or changes who is a member of etcd goes
/// alone, also where the plan would let two of them go side by side: each takes something away for
/// a while that the other counts on. No join goes on while an API server restarts: it may be the
/// one through which the host joins.
///
/// Local proxies take up new servers on nodes that are in service, so at most {@link #PROXIES} at
/// once.
///
/// Copies of a whole node (its files, its images) go from host to host: at most {@link #COPIES} at
/// once. Which host sends, and to how many, is for `graft.copy` to say. Of those that wait the one
/// that stands first in the plan is next: hosts that others wait for stand there.
///
/// Joins load the API server (bootstrap, CSR, registration, image lists of every new kubelet), so
/// at most {@link #JOINS} run at once; and before each the API is timed: while it takes longer than
/// {@link #SLOW} to answer, or doesn't answer, no further join starts. This never waits for ever:
/// after {@link #PATIENCE} the join goes ahead, and if the API is ill, kubeadm says so.
public final class Lanes {
  static final int JOINS = 24;
  static final Duration SLOW = Duration.ofSeconds(1);
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);
  private static final Duration NAP = Duration.ofMillis(100);

  static final int PROXIES = 5;

  /// So many nodes are drained at once: where their pods go something has to start them.
  static final int DRAINS = 5;

  /// etcd's own programs are small, and all of etcd waits for them: they wait for no node's files.
  static final int ETCD_COPIES = 2;

  static final int COPIES = 64;

  private final Semaphore joins = new Semaphore(places(Lane.JOINS), true);
  private final Semaphore alone = new Semaphore(places(Lane.ALONE), true);
  private final Semaphore proxies = new Semaphore(places(Lane.PROXIES), true);
  private final Semaphore drains = new Semaphore(places(Lane.DRAINS), true);
  private final PrioritySemaphore copies = new PrioritySemaphore(places(Lane.COPIES));
  private final Semaphore etcdCopies = new Semaphore(places(Lane.ETCD_COPIES), true);
  private final Supplier<Duration> apiLatency;
  private final Duration firstPause;
  private final Duration patience;

  /// @param apiLatency takes one reading; an exception is no answer
  public Lanes(Supplier<Duration> apiLatency) {
    this(apiLatency, FIRST_PAUSE, PATIENCE);
  }

  /// For tests, which don't wait for minutes.
  Lanes(Supplier<Duration> apiLatency, Duration firstPause, Duration patience) {
    this.apiLatency = apiLatency;
    this.firstPause = firstPause;
    this.patience = patience;
  }

  /// What is done in a lane; it may block.
  interface Passage {
    void run() throws InterruptedException;
  }

  /// Runs `passage` when the step's lane has room.
  ///
  /// @param place of the step in its plan
  /// @param noLonger asked while waiting for the API: once it says yes, the wait is over, and it is
  ///   for `passage` to see that there is nothing to do any more
  void through(Step step, int place, BooleanSupplier noLonger, Passage passage)
      throws InterruptedException {
    switch (step.lane()) {
      case OPEN -> passage.run();
      case JOINS ->
          holding(
              joins,
              1,
              () -> {
                backOff(noLonger);
                passage.run();
              });
      case PROXIES -> holding(proxies, 1, passage);
      case DRAINS -> holding(drains, 1, passage);
      case ETCD_COPIES -> holding(etcdCopies, 1, passage);
      case COPIES -> {
        copies.enter(place);
        try {
          passage.run();
        } finally {
          copies.leave();
        }
      }
      case ALONE, ALONE_IF_IT_DISRUPTS -> holding(alone, 1, passage);
      case ALONE_WITHOUT_JOINS -> holding(alone, 1, () -> holding(joins, JOINS, passage));
    }
  }

  private static void holding(Semaphore lane, int places, Passage passage)
      throws InterruptedException {
    lane.acquire(places);
    try {
      passage.run();
    } finally {
      lane.release(places);
    }
  }

  /// How many go through a lane at once.
  static int places(Lane lane) {
    return switch (lane) {
      case OPEN -> Integer.MAX_VALUE;
      case ALONE, ALONE_IF_IT_DISRUPTS, ALONE_WITHOUT_JOINS -> 1;
      case JOINS -> JOINS;
      case PROXIES -> PROXIES;
      case DRAINS -> DRAINS;
      case COPIES -> COPIES;
      case ETCD_COPIES -> ETCD_COPIES;
    };
  }

  private void backOff(BooleanSupplier noLonger) throws InterruptedException {
    Deadline end = Deadline.in(patience);
    Duration pause = firstPause;
    while (!noLonger.getAsBoolean() && slow() && !end.passed()) {
      nap(pause, noLonger);
      Duration twice = pause.multipliedBy(2);
      pause = twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
    }
  }

  /// No answer is not a quick one. Whatever it is that goes wrong, the join itself will meet it and
  /// fail with its words; a reading that failed must not take the whole run down.
  private boolean slow() {
    try {
      return apiLatency.get().compareTo(TimeLimits.stretched(SLOW)) > 0;
    } catch (RuntimeException e) {
      return true;
    }
  }

  private static void nap(Duration pause, BooleanSupplier noLonger) throws InterruptedException {
    Deadline end = Deadline.exactly(pause);
    while (!end.passed() && !noLonger.getAsBoolean()) {
      Clock.SYSTEM.sleep(end.atMost(NAP).left());
    }
  }
}
