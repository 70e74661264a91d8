package io.kubegraft.session;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Next;
import java.util.Optional;
import java.util.Set;

/// One way to change a live cluster: what has to be known for it, and the plan that follows. {@link
/// Change} does the rest, the same for all: it shows, asks, locks, runs and proves.
///
/// @param <F> what it finds
public interface Operation<F> {
  /// Looks at the cluster and at hosts. Changes nothing there.
  F survey(Session session);

  /// The same once more, behind the lock. It may keep what was found on hosts: each step looks at
  /// its host again before it touches it.
  default F surveyAgain(Session session, F before) {
    return survey(session);
  }

  /// Pure: it asks a planner, and nobody else.
  Plan plan(ClusterSpec spec, F found);

  /// The cluster as it was found.
  ClusterState state(F found);

  /// Names of hosts or nodes that leave: the cluster is read through another one.
  default Set<String> leaving() {
    return Set.of();
  }

  /// Whether a run of it that was cut off may have left the only API server restarting.
  default boolean waitsForRestarts() {
    return false;
  }

  /// Whether it is safe while hosts differ in the CAs or keys that they trust.
  default boolean goesOnDuringARotation() {
    return false;
  }

  /// What is next when all steps of this plan are done.
  default Next then(Plan plan) {
    return Next.none();
  }

  /// Whether the operator is asked before it begins.
  default boolean needsConsent() {
    return true;
  }

  /// For its steps that write a backup. A plan holds no secret.
  default Optional<BackupKey> backupKey() {
    return Optional.empty();
  }

  /// Forgets by what a run would be continued. Called last of all, when everything is done and the
  /// operator was told so.
  default void ended(Session session) {}

  default Stops stops() {
    return Stops.NONE;
  }

  /// The command that shows the plan and does nothing.
  default Next planCommand() {
    return Next.applyWith("--plan");
  }
}
