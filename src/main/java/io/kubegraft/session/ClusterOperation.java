package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Next;
import java.util.Optional;
import java.util.Set;

/// An operation that needs the API. Its lock is the cluster's Lease, and the {@link Guard} checks
/// the API servers and etcd before each step that disrupts.
public non-sealed interface ClusterOperation<F> extends Operation<F> {

  /// Looks at the cluster and at hosts. Changes nothing there.
  F survey(Session session);

  /// The same once more, behind the lock. It may keep what was found on hosts: each step looks at
  /// its host again before it touches it.
  default F surveyAgain(Session session, F before) {
    return survey(session);
  }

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

  /// The operation that takes its place if the hosts show that the API can't be used.
  default Optional<HostOperation<?, ?>> instead(Inventory inventory, HostLogins ssh) {
    return Optional.empty();
  }

  /// The same after no API server has responded.
  default Optional<HostOperation<?, ?>> instead(DownException down) {
    return Optional.empty();
  }

  /// Forgets by what a run would be continued. Called last of all, when everything is done and the
  /// operator was told so.
  default void ended(Session session) {}
}
