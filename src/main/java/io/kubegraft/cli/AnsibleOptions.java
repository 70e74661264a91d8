package io.kubegraft.cli;

import io.kubegraft.inventory.AnsibleConfig.Setting;
import io.kubegraft.problem.Next;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/// Answers options of `ansible-playbook` that kubegraft does not have, as docs/reference/logins.md
/// does.
final class AnsibleOptions {
  /// Options that change nothing here, with their values. They are dropped before parsing.
  private static final Map<String, String> IGNORED_WITH_VALUE =
      Map.of(
          "--become-user", "root",
          "--become-method", "(ansible\\.builtin\\.)?sudo",
          "-c", "ssh|smart|paramiko",
          "--connection", "ssh|smart|paramiko",
          "-M", ".*",
          "--module-path", ".*",
          "--scp-extra-args", ".*",
          "--sftp-extra-args", ".*");

  private static final String IGNORED = "--flush-cache|--force-handlers|--verbose|-v+";

  private AnsibleOptions() {}

  /// How many words to drop: 1 or 2 for an option that changes nothing, otherwise 0.
  ///
  /// @param word one that the command does not know
  /// @param next the word after it; empty at the end
  static int ignoredWords(String word, String next) {
    String[] parts = word.split("=", 2);
    String values = IGNORED_WITH_VALUE.get(parts[0]);
    if (values == null) {
      return word.matches(IGNORED) ? 1 : 0;
    }
    if (parts.length == 2) {
      return parts[1].matches(values) ? 1 : 0;
    }
    return !next.isEmpty() && next.matches(values) ? 2 : 0;
  }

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
      case "--tags", "--skip-tags", "--start-at-task" -> notNeeded(option);
      case "--list-tasks", "--list-tags", "--step" ->
          no(
              option,
              ": plan lists every step before anything runs",
              Next.kubegraft("plan" + inventory));
      case "--list-hosts", "--syntax-check" ->
          no(
              option,
              ": plan checks the inventory, and names the hosts that would change",
              Next.kubegraft("plan" + inventory));
      case "--ssh-common-args" -> variable(option, Setting.SSH_COMMON_ARGS, "'ARGS'");
      case "--ssh-extra-args" -> variable(option, Setting.SSH_EXTRA_ARGS, "'ARGS'");
      case "--become-password-file", "--become-pass-file" ->
          variable(option, Setting.BECOME_PASSWORD_FILE, "FILE");
      case "--connection-password-file", "--conn-pass-file" ->
          variable(option, Setting.CONNECTION_PASSWORD_FILE, "FILE");
      case "-c", "--connection" ->
          no(
              option,
              " other than ssh: only one host can be local",
              Next.edit(
                  "the inventory", "ansible_connection=local for the host that kubegraft runs on"));
      case "--become-user", "--become-method" ->
          no(
              option,
              " other than root with sudo",
              Next.words("omit it, and use -b or log in with -u root"));
      case "-l", "--limit" ->
          no(
              option,
              " for `" + command.getCommandSpec().qualifiedName() + "`",
              Next.here(command.getCommandSpec().qualifiedName() + " --help")
                  .as("shows how it selects hosts"));
      default -> Optional.empty();
    };
  }

  private static Optional<InputException> variable(String option, Setting setting, String value) {
    return no(
        option,
        ", but it reads the equivalent environment variable, as Ansible does",
        Next.here("export " + setting.variable() + "=" + value).then(Next.words("omit " + option)));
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
