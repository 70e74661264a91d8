package io.kubegraft.cli.option;

import picocli.CommandLine.Option;

/// For every command that puts nodes into service.
public final class TrialOption {
  @Option(
      names = "--skip-trial",
      description = "Put nodes into service without trying them with a pod.")
  private boolean skipped;

  public boolean skipped() {
    return skipped;
  }
}
