package io.kubegraft.cli.option;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Which inventory, for commands that plan changes.
public final class InventoryOptions extends LimitedInventory {
  @Option(
      names = {"-l", "--limit"},
      paramLabel = "PATTERN",
      description =
          "Change only the hosts that match this Ansible pattern: group, host*, all:!x, a:&b.")
  private @Nullable String limit;

  @Override
  Optional<String> limit() {
    return Optional.ofNullable(limit);
  }
}
