package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.join.NodeArrival;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A control plane's join that was broken off when its API server ran already: what is left of it,
/// phase by phase.
record BegunJoin(
    KubeApi api, Host newcomer, String nodeName, NodeArrival arrival, KubeadmJoin kubeadm) {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /// Since kubelets join by way of their own API server (ControlPlaneKubeletLocalMode), what
  /// kubelet-start did when the kubelet was there is a phase of its own: the bootstrap kubeconfig
  /// goes, and the node is annotated with its CRI socket. It does nothing where that mode is off.
  /// From 1.31 to 1.34 it can't be called.
  private static final String WAIT_BOOTSTRAP = "kubelet-wait-bootstrap";

  /// Where kubeadm looks for the socket when it upgrades the node.
  private static final String CRI_SOCKET = "kubeadm.alpha.kubernetes.io/cri-socket";

  /// @param joined whether the kubelet has its kubeconfig
  void finish(boolean joined, Optional<String> criSocket, Progress progress) {
    if (!joined) {
      phase("kubelet-start", progress);
    }
    boolean waits = kubeadm.knows(WAIT_BOOTSTRAP);
    if (waits) {
      phase(WAIT_BOOTSTRAP, progress);
    }
    arrival.await(progress);
    if (!api.nodes().named(nodeName).map(Node::controlPlane).orElse(false)) {
      phase("control-plane-join all", progress);
    }
    if (!waits) {
      criSocket.ifPresent(socket -> api.nodes().annotateIfMissing(nodeName, CRI_SOCKET, socket));
    }
    // The token in it is worth nothing, and a kubelet with a kubelet.conf does not read it.
    newcomer.must(
        "cd /etc/kubernetes && { [ ! -s kubelet.conf ] || rm -f bootstrap-kubelet.conf; }", LIMIT);
  }

  private void phase(String phase, Progress progress) {
    progress.at("kubeadm join phase " + phase);
    kubeadm.run(List.of(("phase " + phase).split(" ")));
  }
}
