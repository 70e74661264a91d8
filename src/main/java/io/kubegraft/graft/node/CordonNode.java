package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Dependents.Volume;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.Pods;
import io.kubegraft.plan.node.TiedVolumes;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.RemovalAction.Cordon;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Marks a node as unschedulable, and looks once more for volumes that would stay behind with it.
public final class CordonNode implements Work {
  private final Pods pods;
  private final KubeApi api;
  private final Cordon action;

  public CordonNode(Pods pods, KubeApi api, Cordon action) {
    this.pods = pods;
    this.api = api;
    this.action = action;
  }

  @Override
  public boolean check() {
    return api.nodes().named(action.nodeName()).filter(Node::unschedulable).isPresent();
  }

  @Override
  public String act(Progress progress) {
    pods.cordon(action.nodeName());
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
    List<String> volumes = newVolumes();
    if (!volumes.isEmpty()) {
      throw new StepException(
          Code.STILL_NEEDED,
          "nothing was evicted from %s: since the plan was made, it got PersistentVolumes that are on no other node:%s"
              .formatted(action.nodeName(), Many.lines(volumes)),
          Next.applyWith("--plan")
              .as("shows the options")
              .then(
                  Next.kubectl("uncordon " + action.nodeName())
                      .as("if you want to keep the node after all")));
    }
  }

  /// A replacement cordons minutes after its plan. From now on no pod brings another one.
  private List<String> newVolumes() {
    Set<String> known = Set.copyOf(action.volumes());
    List<Volume> volumes =
        api.dependents().volumes().stream().filter(it -> !known.contains(it.name())).toList();
    if (volumes.isEmpty()) {
      return List.of();
    }
    Map<Boolean, List<Node>> nodes =
        api.nodes().all().stream()
            .collect(Collectors.groupingBy(node -> node.name().equals(action.nodeName())));
    var staying = TiedVolumes.matchedBy(nodes.getOrDefault(false, List.of()));
    return nodes.getOrDefault(true, List.of()).stream()
        .flatMap(node -> TiedVolumes.of(node, pods.on(node.name()), volumes, staying).stream())
        .map(Volume::inWords)
        .toList();
  }
}
