package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.rolling.WorkloadGate;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.graft.trial.TrialGate;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.Action.VerifyNode;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.TurnAction.Uncordon;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.util.List;
import java.util.Map;

/// Lets a node take pods again when it is proven.
public final class TurnUncordon implements Work {
  private final KubeApi api;
  private final Host host;
  private final DrainedWorkloads workloads;
  private final Uncordon action;
  private final TrialGate trial;

  public TurnUncordon(KubeApi api, WorkloadGate gate, Host host, Uncordon action, TrialGate trial) {
    this.trial = trial;
    this.api = api;
    this.host = host;
    this.workloads = new DrainedWorkloads(api, gate, action.nodeName());
    this.action = action;
  }

  @Override
  public boolean check() {
    return api.nodes()
        .named(action.nodeName())
        .filter(node ->
            !node.labels().containsKey(TurnAction.DRAINED)
                && !node.labels().containsKey(TurnAction.LABEL))
        .isPresent();
  }

  @Override
  public String act(Progress progress) {
    // Those of its state, such as not-ready, go while it is waited for.
    List<String> taints =
        api.nodes().named(action.nodeName()).map(Node::taints).orElse(List.of()).stream()
            .filter(taint -> !Node.isOfCondition(taint))
            .toList();
    new NodeProof(
            api,
            host,
            new VerifyNode(
                action.nodeName(),
                Map.of(),
                taints,
                List.of(),
                action.broken(),
                action.accepted(),
                List.of(),
                action.trial()),
            trial)
        .verify(progress);
    // A run that was cut off while it waited for the workloads has uncordoned it already.
    String tried = workloads.isCordonedByUs() ? trial.pass("stays cordoned", progress) : "";
    workloads.endTurn(progress);
    return "Ready" + tried;
  }

  @Override
  public void verify(Progress progress) {
    if (workloads.isCordonedByUs()) {
      throw new StepException(
          Code.DRAIN,
          "node " + action.nodeName() + " still has the label " + TurnAction.LABEL,
          Next.kubectl("get node " + action.nodeName()).thenApply());
    }
  }

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
