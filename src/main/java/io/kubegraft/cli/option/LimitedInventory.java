package io.kubegraft.cli.option;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Mixin;

/// Which inventory, and which part of it.
public abstract class LimitedInventory {
  @Mixin private SourceOptions sources = new SourceOptions();

  /// As `--limit` gives it.
  abstract Optional<String> limit();

  public boolean given() {
    return sources.given();
  }

  /// A `--limit` that names nobody is refused here, before anything is connected to.
  public Inventory read() {
    Inventory inventory = sources.read();
    selected(inventory);
    return inventory;
  }

  public Operator operator(SshOptions ssh) {
    return sources.operator(ssh, limit());
  }

  public Optional<Set<String>> selected(Inventory inventory) {
    return limit().map(pattern -> Inventories.select(inventory, "--limit", List.of(pattern)));
  }
}
