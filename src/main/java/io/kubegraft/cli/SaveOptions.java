package io.kubegraft.cli;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.CommandWords;
import io.kubegraft.session.InputException;
import io.kubegraft.session.PlanFile;
import io.kubegraft.session.Planned;
import io.kubegraft.session.RefusedException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/// Whether a plan is saved, and where.
final class SaveOptions {
  /// What says how the plan is shown, and not what is planned.
  private static final Set<String> SHOWING =
      Set.of("--out", "--output", "--detailed-exitcode", "--files");

  @Option(
      names = {"--out", "-out"},
      paramLabel = "FILE",
      description =
          "Save the plan to this file. kubegraft apply FILE does exactly what it says, or refuses.")
  private @Nullable Path file;

  private Optional<PlanFile> file() {
    return Optional.ofNullable(file).map(PlanFile::new);
  }

  /// Of a command that doesn't only plan.
  ///
  /// @param option without which nothing is only planned
  void needs(String option, Next next) {
    if (file != null) {
      throw new InputException("--out saves a plan, and needs " + option, next);
    }
  }

  /// Where a plan can't be saved.
  void refuse(String why) {
    if (file != null) {
      throw new RefusedException(
          Code.CERTIFICATES_EXPIRED, "not saved to " + file + ": " + why, Next.kubegraft("apply"));
    }
  }

  /// What can't be done is said before anything is connected to.
  void check() {
    file().ifPresent(PlanFile::check);
  }

  /// Saves the plan, if that is wanted and there is one.
  ///
  /// @param command that made it
  /// @param people where they look
  void save(Planned planned, CommandSpec command, PrintStream people) {
    file().ifPresent(to -> save(to, planned, command, people));
  }

  private static void save(PlanFile to, Planned planned, CommandSpec command, PrintStream people) {
    if (!planned.plan().refusals().isEmpty()) {
      people.println("\nNot saved to " + to.path() + ": the plan is refused.");
      return;
    }
    List<String> words =
        CommandLineText.words(
            command.commandLine().getParseResult(), SaveOptions::saysWhatIsPlanned);
    to.save(planned.plan(), planned.state().settings().caFingerprint(), words);
    Next apply =
        words.contains(CommandWords.HIDDEN)
            ? to.apply().as("with the same -e: their values are not saved")
            : to.apply();
    people.println(
        "\nSaved to %s. To do exactly this:\n  %s"
            .formatted(to.path(), apply.inWords(Operator.unknown())));
  }

  static boolean saysWhatIsPlanned(OptionSpec option) {
    return !SHOWING.contains(option.longestName());
  }
}
