package io.kubegraft.cli.option;

import java.util.Optional;
import picocli.CommandLine.Option;

/// For a run that only a name confirms.
public final class ConfirmOptions extends CommonRunOptions {
  @Option(
      names = "--confirm",
      paramLabel = "NAME",
      description =
          "Don't prompt. NAME is the one that --plan shows: the cluster's for restore, and with its ID for reset; for"
              + " recover, that of the host that will run etcd. These commands have no --yes.")
  private Optional<String> confirmed = Optional.empty();

  @Override
  public boolean yes() {
    return confirmed.isPresent();
  }

  @Override
  public Optional<String> confirmed() {
    return confirmed;
  }
}
