package io.kubegraft.session;

import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.run.Brake;
import io.kubegraft.view.run.Progress;
import io.kubegraft.view.run.Views;
import java.io.Console;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// `--pause`: asks before each step that is a pause. `--yes` answers none of these questions.
record Pauses(Progress view) implements Brake {
  /// @throws RefusedException if a pause is wanted, and nobody could be asked then
  static void demandSomebody(Stops stops, Views.Format format) {
    boolean json = format == Views.Format.JSON;
    stops
        .unpaused()
        .filter(_ -> json || Consoles.terminal().isEmpty())
        .ifPresent(without -> {
          throw new RefusedException(
              Code.NOT_CONFIRMED,
              "--pause prompts between versions, and "
                  + (json
                      ? "with -o json kubegraft never prompts"
                      : "there is no terminal to prompt on")
                  + ". Nothing was changed",
              without.as(
                  "does not pause; --health-check, --until or a nearer --to stop it without a prompt"));
        });
  }

  @Override
  public Optional<String> before(Step step) {
    Optional<String> version =
        step.action().effect(Effect.Pauses.class).map(Effect.Pauses::version);
    if (version.isEmpty() || view.aside(() -> agrees(version.get()))) {
      return Optional.empty();
    }
    return Optional.of("you stopped it before " + version.get());
  }

  /// Reading a terminal can't be interrupted, and Ctrl-C must end this wait.
  private static boolean agrees(String version) {
    FutureTask<Boolean> answer =
        new FutureTask<>(() -> Consoles.terminal().filter(it -> ask(it, version)).isPresent());
    Thread.ofPlatform().daemon().name("pause").start(answer);
    try {
      return answer.get();
    } catch (InterruptedException | ExecutionException e) {
      throw new IllegalStateException("there was no reply", e);
    }
  }

  /// What was typed by mistake while the run went on is no answer.
  private static boolean ask(Console console, String version) {
    String answer;
    do {
      answer =
          Consoles.line(console, "%nType yes to continue to " + version + ", or no to stop here: ")
              .orElse("no")
              .strip()
              .toLowerCase(Locale.ROOT);
    } while (!answer.matches("yes|no?"));
    return answer.equals("yes");
  }
}
