package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.DiskRoom;
import io.kubegraft.plan.step.RecoveryAction.RestoreSnapshot;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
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

  private static final String RESTORE =
      """
      etcd_copy
      tool=${etcdutl:-$etcdctl}
      new=$d/.kubegraft-restored
      [ -d "$d" ] || install -d -m 700 "$d"
      owner=$(stat -c %u:%g "$d")
      rm -rf "$new"
      room_for "$(room_needed $(($(stat -L -c %s "$snapshot") / 1024 + 1)))" "$d" "what the snapshot holds in $d"
      trap 'rm -rf "$new"' EXIT
      trap 'exit 143' TERM HUP INT
      jump=
      case $("$tool" snapshot restore --help 2>&1) in
        *--bump-revision*) jump='--bump-revision 1000000000 --mark-compacted' ;;
      esac
      env -u ETCDCTL_ENDPOINTS "$tool" snapshot restore "$snapshot" --name "$name" \\
        --initial-cluster "$name=$peerurl" --initial-advertise-peer-urls "$peerurl" \\
        --initial-cluster-token "recovered-$(date -u +%s)" --data-dir "$new" $jump >&2
      [ -d "$new/member/wal" ]
      etcd_stop
      """;

  private static final String SWAP =
      """
      mv "$new/member" "$d/member"
      rm -rf "$new"
      chown -R "$owner" "$d/member"
      sync
      echo "${aside:+; the old data are in $aside}"
      """;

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
                "restore the snapshot of etcd",
                "d=%s\nsnapshot=%s\nname=%s\npeerurl=%s\n"
                        .formatted(
                            Shell.quote(action.folder()),
                            Shell.quote(action.snapshot()),
                            Shell.quote(action.name()),
                            Shell.quote(action.peerUrl()))
                    + DiskRoom.functions()
                    + RESTORE
                    + StandingAside.MOVE
                    + SWAP,
                LIMIT)
            .strip();
    LoneMember.start(etcd, action.folder(), action.name(), action.peerUrl(), progress);
    return "%s is the only member, revision %s%s"
        .formatted(action.name(), LoneMember.proven(etcd, action.revision()).revision(), aside);
  }

  @Override
  public void verify(Progress progress) {
    LoneMember.proven(etcd, action.revision());
  }
}
