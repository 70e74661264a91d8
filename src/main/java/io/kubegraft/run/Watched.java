package io.kubegraft.run;

import io.kubegraft.cluster.AnsweringServers;
import io.kubegraft.cluster.Availability.Change;
import io.kubegraft.cluster.Availability.Felt;
import io.kubegraft.observe.Probed;
import io.kubegraft.observe.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/// One thing that is read from and written to all the while, and what came of it.
///
/// Who answers slowly is asked less often: after each answer it is left alone for as long as that
/// took. What is measured must not be what keeps it busy.
final class Watched {
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);
  private static final System.Logger LOG = System.getLogger(Watched.class.getName());

  private final String name;
  private final Duration pace;
  private final Duration unasked;
  private volatile BooleanSupplier ended = () -> false;
  private final RequestCounts reads = new RequestCounts();
  private final RequestCounts writes = new RequestCounts();
  private volatile boolean restarting;
  private volatile boolean restarted;
  private volatile long failuresBefore;

  /// It is a member no longer, and not asked.
  private volatile boolean gone;

  /// When, by `System.nanoTime()`.
  private volatile long left;

  /// Whether its last moment has been taken.
  private boolean told;

  /// @param pace from one read, or write, to the next
  Watched(String name, Duration pace) {
    this(name, pace, pace);
  }

  /// @param unasked the same while it answers and no step restarts it
  Watched(String name, Duration pace, Duration unasked) {
    this.unasked = unasked;
    this.name = name;
    this.pace = pace;
  }

  /// Asks both ways until told to end.
  List<Thread> begin(
      Function<Duration, Reply> read,
      Function<Duration, Reply> write,
      Duration limit,
      BooleanSupplier ended) {
    this.ended = ended;
    return List.of(
        loop("read", reads, () -> read.apply(limit), Duration.ZERO),
        loop("write", writes, () -> write.apply(limit), pace.dividedBy(2)));
  }

  /// The same server for another who asks it: those requests count here, and save as many of its
  /// own.
  Probed counting(Probed server) {
    return new Counting(this, server);
  }

  private record Counting(Watched watched, Probed server) implements Probed {
    @Override
    public Reply read(Duration limit) {
      return watched.counted("read", watched.reads, () -> server.read(limit));
    }

    @Override
    public Reply write(Duration limit) {
      return watched.counted("write", watched.writes, () -> server.write(limit));
    }

    @Override
    public Reply clean(Duration limit) {
      return server.clean(limit);
    }
  }

  private Thread loop(String what, RequestCounts tally, Supplier<Reply> request, Duration delay) {
    return Thread.ofVirtual()
        .name("kubegraft-watch " + name + " " + what)
        .start(() -> {
          try {
            Thread.sleep(delay);
            while (!ended.getAsBoolean()) {
              long now = System.nanoTime();
              long early =
                  gone
                      ? pace.toNanos()
                      : tally.untilDue(
                          restarting || !reads.answers() || !writes.answers() ? pace : unasked,
                          now);
              if (early > 0) {
                Thread.sleep(Duration.ofNanos(Math.min(early, pace.toNanos())));
              } else {
                Reply reply = counted(what, tally, request);
                Thread.sleep(Duration.ofNanos(pause(reply, System.nanoTime() - now)));
              }
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  private Reply counted(String what, RequestCounts tally, Supplier<Reply> request) {
    long asked = System.nanoTime();
    boolean open = tally.asking(asked);
    Reply reply = request.get();
    if (!ended.getAsBoolean() && !gone) {
      if (tally.answers()) {
        logIfUnanswered(what, reply);
      }
      // What the first connection costs is felt by nobody but us.
      if (open || !reply.answered()) {
        tally.count(asked, reply, System.nanoTime());
      }
      tally.opened();
    }
    return reply;
  }

  /// The proof only counts failures; the run's log says why each silence began.
  private void logIfUnanswered(String what, Reply reply) {
    switch (reply) {
      case Reply.Answered _ -> {}
      case Reply.Failed(String why) ->
          LOG.log(System.Logger.Level.INFO, "%s: a %s failed: %s".formatted(name, what, why));
      case Reply.Unknown(String why) ->
          LOG.log(System.Logger.Level.INFO, "%s: a %s was not sent: %s".formatted(name, what, why));
    }
  }

  /// A server that gives no answer is asked again at once, so that its return is noticed.
  private static long pause(Reply reply, long took) {
    return reply.answered() ? Math.min(took, LONGEST_PAUSE.toNanos()) : 0;
  }

  void leave() {
    if (!gone) {
      left = System.nanoTime();
      gone = true;
    }
  }

  /// It is a member again, or was one all the while.
  synchronized void comeBack() {
    reads.forget();
    writes.forget();
    told = false;
    gone = false;
  }

  boolean hasLeft() {
    return gone;
  }

  /// A restart that was planned: while it goes on, silence is no cause for alarm.
  void restarting(boolean now) {
    if (!now) {
      reads.excuse(System.nanoTime());
      writes.excuse(System.nanoTime());
    }
    if (now) {
      failuresBefore = failures();
    }
    restarting = now;
  }

  /// Its restart has come to its end.
  void restarted() {
    restarted = true;
  }

  /// The step that restarts it has failed: it was restarted if it was felt.
  void restartedIfFelt() {
    restarted = restarted || failures() > failuresBefore;
  }

  private long failures() {
    long now = System.nanoTime();
    return reads.figures(now).failures() + writes.figures(now).failures();
  }

  Optional<String> silentFor(Duration longer) {
    if (restarting || gone) {
      return Optional.empty();
    }
    long now = System.nanoTime();
    return reads
        .silentFor(longer, now)
        .map(why -> name + " has served no read for " + longer.toSeconds() + " s: " + why)
        .or(() ->
            writes
                .silentFor(longer, now)
                .map(
                    why -> name + " has served no write for " + longer.toSeconds() + " s: " + why));
  }

  /// Empty as long as it has not been asked, and when it is a member no longer.
  Optional<AnsweringServers.State> state() {
    if (gone || (!reads.hasBegun() && !writes.hasBegun())) {
      return Optional.empty();
    }
    if (reads.answers() && writes.answers()) {
      return Optional.of(AnsweringServers.State.ANSWERS);
    }
    return Optional.of(
        restarting ? AnsweringServers.State.RESTARTS : AnsweringServers.State.SILENT);
  }

  Felt felt(long now) {
    long until = until(now);
    return new Felt(name, change(), reads.figures(until), writes.figures(until));
  }

  /// What was felt since this was last asked; empty if it wasn't asked any more since then.
  synchronized Optional<Felt> recent(long now) {
    if (told) {
      return Optional.empty();
    }
    told = gone;
    long until = until(now);
    return Optional.of(new Felt(name, change(), reads.recent(until), writes.recent(until)));
  }

  /// Nobody waits for one that was removed.
  private long until(long now) {
    return gone ? left : now;
  }

  private Change change() {
    if (gone) {
      return Change.REMOVED;
    }
    return restarted ? Change.RESTARTED : Change.NONE;
  }
}
