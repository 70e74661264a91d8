package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.EtcdAction.TakeBack;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The member that `kubeadm join` adds beside a new control plane's API server, and never takes
/// back when the join fails.
///
/// Taken back is only who has no vote, or never used it, by a list that was read just then: its
/// kubelet and etcd are stopped, its data deleted, and then it is removed from etcd. In this order,
/// because as long as it is listed the next run finds it.
public final class StackedMember implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Host host;
  private final EtcdApi etcd;
  private final String peerUrl;

  public StackedMember(Host host, EtcdApi etcd, TakeBack action) {
    this.host = host;
    this.etcd = etcd;
    this.peerUrl = action.peerUrl();
  }

  /// @param address that its API server advertises: kubeadm's etcd is at the same
  public static StackedMember at(String address, Host host, EtcdApi etcd) {
    return new StackedMember(host, etcd, new TakeBack("https://" + HostPort.of(address, "2380")));
  }

  private Optional<EtcdMember> listed(EtcdState state) {
    return state.members().stream()
        .filter(member -> member.peerUrls().contains(peerUrl))
        .findFirst();
  }

  @Override
  public boolean check() {
    EtcdState state = etcd.state();
    return !state.members().isEmpty() && listed(state).isEmpty();
  }

  /// Right before kubeadm adds it.
  ///
  /// @param name what it will be called
  public void demandRoom(String name) {
    QuorumRule.mayAddLearner(etcd.state(), name, peerUrl)
        .ifPresent(why -> {
          throw new StepException(
              Code.ETCD_LEARNER,
              "%s: %s is not added to etcd, because %s\nNothing was added; etcd is unchanged."
                  .formatted(host.name(), name, why),
              Next.kubegraft("status").then(Next.apply().as("when etcd is healthy")));
        });
  }

  /// How far it has come, in words; empty as long as it is not listed.
  public Optional<String> standing() {
    EtcdState state = etcd.state();
    long size = state.voters().stream().mapToLong(EtcdMember::dbSize).max().orElse(0);
    return listed(state)
        .map(member ->
            isIdle(member)
                ? "its etcd member is a learner until it has caught up ("
                    + Sizes.inWords(size)
                    + ")"
                : "its etcd member is a voter");
  }

  /// What becomes of it when the join has failed. Whoever votes is left alone.
  ///
  /// @return the same failure, with what was done
  public StepException after(StepException failure) {
    String what;
    try {
      Optional<EtcdMember> found = listed(etcd.state());
      if (found.isEmpty()) {
        what = "etcd has no new member.";
      } else if (isIdle(found.get())) {
        what = takeBack(found.get()) + ". " + LearnerJoin.voteOf(found.get());
      } else {
        what = "Its etcd member is already a voter: it was not changed, and the next run resumes.";
      }
    } catch (StepException | RemoteException e) {
      what = "Its etcd member is still listed as a learner: " + e.getMessage();
    }
    return new StepException(
        failure.code(), failure.getMessage() + "\n" + what, failure.next(), failure);
  }

  private static boolean isIdle(EtcdMember member) {
    return member.learner() || member.name().isEmpty();
  }

  @Override
  public String act(Progress progress) {
    EtcdState state = etcd.state();
    EtcdMember member =
        listed(state).orElseThrow(() -> failure("etcd is " + state.health().inWords()));
    if (!isIdle(member)) {
      throw failure(member.name() + " is a voter: kubegraft does not roll it back");
    }
    progress.at("removing it");
    return takeBack(member);
  }

  private String takeBack(EtcdMember member) {
    EtcdEnv env = EtcdPeerList.find(host).orElse(EtcdEnv.KUBEADM);
    EtcdData data = EtcdData.of(host, env);
    host.must(
        """
        # stop what an unfinished join started
        if [ -d /etc/kubernetes/kubegraft-worker ]; then
          # A worker that was being promoted needs its kubelet.
          mv %s %s 2>/dev/null
        else
          systemctl stop kubelet.service 2>/dev/null
        fi
        exit 0
        """
            .formatted(EtcdEnv.POD, EtcdEnv.POD_KEPT),
        LIMIT);
    Processes.end(host, List.of("etcd"));
    data.mark(member.id());
    data.clear();
    Optional<String> stays = IdleMember.remove(etcd, member.id(), peerUrl);
    if (stays.isPresent()) {
      throw failure(stays.get());
    }
    host.must("rm -f " + Shell.words(List.of(EtcdEnv.POD, EtcdEnv.POD_KEPT)), LIMIT);
    return "The etcd member at " + peerUrl + " was removed again";
  }

  private StepException failure(String why) {
    return new StepException(
        Code.ETCD_LEARNER,
        host.name() + ": the etcd member at " + peerUrl + " was not removed: " + why,
        Next.kubegraft("status").thenApply());
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw failure("it is still listed");
    }
  }
}
