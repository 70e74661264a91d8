package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// Stops a control plane for a while, and starts it again. Its manifests stay and its kubelet stays
/// enabled, so a boot brings it back, too.
public record ControlPlanePause(Host host) {
  private static final Duration LIMIT = Duration.ofMinutes(6);

  public String stop(BackupAction.Stop action) {
    host.write(
        MemberDataProbe.RESTORING,
        action.file().getBytes(StandardCharsets.UTF_8),
        FileMode.root("600"));
    host.must("systemctl stop kubelet.service", LIMIT);
    Processes.end(host, Processes.CONTROL_PLANE);
    return "stopped";
  }

  public String start(BackupAction.Serve action, Progress progress) {
    if (action.anew()) {
      new Components(host).restartKubelet();
    } else {
      host.must("systemctl reset-failed kubelet.service; systemctl start kubelet.service", LIMIT);
    }
    try (LiveCluster cluster = LiveCluster.on(host)) {
      new Waiting(LIMIT, Duration.ofMillis(500), progress)
          .until(
              () ->
                  Optional.of(cluster.api().ready())
                      .filter(ready -> !ready.isHealthy())
                      .map(ready -> host.name() + ": its API server is " + ready.inWords()),
              Code.API_NOT_READY,
              Next.on(
                      host.name(),
                      "crictl ps -a --name kube-apiserver; journalctl -u kubelet -n 30")
                  .thenApply());
      ApiServerFollow.prove(
          host,
          cluster,
          new ApiServerPod(new LiveControlPlanes(cluster, Set.of()), host, LIMIT).port(),
          progress);
    }
    host.must("rm -f " + MemberDataProbe.RESTORING, LIMIT);
    return "reads and writes work";
  }
}
