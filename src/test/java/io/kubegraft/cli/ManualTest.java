package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.manual.CommandReference;
import io.kubegraft.manual.CompletionShell;
import io.kubegraft.manual.ManPage;
import io.kubegraft.observe.host.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Man pages and completion scripts know what the commands know, and the programs that they are for
/// understand them.
@Timeout(60)
class ManualTest {
  private static final CommandSpec PROGRAM = Main.commandLine().getCommandSpec();

  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource("io.kubegraft.cli.HelpTest#commands")
  void everyCommandHasAPageWithAllItsOptionsExitCodesAndExamples(CommandSpec command) {
    String page = page(command);

    String text = page.replace("\\-", "-").replace("\\e", "\\");
    for (OptionSpec option : command.options()) {
      assertThat(text).contains(List.of(option.names()));
    }
    assertThat(text).contains(command.usageMessage().exitCodeList().values());
    for (String line : command.usageMessage().footer()) {
      assertThat(text).contains(line.strip().replaceFirst("^# ", ""));
    }
  }

  @Test
  void theReferenceSaysWhatTheCommandsSay() throws IOException {
    Path document = Path.of("docs/reference/commands.md");
    if (Boolean.getBoolean("view.golden.rewrite")) {
      Files.writeString(document, CommandReference.of(PROGRAM));
    }
    assertThat(document)
        .content()
        .as("-Dview.golden.rewrite=true writes %s anew", document)
        .isEqualTo(CommandReference.of(PROGRAM));
  }

  @Test
  void theFirstPageLeadsToAllOthers() {
    assertThat(page(PROGRAM))
        .contains(
            HelpTest.commands()
                .skip(1)
                .map(command -> "\\fBkubegraft\\-" + command.name().replace("-", "\\-") + "\\fR(1)")
                .toList());
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("io.kubegraft.cli.HelpTest#commands")
  void aPageRendersWithoutWarnings(CommandSpec command) throws Exception {
    assumeTrue(LocalHost.has("man"), "man is not on this machine (Debian: man-db)");
    Path page = folder.resolve("page.1");
    Files.writeString(page, page(command));

    Ran ran =
        run(
            "sh",
            "-c",
            "MANWIDTH=80 LC_ALL=C.UTF-8 man --warnings -l \"$1\"",
            "sh",
            page.toString());

    assertThat(ran.err()).isEmpty();
    assertThat(ran.out()).contains("NAME", "EXIT STATUS", "EXAMPLES");
  }

  @ParameterizedTest
  @EnumSource
  void everyCommandAndEveryOptionIsInEachShellsScript(CompletionShell shell) {
    String script = shell.completion(PROGRAM);

    assertThat(HelpTest.commands())
        .allSatisfy(command -> {
          assertThat(script).contains(command.name());
          for (OptionSpec option : command.options()) {
            assertThat(script).contains(written(shell, option.longestName()));
          }
        });
    assertThat(script).doesNotContain("man-pages");
  }

  private static String written(CompletionShell shell, String option) {
    return switch (shell) {
      case BASH, ZSH -> option;
      case FISH -> (option.startsWith("--") ? "-l " : "-o ") + option.replaceFirst("^-+", "");
    };
  }

  @ParameterizedTest
  @CsvSource({
    "st, status",
    "plan --det, --detailed-exitcode",
    "plan -i inv, inventory.ini",
    "apply --yes -o j, json",
    "completion f, fish",
    "explain KG-SU, KG-SUDO",
    "runs s, show",
  })
  void bashCompletes(String typed, String completed) throws Exception {
    assumeTrue(LocalHost.has("bash"), "bash is not on this machine");
    Files.writeString(folder.resolve("kubegraft.bash"), CompletionShell.BASH.completion(PROGRAM));
    Files.writeString(folder.resolve("inventory.ini"), "");

    // What bash does when Tab is pressed, with the function that the script has registered.
    Ran ran =
        run(
            "bash",
            "--norc",
            "-c",
            """
            . ./kubegraft.bash
            COMP_LINE="kubegraft $1" COMP_WORDS=(kubegraft $1) COMP_POINT=${#COMP_LINE}
            COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
            set -- $(complete -p kubegraft)
            while [ "$1" != -F ]; do shift; done
            "$2" kubegraft "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}" 2>/dev/null
            printf '%s\\n' "${COMPREPLY[@]}"
            """,
            "bash",
            typed);

    assertThat(ran.out().strip()).isEqualTo(completed);
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "st, status",
    "plan --det, --detailed-exitcode",
    "plan -i inv, inventory.ini",
    "apply --yes -o j, json",
    "explain KG-SU, KG-SUDO",
    "runs s, show",
  })
  void fishCompletes(String typed, String completed) throws Exception {
    assumeTrue(LocalHost.has("fish"), "fish is not on this machine");
    Files.writeString(folder.resolve("kubegraft.fish"), CompletionShell.FISH.completion(PROGRAM));
    Files.writeString(folder.resolve("inventory.ini"), "");

    Ran ran =
        run(
            "env",
            "HOME=" + folder,
            "fish",
            "-c",
            "source kubegraft.fish; complete -C 'kubegraft " + typed + "'");

    assertThat(ran.out().lines().map(line -> line.split("\t", 2)[0])).containsExactly(completed);
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"ZSH, zsh, -n", "FISH, fish, --no-execute"})
  void theOtherShellsCanReadTheirs(CompletionShell shell, String program, String check)
      throws Exception {
    assumeTrue(LocalHost.has(program), program + " is not on this machine");
    Path script = folder.resolve("script");
    Files.writeString(script, shell.completion(PROGRAM));

    Ran ran = run(program, check, script.toString());

    assertThat(ran.err()).isEmpty();
    assertThat(ran.exit()).isZero();
  }

  private static String page(CommandSpec command) {
    return ManPage.all(PROGRAM, "2026-12-01").stream()
        .filter(page -> page.name().equals(command.qualifiedName("-")))
        .map(ManPage::text)
        .findFirst()
        .orElseThrow();
  }

  private record Ran(int exit, String out, String err) {}

  private Ran run(String... command) throws IOException, InterruptedException {
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      assertThat(process.waitFor(30, TimeUnit.SECONDS)).as("it ended").isTrue();
      return new Ran(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }
}
