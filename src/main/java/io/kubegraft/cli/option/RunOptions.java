package io.kubegraft.cli.option;

import picocli.CommandLine.Option;

/// For a run that `yes` confirms.
public class RunOptions extends CommonRunOptions {
  @Option(
      names = {"-y", "--yes", "--auto-approve"},
      description = "Don't ask for confirmation.")
  private boolean yes;

  @Override
  public boolean yes() {
    return yes;
  }
}
