package io.kubegraft.graft.node;

import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/// The pods of a node, before and after a restore.
public record RestoredNode(Host host) {
  static final String MARK = "/var/lib/kubegraft/marks/" + HostPods.KUBELET_STOPPED;
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /// The kubelet stays stopped until the {@link NodeRestart}.
  public String stopPods(BackupAction.StopPods action, Progress progress) {
    progress.at("stopping the pods that are newer than the backup");
    Script script =
        Script.of("stop the newer pods", "graft/node/stop-pods.sh")
            .with("mark", MARK)
            .with("longest", BackupAction.StopPods.LONGEST_SECONDS)
            .arguments(action.kept());
    try {
      return "containers stopped: "
          + Reported.word(
              host.must(script, LIMIT.plusSeconds(BackupAction.StopPods.LONGEST_SECONDS)).strip());
    } catch (RemoteException e) {
      // No advice to run it again: the restore continues, and a second one would discard newer
      // data.
      throw new StepException(
          Code.RESTORE,
          e.getMessage()
              + "\nThe restore continues. These pods may be killed, and overlap those of the backup",
          Next.on(host.name(), "crictl ps"),
          e);
    }
  }

  public String awaitPods(Host controlPlane, BackupAction.AwaitPods action, Progress progress) {
    try (LiveCluster cluster = LiveCluster.on(controlPlane)) {
      new Waiting(LIMIT, Duration.ofSeconds(1), progress)
          .until(
              () ->
                  new Components(host)
                      .unstable(Components.KUBELET)
                      .or(() -> unready(cluster.api(), action)),
              Code.NODE_NOT_READY,
              Next.kubectl(
                  "get pods -A -o wide --field-selector spec.nodeName=" + action.nodeName()));
    }
    return "ready";
  }

  private static Optional<String> unready(KubeApi api, BackupAction.AwaitPods action) {
    String node = action.nodeName();
    return Stream.concat(
            api.daemonPodsOn(node).waiting().keySet().stream().filter(action.replaced()::contains),
            api.workloads().dnsPods().stream()
                .filter(it ->
                    it.pod().node().equals(node)
                        && !it.ready()
                        && !it.terminating()
                        && !it.pod().ended())
                .map(it -> it.pod().workload()))
        .findFirst()
        .map(name -> "the pod of %s on %s is not ready".formatted(name, node));
  }
}
