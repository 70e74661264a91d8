package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.rolling.WorkloadGate;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.TurnAction.Cordon;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.Map;

/// Cordons a node for the time of its turn. A label says so in the cluster itself: who continues
/// after an interruption knows which nodes to uncordon, and leaves alone what others have cordoned.
public final class TurnCordon implements Work {
  private final KubeApi api;
  private final Cordon action;
  private final DrainedWorkloads workloads;

  public TurnCordon(KubeApi api, WorkloadGate gate, Cordon action) {
    this.workloads = new DrainedWorkloads(api, gate, action.nodeName());
    this.api = api;
    this.action = action;
  }

  @Override
  public boolean check() {
    return api.nodes()
        .named(action.nodeName())
        .filter(node -> node.unschedulable() && node.labels().containsKey(TurnAction.LABEL))
        .isPresent();
  }

  @Override
  public String act(Progress progress) {
    workloads.awaitAll(progress);
    if (api.nodes().named(action.nodeName()).filter(Node::unschedulable).isPresent()) {
      throw new StepException(
          Code.DRAIN,
          "someone has cordoned node " + action.nodeName() + " since the plan was made",
          Next.kubectl("uncordon " + action.nodeName()).as("if it may accept pods").thenApply());
    }
    api.nodes().label(action.nodeName(), Map.of(TurnAction.LABEL, action.goal().label()));
    api.pods().cordon(action.nodeName());
    return "cordoned";
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.DRAIN,
          "node " + action.nodeName() + " is schedulable again: something else uncordoned it",
          Next.kubectl("get node " + action.nodeName()).thenApply());
    }
  }

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
