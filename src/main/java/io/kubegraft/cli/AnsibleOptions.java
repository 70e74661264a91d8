package io.kubegraft.cli;

import io.kubegraft.problem.Next;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import java.util.Optional;
import picocli.CommandLine;

/// Answers options of `ansible-playbook` that kubegraft does not have, as docs/reference/logins.md
/// does.
final class AnsibleOptions {
  private AnsibleOptions() {}

  /// @param option as it was typed, without a value
  static Optional<InputException> answer(String option, CommandLine command) {
    if (!(command.getCommand() instanceof InventoryCommand asked)) {
      return Optional.empty();
    }
    String inventory = command.getParseResult().hasMatchedOption("-i") ? "" : " -i inventory.ini";
    if (!asked.operator().change().equals("apply") && option.matches("-[CD]|--check|--diff")) {
      return no(option, ": --plan shows what would change", Next.applyWith("--plan" + inventory));
    }
    return switch (option) {
      case "-C", "--check" ->
          no(option, ": plan shows what would change", Next.kubegraft("plan" + inventory));
      case "-D", "--diff" ->
          no(
              option,
              ": plan --files lists every file that a host would get, and what is changed in it",
              Next.kubegraft("plan --files" + inventory));
      // -T is an option of ours, so it is said which one is meant.
      case "-t" -> notNeeded("-t (--tags)");
      case "--tags", "--start-at-task" -> notNeeded(option);
      default -> Optional.empty();
    };
  }

  private static Optional<InputException> notNeeded(String option) {
    return no(
        option,
        ", and needs none: to resume after a failure, run the same command again",
        Next.words("omit it"));
  }

  private static Optional<InputException> no(String option, String instead, Next next) {
    return Optional.of(new InputException("kubegraft has no " + option + instead, next));
  }
}
