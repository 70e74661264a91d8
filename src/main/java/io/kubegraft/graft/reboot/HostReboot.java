package io.kubegraft.graft.reboot;

import io.kubegraft.cluster.host.BootFacts;
import io.kubegraft.cluster.host.RebootMark;
import io.kubegraft.graft.step.DetachedScript;
import io.kubegraft.graft.step.PackageLock;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.observe.host.BootProbe;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.function.Consumer;

/// Reboots a host once. The cluster has its boot ID before the host is told, and the host itself
/// ends no other boot than that.
///
/// @param spare returns when the cluster, read afresh, can do without a control plane or member
public record HostReboot(
    Fleet fleet,
    LiveCluster cluster,
    Host host,
    RebootAction.Reboot action,
    Consumer<Work.Progress> spare)
    implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @Override
  public String act(Progress progress) {
    // An automatic update may be writing the next kernel.
    new PackageLock(host).awaitFree(progress);
    progress.at("checking that it can boot and rejoin");
    BootFacts facts = BootProbe.read(host);
    if (action.ifRequired() && facts.required().isEmpty()) {
      mark(facts, true);
      host.must("rm -rf " + HostCommand.STATE, LIMIT);
      return "no reboot is required";
    }
    facts
        .obstacle()
        .ifPresent(why -> {
          throw new StepException(why.code(), Problem.on(host.name(), why.what()), why.next());
        });
    if (cluster.coordinator().name().equals(host.name())) {
      handOver();
    }
    if (action.duties().isCore()) {
      spare.accept(progress);
    }
    RebootMark mark = mark(facts, false);
    progress.at("rebooting");
    try {
      host.must("rm -f " + HostReturn.REFUSED, LIMIT);
      new DetachedScript(
              host,
              "reboot",
              Script.of("reboot", "graft/reboot/reboot.sh").with("boot", facts.bootId()))
          .start();
    } catch (RemoteException e) {
      // The host may be quicker than its answer.
      if (e.kind() != RemoteException.Kind.LOST && e.kind() != RemoteException.Kind.DEADLINE) {
        throw e;
      }
    }
    return new HostReturn(cluster, host, action.duties()).await(mark, progress);
  }

  private RebootMark mark(BootFacts facts, boolean back) {
    RebootMark mark = new RebootMark(action.round(), facts.bootId(), facts.now(), back);
    cluster.api().reboots().save(host.name(), mark);
    return mark;
  }

  /// Lock, watch and guard go on through another control plane, if one lets us in.
  private void handOver() {
    try {
      for (String other :
          Answered.of(fleet, action.others(), 1, it -> it.must("true", LIMIT))
              .read()
              .keySet()
              .stream()
              .limit(1)
              .toList()) {
        cluster.coordinator().moveTo(fleet.host(other));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StepException(
          Code.INTERRUPTED, host.name() + ": interrupted before its reboot", Next.apply(), e);
    }
  }

  /// Its return is the proof.
  @Override
  public void verify(Progress progress) {}
}
