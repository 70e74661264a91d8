package io.kubegraft.session;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.plan.step.WorkloadPolicy;
import java.util.Optional;

/// A command's options and inventory, read and checked. Nothing is connected yet.
public record Request(
    Inventory inventory, HostLogins ssh, WorkloadPolicy policy, Operation<?> operation) {
  /// @param ready runs when the logins are checked, before any host is contacted
  public Target open(Runnable ready) {
    return switch (operation) {
      case HostOperation<?, ?> onHosts -> {
        ready.run();
        yield new HostTarget<>(this, onHosts);
      }
      case ClusterOperation<?> live -> {
        Optional<HostOperation<?, ?>> instead = live.instead(inventory, ssh);
        if (instead.isPresent()) {
          ready.run();
          yield new HostTarget<>(this, instead.get());
        }
        try {
          yield new ClusterTarget<>(Session.open(inventory, ssh, live, ready), live, policy);
        } catch (DownException down) {
          yield new HostTarget<>(this, live.instead(down).orElseThrow(() -> down));
        }
      }
    };
  }
}
