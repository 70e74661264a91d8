package io.kubegraft.graft.node;

import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.RemovalAction.CleanHost;
import io.kubegraft.plan.step.RemovalAction.DeleteNode;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.util.List;
import java.util.Optional;

/// Stops a kubelet for good and deletes its Node, in this order: a kubelet that runs registers
/// again.
public final class NodeDeletion implements Work {
  private final KubeApi api;
  private final Host host;
  private final DeleteNode action;

  public NodeDeletion(KubeApi api, Host host, DeleteNode action) {
    this.api = api;
    this.host = host;
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    Optional<String> stay = endKubeletAndPodNetworks(host, progress);
    if (action.controlPlane()) {
      progress.at("stopping the control plane");
      endControlPlane(host);
    }
    progress.at("deleting node " + action.nodeName());
    api.nodes().delete(action.nodeName());
    if (api.nodes().named(action.nodeName()).isPresent()) {
      // A finalizer fails this step, and then the host is not cleaned.
      new HostCleaning(
              host, new CleanHost(action.nodeName(), action.caFingerprint(), List.of(), List.of()))
          .deleteOnlyKeys();
    }
    return "node deleted" + leftToCleaning(stay);
  }

  /// A plugin such as Calico's asks the API when a pod goes: through the host's own API server or
  /// local proxy, with a token that ends with the Node. So these pods go before all of that, and
  /// after the kubelet, which would start them again.
  ///
  /// @return why some of them stay
  static Optional<String> endKubeletAndPodNetworks(Host host, Progress progress) {
    progress.at("stopping the kubelet");
    Processes.endKubelet(host);
    progress.at("removing pods from the pod network");
    return new RuntimePods(host).removeWithOwnNetwork();
  }

  static String leftToCleaning(Optional<String> why) {
    return why.map(it -> "; pods stay until the host is cleaned, because " + it).orElse("");
  }

  /// Ends the API server, controller manager and scheduler of a host whose kubelet is stopped. An
  /// API server that goes on keeps the cluster's keys in its memory, and the Service `kubernetes`
  /// leads clients to it.
  static void endControlPlane(Host host) {
    List<String> left = Processes.tryToEnd(host, Processes.CONTROL_PLANE);
    if (!left.isEmpty()) {
      throw new StepException(
          Code.REMOVAL,
          host.name() + ": the control plane could not be stopped: " + String.join(", ", left),
          Next.on(host.name(), "ps -ef | grep kube-").thenApply());
    }
  }

  @Override
  public void verify(Progress progress) {
    if (api.nodes().named(action.nodeName()).isPresent()) {
      throw new StepException(
          Code.REMOVAL,
          "node " + action.nodeName() + " still exists: a finalizer may be holding it",
          Next.kubectl("get node " + action.nodeName() + " -o yaml").thenApply());
    }
  }
}
