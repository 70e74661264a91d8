package io.kubegraft.cli;

import io.kubegraft.session.InventoryCommand;
import java.util.Collections;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Accepts the earlier names of options. They are replaced before parsing, so help, completion,
/// saved plans and suggested commands know only the current names. The same pass drops the options
/// of `ansible-playbook` that change nothing here.
final class RenamedOptions implements IParameterPreprocessor {

  private static final Map<String, String> CURRENT =
      Map.of(
          "--skip-trial", "--skip-smoke-test",
          "--at-once", "--max-unavailable",
          "--back", "--rollback",
          "--check", "--health-check",
          "--programs", "--artifacts",
          "--requests", "--csr-dir",
          "--add-name", "--add-san",
          "--inventory-file", "--inventory",
          "--vault-pass-file", "--vault-password-file");

  private RenamedOptions() {}

  static String current(String name) {
    return name.matches("-v+") ? "-v" : CURRENT.getOrDefault(name, name);
  }

  static void install(CommandLine command) {
    command.getCommandSpec().preprocessor(new RenamedOptions());
    command.getSubcommands().values().forEach(RenamedOptions::install);
  }

  /// @param words the command's arguments, with the first on top
  @Override
  public boolean preprocess(
      Stack<String> words, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
    for (int i = words.size() - 1; i >= 0 && !words.get(i).equals("--"); i--) {
      String word = words.get(i);
      String typed = word.split("=", 2)[0];
      String name = current(typed);
      OptionSpec option = command.optionsMap().get(name);
      if (option != null) {
        words.set(i, name + word.substring(typed.length()));
        // The option's value is never an option name.
        i -= word.equals(typed) ? option.arity().min() : 0;
      } else if (command.userObject() instanceof InventoryCommand
          && Collections.disjoint(command.subcommands().keySet(), words)) {
        int ignored = AnsibleOptions.ignoredWords(word, i == 0 ? "" : words.get(i - 1));
        if (ignored > 0) {
          words.subList(i - ignored + 1, i + 1).clear();
          i -= ignored - 1;
        }
      }
    }
    return false;
  }
}
