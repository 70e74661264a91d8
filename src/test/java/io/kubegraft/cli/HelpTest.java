package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cli.login.SshArguments;
import io.kubegraft.session.ExitCode;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// What `--help` ends with is true: examples that can be typed, and exit codes.
class HelpTest {
  /// As it stands in a pipe, a redirection or a substitution.
  private static final Pattern TYPED = Pattern.compile("kubegraft( [^|>)]*)?");

  private static final Pattern ROW = Pattern.compile("^\\| ([0-9, ]+) \\| (.+) \\|$");

  static Stream<CommandSpec> commands() {
    CommandSpec program = Main.commandLine().getCommandSpec();
    return Stream.concat(
            Stream.of(program),
            program.subcommands().values().stream().map(CommandLine::getCommandSpec))
        .filter(command -> !command.usageMessage().hidden());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "paint --help",
        "paint -h",
        "--help paint",
        "paint --version",
        "paint renew --help",
        "paint plan --help",
        "runs paint --help"
      })
  void thereIsNoHelpForACommandThatThereIsNot(String typed) {
    Cli cli = Cli.run(typed.split(" "));

    assertThat(cli.exit()).isEqualTo(3);
    assertThat(cli.complaint()).contains("there is no command paint");
    assertThat(cli.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "runs show --help", "plan -i x.ini node1 --help"})
  void helpIsGivenWhateverElseACommandWasTold(String typed) {
    Cli cli = Cli.run(typed.split(" "));

    assertThat(cli.exit()).isZero();
    assertThat(cli.out()).startsWith("Usage: kubegraft");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandEndsWithTwoOrThreeExamplesEachSayingWhatItDoes(CommandSpec command) {
    List<String> lines = Arrays.stream(command.usageMessage().footer()).map(String::strip).toList();

    assertThat(command.usageMessage().footerHeading()).contains("Examples:");
    assertThat(lines.size()).isIn(4, 6);
    for (int i = 0; i < lines.size(); i += 2) {
      assertThat(lines.get(i)).startsWith("# ");
      assertThat(lines.get(i + 1)).contains("kubegraft " + said(command));
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyExampleIsUnderstoodAsItIsTyped(CommandSpec command) {
    assertThat(command.usageMessage().footer())
        .filteredOn(line -> !line.strip().startsWith("#"))
        .allSatisfy(line -> {
          MatchResult typed = TYPED.matcher(line).results().findFirst().orElseThrow();
          List<String> words = SshArguments.split(typed.group());
          CommandLine program = Main.commandLine();
          program.parseArgs(words.subList(1, words.size()).toArray(String[]::new));
        });
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandSaysHowItEndsInCodesThatTheProgramHas(CommandSpec command) {
    assertThat(codes(command.usageMessage().exitCodeList())).isNotEmpty().isSubsetOf(all());
  }

  @Test
  void theHelpListsEveryCommandOnOneLineUnderAHeading() {
    String help = Cli.run("--help").out();

    assertThat(help)
        .containsSubsequence("Create and scale a cluster:", "  apply ", "Inspect:", "  status ");
    assertThat(commands().filter(command -> command.parent() != null))
        .allSatisfy(command ->
            assertThat(help.lines().filter(line -> line.startsWith("  " + command.name() + " ")))
                .singleElement()
                .matches(line -> line.length() <= 80 && line.endsWith("."), "is one short line"));
  }

  @Test
  void theProgramTellsOfEveryExitCodeThatThereIs() throws IllegalAccessException {
    for (Field code : ExitCode.class.getDeclaredFields()) {
      if (code.getType() == int.class) {
        assertThat(all()).contains(String.valueOf(code.getInt(null)));
      }
    }
  }

  @Test
  void theManualSaysOfExitCodesWhatTheHelpSays() throws IOException {
    Map<String, String> manual = new LinkedHashMap<>();
    Files.readString(Path.of("docs/guides/pipelines.md"))
        .lines()
        .dropWhile(line -> !line.equals("## Exit codes"))
        .skip(1)
        .takeWhile(line -> !line.startsWith("## "))
        .flatMap(line -> ROW.matcher(line).results())
        .forEach(row -> manual.put(row.group(1), row.group(2).replace("`", "")));

    assertThat(manual).isEqualTo(Main.commandLine().getCommandSpec().usageMessage().exitCodeList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "serve"})
  void whatOnlyShowsTheClusterDoesNotSayThatItChangesHosts(String command) {
    assertThat(Cli.run(command, "--help").out()).contains("--limit").doesNotContain("Change only");
  }

  private static List<String> all() {
    return codes(Main.commandLine().getCommandSpec().usageMessage().exitCodeList());
  }

  private static List<String> codes(Map<String, String> list) {
    return list.keySet().stream().flatMap(key -> Stream.of(key.split(", "))).toList();
  }

  private static String said(CommandSpec command) {
    return command.parent() == null ? "" : command.name();
  }
}
