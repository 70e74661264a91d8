package io.kubegraft.graft.node;

import io.kubegraft.graft.rolling.WorkloadGate;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.TurnGoal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.view.run.Progress;

/// Drains a node for its turn. If that fails it takes pods again before the next node's turn:
/// otherwise one budget with a pod on every node would leave all of them cordoned and empty.
public final class TurnDrain implements Work {
  private final String node;
  private final boolean reboots;
  private final DrainNode drain;
  private final DrainedWorkloads workloads;

  public TurnDrain(KubeApi api, WorkloadGate gate, TurnAction.Drain action) {
    this.node = action.nodeName();
    this.reboots = action.goal().equals(new TurnGoal.Reboot());
    this.drain =
        new DrainNode(
            api, gate, new RemovalAction.Drain(node, action.eviction()), false, Next.none());
    this.workloads = new DrainedWorkloads(api, gate, node);
  }

  @Override
  public boolean check() {
    return drain.check() && !workloads.areAwaited();
  }

  @Override
  public String act(Progress progress) {
    // A node that the operator has cordoned has no steps before and after this one that wait.
    boolean ours = workloads.isCordonedByUs();
    if (!ours) {
      workloads.awaitAll(progress);
    }
    workloads.remember();
    String done;
    try {
      done = drain.act(progress);
    } catch (StepException e) {
      throw setAside(e, progress);
    }
    if (!ours) {
      workloads.endTurn(progress);
    }
    return done;
  }

  @Override
  public void verify(Progress progress) {
    try {
      drain.verify(progress);
    } catch (StepException e) {
      throw setAside(e, progress);
    }
  }

  private StepException setAside(StepException failure, Progress progress) {
    if (failure.code() != Code.DRAIN && failure.code() != Code.LAST_REPLICA) {
      return failure;
    }
    String then = workloads.isCordonedByUs() ? "accepts pods again." : "stays cordoned.";
    try {
      if (failure.code() == Code.LAST_REPLICA) {
        workloads.uncordon();
      } else {
        workloads.endTurn(progress);
      }
    } catch (StepException worse) {
      return new StepException(
          worse.code(),
          failure.getMessage() + "\nAfter that: " + worse.getMessage(),
          worse.problem().next(),
          worse);
    }
    return new StepException(
        failure.code(),
        failure.getMessage()
            + "\n"
            + node
            + (reboots ? " is not rebooted, and " : " keeps its kubelet, and ")
            + then,
        failure.problem().next(),
        failure);
  }

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
