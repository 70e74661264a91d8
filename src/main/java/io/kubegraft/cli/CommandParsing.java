package io.kubegraft.cli;

import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.session.CommandWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/// Parses words as one of the commands of {@link Main}.
final class CommandParsing {
  private CommandParsing() {}

  /// These words as a command to be typed, if they are one. Values of variables are hidden.
  static Optional<Next> typed(List<String> words) {
    ParseResult parsed;
    try {
      parsed = Main.commandLine().parseArgs(words.toArray(String[]::new));
    } catch (CommandLine.ParameterException e) {
      return Optional.empty();
    }
    List<String> hidden =
        CommandLineText.last(parsed).matchedOptions().stream()
            .filter(CommandLineText::isVariables)
            .flatMap(option -> option.originalStringValues().stream())
            .filter(value -> !value.startsWith("@"))
            .toList();
    return Optional.of(
        Next.here(
            words.stream()
                .map(word -> shown(word, hidden))
                .collect(Collectors.joining(" ", "kubegraft ", ""))));
  }

  /// A value may stand in one word with its option.
  private static String shown(String word, List<String> hidden) {
    return hidden.stream()
        .filter(word::endsWith)
        .findFirst()
        .map(value -> word.substring(0, word.length() - value.length()) + CommandWords.HIDDEN)
        .orElseGet(() -> Shell.word(word));
  }

  /// The command that these words call, ready to plan.
  ///
  /// @param more options of the same command, which count more
  /// @throws CommandLine.ParameterException if there is no such command or option
  static PlanningCommand parse(List<String> words, List<String> more) {
    List<String> all = new ArrayList<>(words);
    all.addAll(more);
    CommandLine program = Main.commandLine().setOverwrittenOptionsAllowed(true);
    ParseResult parsed = program.parseArgs(all.toArray(String[]::new));
    if (CommandLineText.last(parsed).commandSpec().userObject() instanceof PlanningCommand plans) {
      return plans;
    }
    throw new CommandLine.ParameterException(program, "not a command that creates a plan");
  }
}
