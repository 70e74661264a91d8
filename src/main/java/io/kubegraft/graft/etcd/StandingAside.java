package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.RecoveryAction.StandAside;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;

/// Ends a member of the old cluster: its etcd is stopped and doesn't start again by itself, and
/// what it has is moved beside its data folder. So the host can become a member of the new cluster
/// later, and nothing is lost.
public final class StandingAside implements Work {
  private final OwnEtcd etcd;
  private final StandAside action;

  public StandingAside(Host host, StandAside action) {
    this.etcd = new OwnEtcd(host);
    this.action = action;
  }

  @Override
  public boolean check() {
    return etcd.host()
        .run(
            Script.of("check whether etcd stands aside", "observe/host/etcd-kind.sh")
                .with("d", action.folder())
                .then("etcd_is_off && [ ! -e \"$d/member\" ]"),
            OwnEtcd.LIMIT)
        .ok();
  }

  @Override
  public String act(Progress progress) {
    if (etcd.standing().leads()) {
      throw new StepException(
          Code.RECOVERY,
          etcd.host().name() + ": etcd has a leader again, so it has quorum",
          Next.kubegraft("status"));
    }
    return etcd.must(
            Script.of("stop etcd and keep its data aside", "graft/etcd/stand-aside.sh")
                .with("d", action.folder()),
            OwnEtcd.LIMIT)
        .strip();
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.RECOVERY,
          etcd.host().name()
              + ": etcd is still running, or its data is still in "
              + action.folder(),
          Next.on(etcd.host().name(), "systemctl status etcd; ls -l " + action.folder())
              .thenApply());
    }
  }
}
