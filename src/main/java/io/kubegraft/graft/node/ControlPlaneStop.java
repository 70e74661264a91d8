package io.kubegraft.graft.node;

import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.Work;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Optional;

/// Stops the kubelet and the control plane of a host for good, and lets etcd beside them go on.
public final class ControlPlaneStop implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Host host;

  public ControlPlaneStop(Host host) {
    this.host = host;
  }

  @Override
  public boolean check() {
    return !host.run("systemctl is-active --quiet kubelet.service", LIMIT).ok()
        && Processes.running(host, Processes.CONTROL_PLANE).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    Optional<String> stay = NodeDeletion.endKubeletAndPodNetworks(host, progress);
    progress.at("stopping the control plane");
    NodeDeletion.endControlPlane(host);
    return "stopped" + NodeDeletion.leftToCleaning(stay);
  }

  /// Ending them looks whether they have ended.
  @Override
  public void verify(Progress progress) {}
}
