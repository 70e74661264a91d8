package io.kubegraft.cli.option;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.problem.Shell;
import io.kubegraft.session.CommandWords;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// Command lines as they can be typed once more: from what was parsed to words, and back.
///
/// What `-e` gives may be a password, so its place is kept and its value is not; files are named.
public final class CommandLineText {
  private static final String VARIABLES = "--extra-vars";

  private CommandLineText() {}

  /// Keeps the command that is carried out, for whoever asks later who did what.
  public static void remember(ParseResult parsed) {
    CommandWords.remember(
        parsed.hasSubcommand()
            ? words(last(parsed), _ -> true).stream()
                .map(CommandWords::shown)
                .collect(Collectors.joining(" "))
            : "");
  }

  /// Of the command that is carried out: `renew` in `kubegraft certs renew`.
  public static ParseResult last(ParseResult parsed) {
    return parsed.hasSubcommand() ? last(parsed.subcommand()) : parsed;
  }

  /// The command with its arguments.
  ///
  /// @param which options
  public static List<String> words(ParseResult parsed, Predicate<OptionSpec> which) {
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
  public static String planned(CommandSpec command, String... without) {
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

  public static boolean isOf(OptionSpec option, Class<?> options) {
    return option.userObject() instanceof Field field && field.getDeclaringClass().equals(options);
  }

  public static List<String> options(ParseResult parsed, Predicate<OptionSpec> which) {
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

  public static boolean isVariables(OptionSpec option) {
    return List.of(option.names()).contains(VARIABLES);
  }
}
