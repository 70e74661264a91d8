package io.kubegraft.cli.option;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.InputException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/// Hosts that may be named with or without an inventory.
public final class OptionalInventory {
  @Mixin private SourceOptions sources = new SourceOptions();

  public Inventory read(List<String> hosts) {
    if (sources.given()) {
      return sources.read();
    }
    if (hosts.isEmpty()) {
      throw new InputException(
          "no host and no inventory was given", Next.here("kubegraft check -i inventory.ini"));
    }
    if (hosts.stream().anyMatch(Inventories::isInventory)) {
      throw new NoInventoryException();
    }
    return sources.of(hosts);
  }

  public boolean isGiven() {
    return sources.given();
  }

  public Operator operator(SshOptions ssh) {
    return sources.operator(ssh, Optional.empty());
  }

  public List<String> select(Inventory inventory, List<String> hosts) {
    if (hosts.isEmpty()) {
      return inventory.hosts();
    }
    return List.copyOf(Inventories.select(inventory, "", hosts));
  }
}
