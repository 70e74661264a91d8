package io.kubegraft.cli;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.session.CommandWords;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// Command lines as they can be typed once more: from what was parsed to words, and back.
///
/// What `-e` gives may be a password, so its place is kept and its value is not; files are named.
final class CommandLineText {
  private static final String VARIABLES = "--extra-vars";

  private CommandLineText() {}

  /// Keeps the command that is carried out, for whoever asks later who did what.
  static void remember(ParseResult parsed) {
    CommandWords.remember(
        parsed.hasSubcommand()
            ? words(last(parsed), _ -> true).stream()
                .map(CommandWords::shown)
                .collect(Collectors.joining(" "))
            : "");
  }

  /// Of the command that is carried out: `renew` in `kubegraft certs renew`.
  static ParseResult last(ParseResult parsed) {
    return parsed.hasSubcommand() ? last(parsed.subcommand()) : parsed;
  }

  /// The command with its arguments.
  ///
  /// @param which options
  static List<String> words(ParseResult parsed, Predicate<OptionSpec> which) {
    List<String> words = new ArrayList<>(List.of(parsed.commandSpec().qualifiedName().split(" ")));
    words.removeFirst();
    parsed
        .matchedPositionalsSet()
        .forEach(positional -> words.addAll(positional.originalStringValues()));
    words.addAll(options(parsed, which));
    return words;
  }

  /// The command with the options that say what is planned, to be advised again. Inventory, login
  /// and `--limit` are for an {@link Operator} to add.
  ///
  /// @param without names of options that are left out as well
  static String planned(CommandSpec command, String... without) {
    return words(
            command.commandLine().getParseResult(),
            option ->
                !option.longestName().equals("--limit")
                    && !List.of(without).contains(option.longestName())
                    && Stream.of(
                            SourceOptions.class,
                            SshOptions.class,
                            OutputOptions.class,
                            CommonRunOptions.class,
                            ConfirmOptions.class,
                            RunOptions.class,
                            GrowingOptions.class,
                            PlanOrDoOptions.class,
                            SaveOptions.class)
                        .noneMatch(options -> isOf(option, options)))
        .stream()
        .map(Shell::word)
        .collect(Collectors.joining(" "));
  }

  static boolean isOf(OptionSpec option, Class<?> options) {
    return option.userObject() instanceof Field field && field.getDeclaringClass().equals(options);
  }

  static List<String> options(ParseResult parsed, Predicate<OptionSpec> which) {
    List<String> words = new ArrayList<>();
    // The list has an option as often as it was given, each time with all of its values.
    for (OptionSpec option : parsed.matchedOptionsSet()) {
      if (!which.test(option)) {
        continue;
      }
      if (option.arity().max() == 0) {
        words.add(option.longestName());
        continue;
      }
      for (String value : option.originalStringValues()) {
        words.add(option.longestName());
        words.add(isVariables(option) && !value.startsWith("@") ? CommandWords.HIDDEN : value);
      }
    }
    return words;
  }

  static boolean isVariables(OptionSpec option) {
    return List.of(option.names()).contains(VARIABLES);
  }

  /// These words as a command to be typed, if they are one. Values of variables are hidden.
  static Optional<Next> typed(List<String> words) {
    ParseResult parsed;
    try {
      parsed = Main.commandLine().parseArgs(words.toArray(String[]::new));
    } catch (CommandLine.ParameterException e) {
      return Optional.empty();
    }
    List<String> hidden =
        last(parsed).matchedOptions().stream()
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
    if (last(parsed).commandSpec().userObject() instanceof PlanningCommand plans) {
      return plans;
    }
    throw new CommandLine.ParameterException(program, "no command that plans");
  }
}
