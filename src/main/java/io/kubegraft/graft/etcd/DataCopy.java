package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.RecoveryAction.CopyData;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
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
          name + ": etcd has a leader again, so it has quorum. Nothing was changed",
          Next.kubegraft("status"));
    }
    progress.at("stopping etcd and copying its data");
    return etcd.must(
            Script.of("copy etcd's data", "graft/etcd/copy-data.sh")
                .with("d", action.folder())
                .with("mark", mark(action.folder())),
            LIMIT)
        .strip();
  }

  @Override
  public void verify(Progress progress) {
    etcd.must(
        Script.of("check the copy")
            .with("mark", mark(action.folder()))
            .then("[ -d \"$(head -n 1 \"$mark\")/member/wal\" ]"),
        OwnEtcd.LIMIT);
  }
}
