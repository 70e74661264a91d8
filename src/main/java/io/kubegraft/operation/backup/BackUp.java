package io.kubegraft.operation.backup;

import io.kubegraft.backup.BackupFolder;
import io.kubegraft.backup.BackupKey;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.StoreSize;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.etcd.EtcdStore;
import io.kubegraft.observe.etcd.StoreComparison;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.backup.BackupPlan;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Confirmation;
import io.kubegraft.session.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Writes a backup of the cluster into a folder of this machine.
///
/// @param keep how many stay there; empty for all
public record BackUp(Path folder, Optional<Integer> keep, Supplier<BackupKey> key)
    implements ClusterOperation<BackupPlan.Found> {
  @Override
  public BackupPlan.Found survey(Session session) {
    ClusterState state = session.cluster().read();
    Map<String, StoreSize> sizes = new EtcdStore(session.cluster().etcd()).sizes(state.etcd());
    return new BackupPlan.Found(
        state,
        session.cluster().api().clusterId(),
        Answered.of(
                session.fleet(),
                BackupPlan.hosts(session.spec(), state),
                session.forks(),
                host -> host.must("true", Duration.ofSeconds(30)))
            .unread(),
        BackupFolder.room(folder),
        sizes.values().stream().anyMatch(StoreSize::nearsQuota),
        new StoreComparison(session.cluster().etcd()).hashesIfLarge(state.etcd(), sizes));
  }

  /// Nobody is asked in between, and nothing in the cluster is changed.
  @Override
  public BackupPlan.Found surveyAgain(Session session, BackupPlan.Found before) {
    return before;
  }

  @Override
  public Plan plan(ClusterSpec spec, BackupPlan.Found found) {
    return BackupPlan.of(spec, found, folder.toString(), keep);
  }

  @Override
  public ClusterState state(BackupPlan.Found found) {
    return found.state();
  }

  @Override
  public boolean goesOnDuringARotation() {
    return true;
  }

  @Override
  public Optional<BackupKey> backupKey() {
    return Optional.of(key.get());
  }

  @Override
  public Confirmation confirmation(BackupPlan.Found found) {
    return new Confirmation.None();
  }
}
