package io.kubegraft.cli;

import io.kubegraft.inventory.ClosestWord;
import io.kubegraft.session.InputException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Names the command or option that was meant, where one is unknown or stands at a wrong place.
///
/// @param then tells what is wrong
record Mistyped(IParameterExceptionHandler then) implements IParameterExceptionHandler {
  @Override
  public int handleParseException(ParameterException problem, String[] args) throws Exception {
    return then.handleParseException(
        problem instanceof UnmatchedArgumentException unmatched
            ? Misplaced.told(unmatched, List.of(args))
                .or(() -> ofAnsible(unmatched))
                .<ParameterException>map(known ->
                    new ParameterException(
                        problem.getCommandLine(), String.valueOf(known.getMessage()), known))
                .or(() -> named(unmatched))
                .orElse(problem)
            : problem,
        args);
  }

  /// With `--help` or `--version` picocli passes over every unknown word, and a script that asks
  /// whether this version has a command would be told yes.
  static void refuseUnknownCommand(ParseResult program) {
    for (CommandLine command : program.asCommandLineList()) {
      List<String> words =
          command.getParseResult().unmatched().stream().filter(it -> !it.startsWith("-")).toList();
      if (!words.isEmpty() && !command.getSubcommands().isEmpty()) {
        throw new UnmatchedArgumentException(command, words);
      }
    }
  }

  private static Optional<InputException> ofAnsible(UnmatchedArgumentException problem) {
    return AnsibleOptions.answer(bare(problem.getUnmatched().getFirst()), problem.getCommandLine());
  }

  /// An option without its value.
  private static String bare(String typed) {
    return typed.replaceFirst("=.*", "");
  }

  private static Optional<ParameterException> named(UnmatchedArgumentException problem) {
    CommandLine command = problem.getCommandLine();
    String typed = problem.getUnmatched().getFirst();
    if (typed.startsWith("-")) {
      List<String> options =
          command.getCommandSpec().options().stream()
              .flatMap(option -> Arrays.stream(option.names()))
              .filter(name -> name.startsWith("--"))
              .toList();
      String name = bare(typed);
      return name.startsWith("--")
          ? ClosestWord.to(name, options).map(near -> told(command, "option " + name, near))
          : Optional.empty();
    }
    Collection<String> commands = command.getSubcommands().keySet();
    return commands.isEmpty()
        ? Optional.empty()
        : ClosestWord.to(typed, commands)
            .map(near -> told(command, "command " + typed, near))
            .or(() -> Optional.of(new ParameterException(command, "there is no command " + typed)));
  }

  private static ParameterException told(CommandLine command, String typed, String near) {
    return new ParameterException(command, "there is no " + typed + ". Did you mean " + near + "?");
  }
}
