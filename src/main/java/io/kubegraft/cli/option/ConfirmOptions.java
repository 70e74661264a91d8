package io.kubegraft.cli.option;

import java.util.Optional;
import picocli.CommandLine.Option;

/// For a run that only a name confirms.
public final class ConfirmOptions extends CommonRunOptions {
  @Option(
      names = "--confirm",
      paramLabel = "NAME",
      description =
          "Don't ask. NAME is the one that --plan shows: of the cluster for restore, of the host on which etcd will live for recover. There is no --yes here.")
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
