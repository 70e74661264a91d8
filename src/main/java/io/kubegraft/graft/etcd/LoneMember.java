package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.RecoveryAction.BecomeAlone;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;

/// Makes a surviving member a cluster of one, by etcd's own `--force-new-cluster`.
///
/// 1. That flag is given to one process that listens on the loopback alone, and never to the
///    service: one that starts with it once more would throw its new members out.
/// 2. It replays its log, so nothing is lost that it knew to be agreed on, drops the others from
///    its list, and remembers that they are removed: an old member that comes back and reaches it
///    ends itself.
/// 3. Then the service starts as ever. Learners that some versions leave on the list are removed.
/// 4. Done is: one member on the list, it leads, and its revision is not lower than before.
public final class LoneMember implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  /// Replaying a long log on a slow disk takes minutes.
  private static final Duration REPLAY = Duration.ofMinutes(10);

  private final OwnEtcd etcd;
  private final BecomeAlone action;

  public LoneMember(Host host, BecomeAlone action) {
    this.etcd = new OwnEtcd(host);
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    OwnEtcd.Standing now = etcd.standing();
    if (!now.alone()) {
      if (now.leads()) {
        throw new StepException(
            Code.RECOVERY,
            etcd.host().name() + ": etcd has a leader again, so it has quorum",
            Next.kubegraft("status"));
      }
      progress.at("removing the lost members from its member list");
      etcd.must(
          Script.of(
                  "make the etcd member a single-member cluster", "graft/etcd/force-new-cluster.sh")
              .with("d", action.folder())
              .with("seconds", REPLAY)
              .with("mark", DataCopy.mark(action.folder())),
          LIMIT);
    }
    start(etcd, action.folder(), action.name(), action.peerUrl(), progress);
    OwnEtcd.Standing standing = proven(etcd, action.revision());
    return action.name()
        + " is the only member, revision "
        + standing.revision()
        + (action.revision() > 0 ? " (before: " + action.revision() + ")" : "");
  }

  /// The service as ever, with itself alone on its list.
  static void start(OwnEtcd etcd, String folder, String name, String peerUrl, Progress progress) {
    progress.at("starting etcd");
    etcd.must(
        Script.of("start the etcd member alone", "graft/etcd/start-alone.sh")
            .with("mark", DataCopy.mark(folder)),
        LIMIT);
    // Only now: a stopped member that lists itself alone looks like one that only has to be
    // started,
    // and the next run would not continue.
    // kubeadm writes the list into the pod's flags, where etcd with data doesn't read it.
    if (etcd.host().read(EtcdEnv.PATH).isPresent()) {
      EtcdPeerList.write(
          etcd.host(), EtcdPeerList.read(etcd.host()).withPeers(List.of(name + "=" + peerUrl)));
    }
  }

  static OwnEtcd.Standing proven(OwnEtcd etcd, long revision) {
    OwnEtcd.Standing standing = etcd.standing();
    if (!standing.alone() || standing.revision() < revision) {
      throw new StepException(
          Code.RECOVERY,
          etcd.host().name()
              + ": expected one member that is the leader, with revision "
              + revision
              + " or later; found "
              + standing.members()
              + (standing.leads() ? "" : " without a leader")
              + ", revision "
              + standing.revision()
              + ". The original data is next to the data directory",
          Next.etcdctl(etcd.host().name(), "member list"));
    }
    return standing;
  }

  @Override
  public void verify(Progress progress) {
    proven(etcd, action.revision());
  }
}
