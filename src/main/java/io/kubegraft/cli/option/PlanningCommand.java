package io.kubegraft.cli.option;

import io.kubegraft.session.InventoryCommand;
import io.kubegraft.session.Request;

/// A command that makes a plan, with all that it was given: so the same can be planned again, on
/// another day, from a saved plan.
public interface PlanningCommand extends InventoryCommand {
  /// Reads the inventory, and refuses options that can't be right. Connects to nobody.
  Request request();
}
