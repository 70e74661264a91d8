package io.kubegraft.cli.option;

import picocli.CommandLine.Option;

/// For every command that puts nodes into service.
public final class TrialOption {
  @Option(
      names = "--skip-smoke-test",
      description = "Put nodes into service without the smoke test.")
  private boolean skipped;

  public boolean skipped() {
    return skipped;
  }
}
