package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.RecoveryAction.RestoreSnapshot;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// Makes a cluster of one from a snapshot, with the tool of the etcd that is there: etcdutl, or the
/// etcdctl of 3.5 and older.
///
/// It is restored beside what there is, and takes its place only when it is whole. The new cluster
/// has an ID of its own, so no old member can ever belong to it. Where the tool knows how, the
/// revision jumps ahead: whoever has read later data than the snapshot's is told to read anew, and
/// doesn't wait for what has been already.
public final class SnapshotRestore implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(30);

  private final OwnEtcd etcd;
  private final RestoreSnapshot action;

  public SnapshotRestore(Host host, RestoreSnapshot action) {
    this.etcd = new OwnEtcd(host);
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    progress.at("restoring the snapshot");
    String aside =
        etcd.must(
                Script.of("restore the snapshot of etcd", "graft/etcd/restore.sh")
                    .with("d", action.folder())
                    .with("snapshot", action.snapshot())
                    .with("name", action.name())
                    .with("peerurl", action.peerUrl()),
                LIMIT)
            .strip();
    etcd.host().must("rm -f " + BackupAction.SNAPSHOT, OwnEtcd.LIMIT);
    LoneMember.start(etcd, action.folder(), action.name(), action.peerUrl(), progress);
    // A snapshot has the alarms of its time, and the lock of the run that made it.
    etcd.must(
        Script.of("clear alarms and old locks", "graft/etcd/own.sh")
            .then("ask alarm disarm; ask del /registry/leases/kube-system/kubegraft"),
        LIMIT);
    return "%s is the only member, revision %s%s"
        .formatted(action.name(), LoneMember.proven(etcd, action.revision()).revision(), aside);
  }

  @Override
  public void verify(Progress progress) {
    LoneMember.proven(etcd, action.revision());
  }
}
