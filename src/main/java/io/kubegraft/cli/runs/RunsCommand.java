package io.kubegraft.cli.runs;

import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.problem.Operator;
import io.kubegraft.report.KeptRun;
import io.kubegraft.report.RunReader;
import io.kubegraft.report.RunsText;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.ExitCode;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Terminal;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `kubegraft runs`: what was done from this machine.
@Command(
    name = "runs",
    description = "List, show and open past runs.",
    mixinStandardHelpOptions = true,
    subcommands = {RunsShowCommand.class, RunsOpenCommand.class},
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:the runs were listed", "4:the state directory can't be read"},
    footerHeading = "%nExamples:%n",
    footer = {
      "  # All runs: when, who, what, and the result",
      "  kubegraft runs",
      "  # What the last run did, step by step",
      "  kubegraft runs show",
      "  # Its report in the browser",
      "  kubegraft runs open"
    })
public final class RunsCommand implements Callable<Integer> {
  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    Path root = RunFolder.root(System.getenv());
    List<KeptRun> runs = RunFolder.list(root).stream().map(RunReader::read).toList();
    output.print(format ->
        switch (format) {
          case TEXT ->
              runs.isEmpty()
                  ? "No runs yet in " + root
                  : RunsText.list(runs, look(), ZoneId.systemDefault());
          case JSON -> RunsText.json(runs);
        });
    return ExitCode.OK;
  }

  static Look look() {
    return Views.look(Terminal.Stream.OUT, System.getenv(), Operator.unknown());
  }
}
