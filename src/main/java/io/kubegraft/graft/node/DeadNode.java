package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.Attachments;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.RemovalAction.ForgetNode;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Deletes the Node of a host that is dead. Then the cluster's own controllers delete its pods and,
/// some minutes later, release its volumes: only they know when that is safe.
///
/// A node whose kubelet reports again is not dead: that is looked at right before.
public final class DeadNode implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final KubeApi api;
  private final ForgetNode action;
  private final Attachments attachments;

  public DeadNode(KubeApi api, ForgetNode action) {
    this.api = api;
    this.action = action;
    this.attachments = api.pods().attachments(action.nodeName());
  }

  @Override
  public boolean check() {
    return api.nodes().named(action.nodeName()).isEmpty() && left().isEmpty();
  }

  @Override
  public String act(Progress progress) {
    if (api.nodes()
        .named(action.nodeName())
        .map(Node::ready)
        .filter(it -> it.isHealthy())
        .isPresent()) {
      throw new StepException(
          Code.REMOVAL,
          "node " + action.nodeName() + " is Ready again: it was not deleted",
          Next.kubegraft("status"));
    }
    api.nodes().delete(action.nodeName());
    try {
      new Waiting(LIMIT, PAUSE, progress)
          .until(
              this::left,
              Code.DRAIN,
              Next.kubectl(
                      "get pods -A -o wide --field-selector spec.nodeName=" + action.nodeName())
                  .then(Next.kubectl("get volumeattachments")));
    } catch (StepException e) {
      throw StayingPods.explain(e, api.pods(), action.nodeName(), _ -> true);
    }
    return "node deleted, its pods and volumes released";
  }

  private Optional<String> left() {
    List<String> pods =
        api.pods().on(action.nodeName()).stream().map(pod -> pod.fullName()).sorted().toList();
    List<String> volumes = attachments.left(List.of());
    if (pods.isEmpty() && volumes.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        pods.isEmpty()
            ? "volumes are still attached: " + Many.names(volumes)
            : "pods are not gone yet: " + Many.names(pods));
  }

  @Override
  public void verify(Progress progress) {
    if (api.nodes().named(action.nodeName()).isPresent()) {
      throw new StepException(
          Code.REMOVAL,
          "node " + action.nodeName() + " has registered again: its host is not dead",
          Next.kubegraft("status"));
    }
  }

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
