package io.kubegraft.cli.runs;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.report.Report;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.CurrentUser;
import io.kubegraft.session.Desktop;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.RefusedException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `kubegraft runs open`: the page of a run, in a browser where there is one.
@Command(
    name = "open",
    description = "Open a run's report in a browser, or print its path.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:it was opened, or its path was printed",
      "3:there is no such run",
      "4:the page can't be written"
    })
final class RunsOpenCommand implements Callable<Integer> {
  @Mixin private RunChoice choice = new RunChoice();

  @Override
  public Integer call() {
    Path folder = choice.folder();
    Path page = page(folder);
    System.out.println(page);
    if (!Desktop.open(page.toString(), System.getenv())) {
      System.out.println(
          "No desktop here. Copy the file to a machine that has a browser and open it there:\n"
              + "  scp "
              + Shell.quote(CurrentUser.userAtMachine() + ":" + page)
              + " .");
    }
    System.out.flush();
    return ExitCode.OK;
  }

  /// Made anew each time: the run may have gone on since, or have been cut off.
  private static Path page(Path folder) {
    try {
      return Report.write(folder);
    } catch (RunFolder.UnusableException e) {
      throw new RefusedException(
          Code.STATE_FOLDER,
          String.valueOf(e.getMessage()),
          Next.here("df -h " + Shell.word(folder))
              .then(
                  Next.here("kubegraft runs show " + folder.getFileName()).as("the same as text")));
    }
  }
}
