package io.kubegraft.manual;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// All commands on one page of Markdown, for people who read before they install. It says what
/// `--help` says.
public final class CommandReference {
  private final StringBuilder text = new StringBuilder();

  private CommandReference() {}

  /// @param program the command at the top
  public static String of(CommandSpec program) {
    CommandReference page = new CommandReference();
    page.line("# Commands");
    page.line("");
    page.line("The text of `--help` and the man pages, on one page. This page is generated.");
    all(program).forEach(page::command);
    return page.text.toString();
  }

  private static Stream<CommandSpec> all(CommandSpec command) {
    return Stream.concat(
        Stream.of(command), Commands.below(command).stream().flatMap(CommandReference::all));
  }

  private void command(CommandSpec command) {
    line("");
    line("## " + command.qualifiedName());
    line(cell(Commands.summary(command)));
    if (!Commands.examples(command).isEmpty()) {
      line("");
      line("```");
      for (Commands.Example example : Commands.examples(command)) {
        line("# " + example.what());
        line(example.typed());
      }
      line("```");
    }
    line("");
    line("| option | meaning |");
    line("| --- | --- |");
    Commands.parameters(command)
        .forEach(one -> row("`" + one.paramLabel() + "`", Commands.description(one)));
    Commands.options(command).forEach(one -> row(names(one), Commands.description(one)));
    if (!command.usageMessage().exitCodeList().isEmpty()) {
      line("");
      line("| exit code | meaning |");
      line("| --- | --- |");
      command
          .usageMessage()
          .exitCodeList()
          .forEach((code, means) -> row(code, Commands.text(List.of(means))));
    }
  }

  private static String names(OptionSpec option) {
    String value = Commands.takesValue(option) ? " " + option.paramLabel() : "";
    return Arrays.stream(option.names())
        .map(name -> "`" + name + value + "`")
        .collect(Collectors.joining(", "));
  }

  private void row(String first, String second) {
    line("| " + first.replace("|", "\\|") + " | " + cell(second) + " |");
  }

  /// Nothing in it is markup.
  private static String cell(String words) {
    return words.replace("|", "\\|").replace("<", "&lt;").replace("*", "\\*");
  }

  private void line(String line) {
    text.append(line).append('\n');
  }
}
