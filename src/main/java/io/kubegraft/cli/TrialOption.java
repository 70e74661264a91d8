package io.kubegraft.cli;

import picocli.CommandLine.Option;

/// For every command that puts nodes into service.
final class TrialOption {
  @Option(
      names = "--skip-trial",
      description = "Put nodes into service without trying them with a pod.")
  private boolean skipped;

  boolean skipped() {
    return skipped;
  }
}
