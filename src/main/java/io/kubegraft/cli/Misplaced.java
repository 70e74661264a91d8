package io.kubegraft.cli;

import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.Inventories;
import io.kubegraft.problem.Next;
import io.kubegraft.session.InputException;
import java.io.File;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/// Shows the whole command where an option stands before it, or where the option that an inventory
/// or a host needs is missing.
final class Misplaced {
  private static final String INVENTORY = "-i";
  private static final String LIMIT = "--limit";
  private static final List<String> EXAMPLE = List.of(INVENTORY, "inventory.ini");

  private Misplaced() {}

  /// @param args all that follows `kubegraft`
  static Optional<InputException> told(UnmatchedArgumentException problem, List<String> args) {
    CommandLine command = problem.getCommandLine();
    List<String> unknown = problem.getUnmatched();
    boolean option = unknown.getFirst().startsWith("-");
    if (command.getParent() == null) {
      return option ? beforeTheCommand(command, args) : Optional.empty();
    }
    // What has a = is a variable, and maybe a password.
    if (option
        || unknown.stream().anyMatch(word -> word.contains("="))
        || command.getCommandSpec().findOption(INVENTORY) == null) {
      return Optional.empty();
    }
    ParseResult parsed = command.getParseResult();
    if (unknown.stream()
        .allMatch(word -> Inventories.isInventory(word) || new File(word).exists())) {
      Set<String> inventories = inventories(parsed);
      inventories.addAll(unknown);
      return missing(INVENTORY, inventories, args);
    }
    if (!(command.getCommand() instanceof PlanCommand)) {
      return Optional.empty();
    }
    return missing(
        LIMIT,
        Set.copyOf(unknown),
        parsed.hasMatchedOption(INVENTORY) ? args : with(args, EXAMPLE));
  }

  /// Of a command that needs an inventory and was given none.
  static InputException noInventory(ParseResult program) {
    List<String> args = program.originalArgs();
    Set<String> inventories = inventories(CommandLineText.last(program));
    return missing(INVENTORY, inventories, args)
        // It was taken for the host that the command needs.
        .or(() -> missing(INVENTORY, inventories, with(args, List.of("HOST"))))
        .orElseGet(() ->
            new InputException(
                "No inventory was given",
                CommandParsing.typed(with(args, EXAMPLE)).orElse(Next.here("kubegraft --help"))));
  }

  private static Optional<InputException> beforeTheCommand(CommandLine program, List<String> args) {
    int at =
        IntStream.range(0, args.size())
            .filter(i -> program.getSubcommands().containsKey(args.get(i)))
            .findFirst()
            .orElse(args.size());
    boolean none = at == args.size();
    return CommandParsing.typed(
            with(none ? List.of("plan") : args.subList(at, args.size()), args.subList(0, at)))
        .map(next ->
            new InputException(
                none ? "the command is missing" : "options come after the command", next));
  }

  private static List<String> with(List<String> args, List<String> more) {
    return Stream.concat(args.stream(), more.stream()).toList();
  }

  /// Those that stand in the place of hosts.
  private static Set<String> inventories(ParseResult command) {
    Set<String> found = new LinkedHashSet<>();
    command.matchedPositionals().stream()
        .flatMap(positional -> positional.originalStringValues().stream())
        .filter(Inventories::isInventory)
        .forEach(found::add);
    return found;
  }

  /// @param words before each of which the option is missing
  private static Optional<InputException> missing(
      String option, Set<String> words, List<String> args) {
    if (words.isEmpty()) {
      return Optional.empty();
    }
    return CommandParsing.typed(
            args.stream()
                .flatMap(word -> words.contains(word) ? Stream.of(option, word) : Stream.of(word))
                .toList())
        .map(next ->
            new InputException(option + " is missing before " + String.join(" and ", words), next));
  }
}
