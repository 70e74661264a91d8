package io.kubegraft.session;

import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.run.ClusterLock;
import io.kubegraft.run.ClusterLock.Holder;
import io.kubegraft.run.RunLock;
import java.util.Optional;

/// Where the lock of a run is kept.
interface Locks {
  /// The run that holds it now, unless that is certainly dead.
  Optional<Holder> atWork();

  /// @param over whose lock is taken although it may be at work
  /// @throws ClusterLock.LockedException if another run holds it
  RunLock acquire(String name, Optional<Holder> over);

  /// The lock that a killed run has left, if there is one.
  default Optional<RunLock> takeLeft(String name) {
    return Optional.empty();
  }

  /// The cluster's Lease.
  static Locks of(KubeApi api) {
    return new Locks() {
      @Override
      public Optional<Holder> atWork() {
        return ClusterLock.atWork(api);
      }

      @Override
      public RunLock acquire(String name, Optional<Holder> over) {
        return ClusterLock.acquire(api, name, over);
      }

      @Override
      public Optional<RunLock> takeLeft(String name) {
        return ClusterLock.takeLeft(api, name).map(RunLock.class::cast);
      }
    };
  }
}
