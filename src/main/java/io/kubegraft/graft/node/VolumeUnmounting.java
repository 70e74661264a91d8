package io.kubegraft.graft.node;

import io.kubegraft.cluster.host.HostFacts.Leftovers;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.plan.node.CleaningCheck;
import io.kubegraft.plan.step.RemovalAction.Unmount;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Optional;

/// Stops the pods that mount network volumes, and unmounts those. Other pods keep running, because
/// they may serve the volumes of other nodes. A node without such volumes is not changed.
public final class VolumeUnmounting implements Work {
  private final Host host;
  private final Unmount action;
  private final VolumeMounts mounts;

  public VolumeUnmounting(Host host, Unmount action) {
    this(host, action, VolumeMounts.UNMOUNT_LIMIT);
  }

  /// For tests, which don't wait for a minute.
  VolumeUnmounting(Host host, Unmount action, Duration unmountLimit) {
    this.host = host;
    this.action = action;
    this.mounts = VolumeMounts.of(host, action.volumes(), unmountLimit);
  }

  @Override
  public boolean check() {
    return mounts.paths().isEmpty();
  }

  @Override
  public String act(Progress progress) {
    Leftovers found = new HostProbe().look(host, HostProbe.Ask.standard()).cluster();
    Optional<String> objection = CleaningCheck.objection(found, true, action.caFingerprint(), true);
    if (objection.isPresent()) {
      throw new StepException(
          Code.REMOVAL,
          host.name() + ": no pod was stopped: " + objection.get(),
          Next.kubegraft("check " + host.name()));
    }
    progress.at("stopping the kubelet");
    Processes.endKubelet(host);
    progress.at("stopping pods and unmounting their volumes");
    mounts.stopPodsAndUnmount();
    return "unmounted";
  }

  /// Unmounting lists the mounts again, and fails if one is left.
  @Override
  public void verify(Progress progress) {}
}
