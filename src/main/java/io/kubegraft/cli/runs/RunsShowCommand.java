package io.kubegraft.cli.runs;

import io.kubegraft.report.RunReader;
import io.kubegraft.report.RunsText;
import io.kubegraft.session.ExitCode;
import java.time.ZoneId;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `kubegraft runs show`: one run, step by step.
@Command(
    name = "show",
    description = "Show what a run did, step by step.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:it was shown, whatever its result", "3:there is no such run"})
final class RunsShowCommand implements Callable<Integer> {
  @Mixin private RunChoice choice = new RunChoice();

  @Override
  public Integer call() {
    System.out.print(
        RunsText.one(RunReader.read(choice.folder()), RunsCommand.look(), ZoneId.systemDefault()));
    System.out.flush();
    return ExitCode.OK;
  }
}
