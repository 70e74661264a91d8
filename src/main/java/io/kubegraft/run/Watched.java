package io.kubegraft.run;

import io.kubegraft.cluster.AnsweringServers;
import io.kubegraft.cluster.Availability.Change;
import io.kubegraft.cluster.Availability.Felt;
import io.kubegraft.observe.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// One thing that is read from and written to all the while, and what came of it.
///
/// Who answers slowly is asked less often: after each answer it is left alone for as long as that
/// took. What is measured must not be what keeps it busy.
final class Watched {
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);
  private static final System.Logger LOG = System.getLogger(Watched.class.getName());

  private final String name;
  private final Duration pace;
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
    this.name = name;
    this.pace = pace;
  }

  /// Asks both ways until told to end.
  List<Thread> begin(
      Function<Duration, Reply> read,
      Function<Duration, Reply> write,
      Duration limit,
      BooleanSupplier ended) {
    return List.of(
        loop("read", reads, () -> read.apply(limit), ended),
        loop("write", writes, () -> write.apply(limit), ended));
  }

  private Thread loop(
      String what,
      RequestCounts tally,
      java.util.function.Supplier<Reply> request,
      BooleanSupplier ended) {
    return Thread.ofVirtual()
        .name("kubegraft-watch " + name + " " + what)
        .start(() -> {
          try {
            long next = System.nanoTime();
            boolean open = false;
            while (!ended.getAsBoolean()) {
              if (gone) {
                Thread.sleep(pace);
                continue;
              }
              long asked = System.nanoTime();
              Reply reply = request.get();
              if (ended.getAsBoolean()) {
                return;
              }
              if (gone) {
                continue;
              }
              long now = System.nanoTime();
              if (tally.answers()) {
                logIfUnanswered(what, reply);
              }
              // What the first connection costs is felt by nobody but us.
              if (open || !reply.answered()) {
                tally.count(asked, reply, now);
              }
              open = true;
              // Who is late doesn't make up for it with a burst.
              next = Math.max(next + pace.toNanos(), now + pause(reply, now - asked));
              Thread.sleep(Duration.ofNanos(next - System.nanoTime()));
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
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
        .map(why -> name + " has answered no read for " + longer.toSeconds() + " s: " + why)
        .or(() ->
            writes
                .silentFor(longer, now)
                .map(why ->
                    name + " has answered no write for " + longer.toSeconds() + " s: " + why));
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
