package io.kubegraft.cli;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.session.AgreedPlan;
import io.kubegraft.session.Change;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.session.Operation;
import io.kubegraft.session.OutputFormat;
import io.kubegraft.session.Planned;
import io.kubegraft.session.RunSettings;
import io.kubegraft.session.Session;
import java.util.Optional;

/// A command that makes a plan, with all that it was given: so the same can be planned again, on
/// another day, from a saved plan.
interface PlanningCommand extends InventoryCommand {

  /// Reads the inventory, and refuses options that can't be right. Connects to nobody.
  Request request();

  /// @param applying the command that was typed now
  /// @return the exit code
  default int carryOut(
      AgreedPlan saved, OutputFormat output, RunSettings run, InventoryCommand applying) {
    return request().carryOut(output, run, applying, Optional.of(saved));
  }

  record Request(
      Inventory inventory, HostLogins ssh, WorkloadPolicy policy, Operation<?> operation) {
    Planned plan(Session session) {
      return Planned.of(operation, policy, session);
    }

    /// @param ready done before anything is connected to
    Session open(Runnable ready) {
      return Session.open(inventory, ssh, operation, ready);
    }

    /// @return the exit code
    int carryOut(
        OutputFormat output,
        RunSettings run,
        InventoryCommand command,
        Optional<AgreedPlan> agreed) {
      return new Change(output, run, command, operation, policy, agreed).carryOut(this::open);
    }
  }
}
