package io.kubegraft.session;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.run.Event;
import java.util.Optional;
import java.util.function.Supplier;

/// A run was ended, in order, for a reason that no step of it knows. What it did has been shown.
public final class StoppedException extends RuntimeException {
  /// For a run that can't be kept.
  public static final Next ROOM =
      Next.words("make that directory writable, or use another one:")
          .then(Next.here("export XDG_STATE_HOME=/another/directory"))
          .thenApply();

  private static final long serialVersionUID = 1;

  private final Code code;
  private final transient Next next;
  private final int exitCode;

  /// @param exitCode as the run ended
  StoppedException(Code code, String why, Next next, int exitCode) {
    super("the run was stopped: " + why + ". What it did is shown above");
    this.code = code;
    this.next = next;
    this.exitCode = exitCode;
  }

  /// @throws StoppedException if the run stopped because its journal could not be written
  static void ifNotWritten(Journal journal, Event.RunResult result) {
    journal
        .trouble()
        .ifPresent(why -> {
          throw new StoppedException(Code.STATE_FOLDER, why, ROOM, Results.exitCodeStopped(result));
        });
  }

  /// @param lost why the cluster's lock is no longer ours; only asked where the run was stopped
  /// @throws StoppedException if that is why
  static void ifLost(Supplier<Optional<String>> lost, Event.RunResult result) {
    if (result.outcome() == Event.Outcome.INTERRUPTED) {
      lost.get()
          .ifPresent(why -> {
            throw new StoppedException(
                Code.LOCKED,
                why,
                Next.kubegraft("status").as("shows whether that run is active").thenApply(),
                Results.exitCodeStopped(result));
          });
    }
  }

  public int exitCode() {
    return exitCode;
  }

  public Problem problem() {
    return new Problem(code, String.valueOf(getMessage()), next);
  }
}
