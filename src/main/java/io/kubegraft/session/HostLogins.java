package io.kubegraft.session;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.remote.SshFleet;
import java.util.Collection;
import java.util.Map;

/// How a session logs in to the hosts of an inventory.
public interface HostLogins {
  /// How many hosts at the same time.
  int forks();

  /// A fleet of every host of the inventory. Opens nothing.
  ///
  /// @param needed hosts that may be opened: how to log in to each must be known
  SshFleet fleet(Inventory inventory, Collection<String> needed);

  /// The hosts that can't be logged in to as the inventory says, and why.
  Map<String, InventoryException> unusable(Inventory inventory);
}
