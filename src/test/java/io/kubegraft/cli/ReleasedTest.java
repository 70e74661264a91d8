package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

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
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/// What was written by and for an earlier release keeps working. The files were written by that
/// release on the lab; `ReleasedIT` holds today's JSON against them.
class ReleasedTest {
  private static final Path FILES = Path.of("src/test/resources/released/6f2b0b83");
  private static final Pattern OPTION = Pattern.compile("`(-[\\w-]+)( [^`]+)?`");

  @TempDir Path state;

  /// commands.md is that release's own page, without the descriptions.
  @Test
  void everyCommandHasTheOptionsAndExitCodesThatItHad() throws IOException {
    CommandLine command = Main.commandLine();
    for (String line : Files.readAllLines(FILES.resolve("commands.md"))) {
      if (line.startsWith("## ")) {
        command = Main.commandLine();
        for (String name : Stream.of(line.split(" ")).skip(2).toList()) {
          command = Objects.requireNonNull(command.getSubcommands().get(name), line);
        }
      } else if (line.contains("`")) {
        for (MatchResult old : OPTION.matcher(line).results().toList()) {
          OptionSpec option = command.getCommandSpec().optionsMap().get(old.group(1));
          assertThat(option)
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
