package io.kubegraft.graft.step;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.time.Clock;
import io.kubegraft.time.Deadline;
import io.kubegraft.time.TimeLimits;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Waits for a condition, up to a deadline. What is still missing is told at every look, so nobody
/// waits without knowing for what. Running out of time is a failure that says what was missing
/// last.
///
/// An API that doesn't answer for a moment is one more thing to wait for: API servers restart while
/// control planes are added, also the one through which we look.
///
/// @param limit how long it waits at most, before {@link TimeLimits} stretch it
/// @param pause between two looks
/// @param progress told what is missing
/// @param shortest the pause in the beginning; it grows with the time that has passed
public record Waiting(
    Duration limit,
    Duration pause,
    Progress progress,
    Duration shortest,
    Optional<Diagnosis> diagnosis) {
  private static final int TOO_MANY_REQUESTS = 429;
  private static final Pattern ROLE = Pattern.compile("User \"[^\"]*\" cannot ");

  public Waiting(Duration limit, Duration pause, Progress progress) {
    this(limit, pause, progress, pause, Optional.empty());
  }

  /// For what is often over in a moment, and sometimes takes minutes.
  public Waiting eager() {
    return new Waiting(limit, pause, progress, pause.dividedBy(5), diagnosis);
  }

  /// Names the cause of a long wait in the progress line and in the failure, and gives up early if
  /// that cause can't heal.
  public Waiting diagnosing(Diagnosis source) {
    return new Waiting(limit, pause, progress, shortest, Optional.of(source));
  }

  /// No wait gets longer by more than a tenth, or by the shortest pause.
  Duration pauseAfter(Duration waited) {
    return Duration.ofNanos(Math.clamp(waited.toNanos() / 10, shortest.toNanos(), pause.toNanos()));
  }

  /// For a limit that the operator has set, which is not stretched.
  public static Waiting exactly(Duration limit, Duration pause, Progress progress) {
    // Rounded up, so that messages name the same number of seconds.
    return new Waiting(limit.dividedBy(TimeLimits.factor()).plusNanos(1), pause, progress);
  }

  /// @param missing what is still in the way, empty when nothing is
  /// @param code of what it is when time runs out
  /// @return whether it had to wait
  public boolean until(Supplier<Optional<String>> missing, Code code, Next next) {
    AtomicInteger checks = new AtomicInteger();
    timeout(
            () -> {
              checks.incrementAndGet();
              return missing.get();
            },
            next)
        .ifPresent(why -> {
          throw new StepException(code, why, next);
        });
    return checks.get() > 1;
  }

  /// The same for a step that takes its change back before it fails.
  ///
  /// @return that time ran out, and what was missing then
  public Optional<String> timeout(Supplier<Optional<String>> missing, Next next) {
    Optional<String> what = stillMissing(missing, next);
    String prefix =
        isHopeless() ? "" : "timed out after " + TimeLimits.stretched(limit).toSeconds() + " s: ";
    return what.map(it -> prefix + it + diagnosis.map(Diagnosis::explanation).orElse(""));
  }

  private boolean isHopeless() {
    return diagnosis.filter(Diagnosis::isPermanent).isPresent();
  }

  /// The same for a step that has its own words for it.
  public Optional<String> stillMissing(Supplier<Optional<String>> missing, Next next) {
    Deadline end = Deadline.in(limit);
    Optional<String> what = look(missing);
    while (what.isPresent() && !end.passed() && !isHopeless()) {
      Duration waited = end.total().minus(end.left());
      String reason = WaitReason.shown(what.orElseThrow(), waited);
      diagnosis.ifPresent(Diagnosis::update);
      progress.at("waiting: " + diagnosis.map(it -> it.describe(reason)).orElse(reason));
      pause(pauseAfter(waited), "interrupted while waiting: " + what.orElseThrow(), next);
      what = look(missing);
    }
    return what;
  }

  /// @param interrupted what to say if somebody breaks it off
  public static void pause(Duration pause, String interrupted, Next next) {
    try {
      Clock.SYSTEM.sleep(pause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StepException(Code.INTERRUPTED, interrupted, next, e);
    }
  }

  private static Optional<String> look(Supplier<Optional<String>> missing) {
    try {
      return missing.get();
    } catch (KubernetesClientException e) {
      if (isAnAnswer(e)) {
        throw e;
      }
      return Optional.of("the API does not respond: " + ApiWords.of(e));
    }
  }

  /// Whether a server that is in order said this. Without a status there was no answer at all; a
  /// server that is coming up or going down, or lost etcd for a moment, says 5xx or 429. One that
  /// has not read its roles yet lets nobody do anything, not even us.
  public static boolean isAnAnswer(KubernetesClientException e) {
    return e.getCode() >= HttpURLConnection.HTTP_OK
        && !(e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
            && ROLE.matcher(String.valueOf(e.getMessage())).find())
        && e.getCode() != TOO_MANY_REQUESTS
        && e.getCode() < HttpURLConnection.HTTP_INTERNAL_ERROR;
  }
}
