package io.kubegraft.cli;

import io.kubegraft.manual.ManPage;
import io.kubegraft.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `kubegraft man-pages FOLDER`: for whoever makes a package.
@Command(
    name = "man-pages",
    description = "Write the man pages of all commands to a directory.",
    hidden = true,
    mixinStandardHelpOptions = true)
final class ManPagesCommand implements Callable<Integer> {
  @Parameters(paramLabel = "DIR", description = "Output directory; created if missing.")
  private Path folder = Path.of("");

  @Option(
      names = "--date",
      paramLabel = "DATE",
      required = true,
      description = "The date in the pages, such as 2026-12-01.")
  private String date = "";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException {
    Files.createDirectories(folder);
    for (ManPage page : ManPage.all(spec.root(), date)) {
      Files.writeString(folder.resolve(page.file()), page.text());
    }
    return ExitCode.OK;
  }
}
