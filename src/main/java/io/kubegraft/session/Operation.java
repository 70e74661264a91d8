package io.kubegraft.session;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Next;
import java.util.Optional;

/// One way to change a cluster: what has to be known for it, and the plan that follows. {@link
/// Change} does the rest, the same for all: it shows, confirms, locks, runs and verifies.
///
/// @param <F> what it finds
public sealed interface Operation<F> permits ClusterOperation, HostOperation {
  /// Pure: it only calls a planner.
  Plan plan(ClusterSpec spec, F found);

  default Confirmation confirmation(F found) {
    return new Confirmation.Yes();
  }

  /// For its steps that read or write a backup. A plan holds no secret.
  default Optional<BackupKey> backupKey() {
    return Optional.empty();
  }

  default Stops stops() {
    return Stops.NONE;
  }

  /// The command that shows the plan and does nothing.
  default Next planCommand() {
    return Next.applyWith("--plan");
  }
}
