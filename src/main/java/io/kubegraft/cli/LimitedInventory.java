package io.kubegraft.cli;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;

/// Which inventory, and which part of it.
abstract class LimitedInventory {
  @Mixin private SourceOptions sources = new SourceOptions();

  /// As `--limit` gives it.
  abstract Optional<String> limit();

  boolean given() {
    return sources.given();
  }

  /// A `--limit` that names nobody is refused here, before anything is connected to.
  Inventory read() {
    Inventory inventory = sources.read();
    selected(inventory);
    return inventory;
  }

  Operator operator(SshOptions ssh) {
    return sources.operator(ssh, limit());
  }

  Optional<Set<String>> selected(Inventory inventory) {
    return limit().map(pattern -> Inventories.select(inventory, "--limit", List.of(pattern)));
  }
}
