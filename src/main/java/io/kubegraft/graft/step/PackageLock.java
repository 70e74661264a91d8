package io.kubegraft.graft.step;

import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// One program at a time may use a host's package manager, and a new machine uses it for its own
/// updates in its first minutes. Whoever installs waits for that, and says for whom.
///
/// apt-get itself waits for one of its locks only, and never for the one of its package lists.
public final class PackageLock {
  /// Reports tell of 5 to 15 minutes.
  private static final Duration PATIENCE = Duration.ofMinutes(20);

  private static final Duration PAUSE = Duration.ofSeconds(3);
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private static final Pattern TAKEN =
      Pattern.compile(
          "Could not get lock|Unable to (?:acquire|lock)|System management is locked"
              + "|is another process using it");

  private final Host host;
  private final Duration patience;
  private final Duration pause;

  public PackageLock(Host host) {
    this(host, PATIENCE, PAUSE);
  }

  PackageLock(Host host, Duration patience, Duration pause) {
    this.host = host;
    this.patience = patience;
    this.pause = pause;
  }

  /// Installs as soon as nobody else does; once more where somebody came in between.
  public Output whenFree(Progress progress, Supplier<Output> installing) {
    Deadline end = Deadline.in(patience);
    while (true) {
      awaitFree(progress, end);
      Output output = installing.get();
      if (end.passed() || !TAKEN.matcher(output.stdout() + output.stderr()).find()) {
        return output;
      }
      // The lock may be held where /proc doesn't show it.
      pause();
    }
  }

  /// Returns when nobody uses it.
  public void awaitFree(Progress progress) {
    awaitFree(progress, Deadline.in(patience));
  }

  private void pause() {
    Waiting.pause(
        pause, host.name() + ": interrupted while its package manager was locked", Next.apply());
  }

  private void awaitFree(Progress progress, Deadline end) {
    Optional<User> user = user();
    while (user.isPresent()) {
      String who = user.get().inWords();
      if (end.passed()) {
        throw new StepException(
            Code.PACKAGE_BUSY,
            "%s: its package manager has been locked for %s minutes: %s"
                .formatted(host.name(), end.total().toMinutes(), who),
            Next.on(host.name(), "ps -fp " + user.get().pid())
                .as("shows what it is doing; when it finishes:")
                .thenApply());
      }
      progress.at("waiting: the package manager is locked: " + who);
      pause();
      user = user();
    }
  }

  /// Who has it.
  private record User(String pid, String program) {
    String inWords() {
      return program + ", process " + pid;
    }
  }

  /// apt's and dpkg's locks are the kernel's, so a file that is there says nothing; the others
  /// write down who they are.
  private Optional<User> user() {
    return host.must(
            Script.of("find out who uses the package manager", "graft/step/package-user.sh"), LIMIT)
        .lines()
        .map(line -> line.strip().split(" ", 2))
        .filter(words -> words.length == 2)
        .map(words -> new User(words[0], words[1]))
        .findFirst();
  }
}
