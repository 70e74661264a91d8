package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cli.login.SshArguments;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.report.Report;
import io.kubegraft.run.PastTimes;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/// What was written by and for an earlier release keeps working. The files were written by that
/// release on the lab; `ReleasedIT` holds today's JSON against them.
class ReleasedTest {
  private static final Path FILES = Path.of("src/test/resources/released/6f2b0b83");
  private static final Pattern OPTION = Pattern.compile("`(-[\\w-]+)( [^`]+)?`");

  @TempDir Path state;

  /// commands.md is that release's own page, without the descriptions.
  @ParameterizedTest
  @ValueSource(strings = {"6f2b0b83", "0d80f4eb"})
  void everyCommandHasTheOptionsAndExitCodesThatItHad(String release) throws IOException {
    CommandLine command = Main.commandLine();
    for (String line : Files.readAllLines(FILES.resolveSibling(release).resolve("commands.md"))) {
      if (line.startsWith("## ")) {
        command = Main.commandLine();
        for (String name : Stream.of(line.split(" ")).skip(2).toList()) {
          command = Objects.requireNonNull(command.getSubcommands().get(name), line);
        }
      } else if (line.startsWith("kubegraft ")) {
        List<String> words = SshArguments.split(line.replaceFirst(" >.*", ""));
        Main.commandLine().parseArgs(words.stream().skip(1).toArray(String[]::new));
      } else if (line.contains("`")) {
        for (MatchResult old : OPTION.matcher(line).results().toList()) {
          CommandSpec spec = command.getCommandSpec();
          assertThat(spec.optionsMap().get(RenamedOptions.current(old.group(1))))
              .as("%s %s", command.getCommandName(), old.group(1))
              .isNotNull()
              .matches(
                  it -> (it.arity().max() > 0) == (old.group(2) != null),
                  "takes a value as before");
        }
      } else {
        assertThat(command.getCommandSpec().usageMessage().exitCodeList())
            .as(command.getCommandName())
            .containsKey(line.substring(2));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "apply --skip-trial, apply --skip-smoke-test",
    "reboot --at-once=3 --check true, reboot --max-unavailable 3 --health-check true",
    "reboot --run --at-once, reboot --run --at-once",
    "upgrade --to 1.36 --programs dir, upgrade --to 1.36 --artifacts dir",
    "certs rotate ca --back, certs rotate ca --rollback",
    "certs renew --requests dir --add-name a.example, certs renew --csr-dir dir --add-san a.example"
  })
  void anOldOptionNameMeansTheCurrentOne(String typed, String meant) {
    ParseResult parsed = Main.commandLine().parseArgs(typed.split(" "));

    assertThat(CommandLineText.words(CommandLineText.last(parsed), _ -> true))
        .containsExactly(meant.split(" "));
  }

  @Test
  void itsRunIsListedShownAndReported() throws IOException, InterruptedException {
    Path kept = Files.createDirectories(state.resolve("kubegraft"));
    assertThat(
            new ProcessBuilder("cp", "-r", FILES.resolve("runs").toString(), kept.toString())
                .start()
                .waitFor())
        .isZero();
    Path run = RunFolder.list(kept.resolve("runs")).getFirst();
    String id = run.getFileName().toString();

    assertThat(said(ExitCode.OK, "runs")).containsPattern(id + ".* done");
    assertThat(said(ExitCode.OK, "runs", "show", id)).contains("k8s-node6", "join", "verify");
    assertThat(Files.readString(Report.write(run))).contains("kubeadm join through", "<svg");
    assertThat(PastTimes.in(kept.resolve("runs")).byKind()).containsKeys("files", "join");
  }

  @Test
  void itsSavedPlanIsRefusedWithACommandThatSavesItAnew() throws InterruptedException {
    String file = FILES.resolve("saved.json").toString();

    String advice =
        said(ExitCode.BAD_INPUT, "apply", file)
            .lines()
            .filter(line -> line.contains("kubegraft plan "))
            .findFirst()
            .orElseThrow();

    List<String> words =
        List.of(advice.replaceFirst(".*kubegraft (plan .*?) *(#.*)?$", "$1").split(" "));
    assertThat(words)
        .containsSequence("--inventory", "examples/2-add-worker.ini")
        .endsWith("--out", file);
    assertThat(CommandParsing.parse(words, List.of()).request().inventory().hosts())
        .contains("k8s-node6");
  }

  private String said(int exit, String... words) throws InterruptedException {
    try (OwnProgram program =
        OwnProgram.start(
            state, List.of(), Map.of("XDG_STATE_HOME", state.toString()), Main.class, words)) {
      assertThat(program.await()).as(program.said()).isEqualTo(exit);
      return program.said();
    }
  }
}
