package io.kubegraft.cli.option;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Which inventory, for commands that only show the cluster: a limit is for the commands that they
/// advise.
public final class ShownInventory extends LimitedInventory {
  @Option(
      names = {"-l", "--limit"},
      paramLabel = "PATTERN",
      description =
          "Show all hosts, but suggest commands that change only these: group, host*, all:!x, a:&b.")
  private @Nullable String limit;

  @Override
  Optional<String> limit() {
    return Optional.ofNullable(limit);
  }
}
