package io.kubegraft.run;

import io.kubegraft.cluster.Availability.Figures;
import io.kubegraft.observe.Reply;
import java.time.Duration;
import java.util.Optional;

/// Counts what came of one stream of requests. Holds numbers only, however long it goes on. Times
/// are `System.nanoTime()`.
final class RequestCounts {
  private final Sums all = new Sums();

  /// Since they were last taken.
  private Sums recent = new Sums();

  /// When the first of the requests was made that have had no answer since the last answer.
  private Optional<Long> unanswered = Optional.empty();

  private Optional<Long> excused = Optional.empty();
  private String why = "";
  private Optional<Long> lastAsked = Optional.empty();
  private Optional<Long> lastAnswered = Optional.empty();
  private boolean open;

  private static final class Sums {
    private long requests;
    private long failures;
    private long unknown;
    private long longest;

    private void count(Reply reply, long waited) {
      requests++;
      switch (reply) {
        case Reply.Answered _ -> longest = Math.max(longest, waited);
        case Reply.Failed _ -> failures++;
        case Reply.Unknown _ -> unknown++;
      }
    }

    /// @param waiting how long the present wait for an answer has lasted
    private Figures figures(long waiting) {
      return new Figures(requests, failures, unknown, Duration.ofNanos(Math.max(longest, waiting)));
    }
  }

  /// @return whether a request has come to its end before
  synchronized boolean asking(long now) {
    lastAsked = Optional.of(now);
    return open;
  }

  synchronized void opened() {
    open = true;
  }

  /// Nanoseconds until the last request, whoever made it, is so long ago.
  synchronized long untilDue(Duration pace, long now) {
    return lastAsked.map(asked -> asked + pace.toNanos() - now).orElse(0L);
  }

  synchronized void count(long asked, Reply reply, long now) {
    long waited = now - unanswered.orElse(asked);
    all.count(reply, waited);
    recent.count(reply, waited);
    switch (reply) {
      case Reply.Answered _ -> {
        unanswered = Optional.empty();
        lastAnswered = Optional.of(asked);
      }
      case Reply.Failed(String reason) -> unanswered(asked, reason);
      case Reply.Unknown(String reason) -> unanswered(asked, reason);
    }
  }

  private void unanswered(long asked, String reason) {
    // Two may be on their way: a late failure says nothing against a newer answer.
    if (lastAnswered.filter(newer -> newer - asked > 0).isEmpty()) {
      unanswered = Optional.of(unanswered.orElse(asked));
    }
    why = reason;
  }

  /// What went before is no reason to be alarmed. It has been counted all the same.
  synchronized void excuse(long now) {
    excused = Optional.of(now);
  }

  /// Nobody waits for the answers that have not come.
  synchronized void forget() {
    unanswered = Optional.empty();
  }

  /// Why there is no answer, if there has been none for longer than this.
  synchronized Optional<String> silentFor(Duration longer, long now) {
    return unanswered
        .filter(since -> now - Math.max(since, excused.orElse(since)) > longer.toNanos())
        .map(_ -> why);
  }

  synchronized boolean hasBegun() {
    return all.requests > 0;
  }

  /// Whether the last request had an answer.
  synchronized boolean answers() {
    return unanswered.isEmpty();
  }

  synchronized Figures figures(long now) {
    return all.figures(waiting(now));
  }

  /// What came since this was last asked.
  synchronized Figures recent(long now) {
    Figures figures = recent.figures(waiting(now));
    recent = new Sums();
    return figures;
  }

  private long waiting(long now) {
    return unanswered.map(since -> now - since).orElse(0L);
  }
}
