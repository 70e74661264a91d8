package io.kubegraft.cli.option;

import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.CommandWords;
import io.kubegraft.session.InputException;
import io.kubegraft.session.PlanFile;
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
public final class SaveOptions {
  /// What says how the plan is shown, and not what is planned.
  private static final Set<String> SHOWING =
      Set.of("--out", "--output", "--detailed-exitcode", "--files", "--verbose");

  @Option(
      names = {"--out", "-out"},
      paramLabel = "FILE",
      description =
          "Save the plan to this file. kubegraft apply FILE applies exactly that plan, or refuses.")
  private @Nullable Path file;

  private Optional<PlanFile> file() {
    return Optional.ofNullable(file).map(PlanFile::new);
  }

  boolean isWanted() {
    return file != null;
  }

  /// Of a command that doesn't only plan.
  ///
  /// @param option without which nothing is only planned
  void needs(String option, Next next) {
    if (file != null) {
      throw new InputException("--out saves a plan, and needs " + option, next);
    }
  }

  /// What can't be done is said before anything is connected to.
  public void check() {
    file().ifPresent(PlanFile::check);
  }

  /// Saves the plan, if that is wanted and there is one.
  ///
  /// @param cluster the fingerprint of its CA
  /// @param command that made it
  /// @param people where they look
  public void save(Plan plan, String cluster, CommandSpec command, PrintStream people) {
    file().ifPresent(to -> save(to, plan, cluster, command, people));
  }

  private static void save(
      PlanFile to, Plan plan, String cluster, CommandSpec command, PrintStream people) {
    if (!plan.refusals().isEmpty()) {
      people.println("\nNot saved to " + to.path() + ": the plan is refused.");
      return;
    }
    List<String> words =
        CommandLineText.words(
            command.commandLine().getParseResult(), SaveOptions::saysWhatIsPlanned);
    to.save(plan, cluster, words);
    Next apply =
        words.contains(CommandWords.HIDDEN)
            ? to.apply().as("with the same -e: their values are not saved")
            : to.apply();
    people.println(
        "\nSaved to %s. To apply exactly this plan:\n  %s"
            .formatted(to.path(), apply.inWords(Operator.unknown())));
  }

  public static boolean saysWhatIsPlanned(OptionSpec option) {
    return !SHOWING.contains(option.longestName());
  }
}
