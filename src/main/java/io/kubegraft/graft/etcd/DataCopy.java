package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.DiskRoom;
import io.kubegraft.plan.step.RecoveryAction.CopyData;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import java.time.Duration;

/// Stops a surviving member and copies its data folder beside itself, before anything is done to
/// it.
///
/// The copy counts once every file in it was compared; until then it has another name. A file
/// beside the folder says which copy it is, as long as the recovery isn't done: so a run that was
/// cut off and is begun again never copies what it has changed already. A copy that was made for an
/// earlier recovery, and isn't what the folder holds now, doesn't count.
public final class DataCopy implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(30);

  private static final String COPY =
      """
      room() {
        rm -rf "$d".before-recovery-*.part
        room_for $(($(du -sk "$d" | cut -f 1) + 2 * ROOM_LEAST)) "$(dirname "$d")" "a copy of $d"
      }
      etcd_copy
      copy=$(head -n 1 "$mark" 2>/dev/null || :)
      # Without room for a copy etcd isn't even stopped.
      [ -n "$copy" ] && [ -d "$copy/member" ] || room
      etcd_stop
      if [ -n "$copy" ] && [ -d "$copy/member" ]; then
        if [ -n "$(find "$mark" -mmin -1440)" ] && grep -qx changed "$mark" ||
          diff -r "$d" "$copy" >/dev/null 2>&1; then
          echo "copied before: $copy"
          exit 0
        fi
      fi
      room
      copy=$d.before-recovery-$(date -u +%Y%m%dT%H%M%SZ)
      trap 'rm -rf "$copy.part"' EXIT
      trap 'exit 143' TERM HUP INT
      cp -a "$d" "$copy.part"
      diff -r "$d" "$copy.part" >&2
      mv "$copy.part" "$copy"
      sync
      echo "$copy" >"$mark.part"
      mv "$mark.part" "$mark"
      sync
      echo "copied to $copy"
      """;

  private final OwnEtcd etcd;
  private final CopyData action;

  public DataCopy(Host host, CopyData action) {
    this.etcd = new OwnEtcd(host);
    this.action = action;
  }

  /// Beside the data folder, until the recovery is done.
  static String mark(String folder) {
    return folder + ".recovering";
  }

  @Override
  public String act(Progress progress) {
    String name = etcd.host().name();
    if (etcd.standing().leads()) {
      throw new StepException(
          Code.RECOVERY,
          name + ": etcd sees a leader again, so it has its quorum. Nothing was changed",
          Next.kubegraft("status"));
    }
    progress.at("stopping etcd and copying its data");
    return etcd.must(
            "copy etcd's data",
            "d=%s\nmark=%s\n"
                    .formatted(Shell.quote(action.folder()), Shell.quote(mark(action.folder())))
                + DiskRoom.functions()
                + COPY,
            LIMIT)
        .strip();
  }

  @Override
  public void verify(Progress progress) {
    etcd.must(
        "check the copy",
        "[ -d \"$(head -n 1 %s)/member/wal\" ]".formatted(Shell.quote(mark(action.folder()))),
        OwnEtcd.LIMIT);
  }
}
