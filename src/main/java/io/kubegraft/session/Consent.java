package io.kubegraft.session;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.view.run.Views;
import java.io.Console;
import java.util.Optional;
import java.util.function.Predicate;

/// Asks the operator before anything is changed.
///
/// @param given whether he has said yes on the command line
public record Consent(boolean given, Views.Format format) {
  /// Returns if he agrees.
  ///
  /// @param withYes the command that doesn't ask
  /// @throws RefusedException if he doesn't, or can't be asked
  public void ask(String question, Next withYes) {
    ask(question, answer -> answer.equalsIgnoreCase("yes"), withYes);
  }

  /// The same where a name must be typed.
  public void ask(String question, Predicate<String> agrees, Next withYes) {
    if (given) {
      return;
    }
    if (format == Views.Format.JSON) {
      throw new RefusedException(
          Code.NOT_CONFIRMED,
          "with -o json kubegraft does not ask for confirmation. Nothing was changed",
          withYes);
    }
    Optional<Console> console = Consoles.terminal();
    if (console.isEmpty()) {
      throw new RefusedException(
          Code.NOT_CONFIRMED,
          "there is no terminal to ask for confirmation. Nothing was changed",
          withYes);
    }
    Optional<String> answer = Consoles.line(console.get(), "%n" + question.replace("%", "%%"));
    if (!agrees.test(answer.orElse("").strip())) {
      throw new RefusedException(
          Code.NOT_CONFIRMED, "not confirmed; nothing was changed", Next.kubegraft("apply"));
    }
  }
}
