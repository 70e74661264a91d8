package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.DetachedScript;
import io.kubegraft.graft.step.KubeconfigFile;
import io.kubegraft.graft.step.NeededImages;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.node.LocalProxy;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Removes the control plane from a node that stays. Its pods keep running.
///
/// The local proxy takes the API server's port. systemd finishes that swap if kubegraft dies, so
/// the kubelet is never left without a way to the API.
public final class ControlPlaneDemotion implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final LiveCluster cluster;
  private final Host host;
  private final RemovalAction.Demote action;

  public ControlPlaneDemotion(LiveCluster cluster, Host host, RemovalAction.Demote action) {
    this.cluster = cluster;
    this.host = host;
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    KubeApi api = cluster.api();
    boolean another =
        api.nodes().all().stream()
            .anyMatch(node ->
                RoleChange.isEstablishedControlPlane(node)
                    && !node.name().equals(action.nodeName()));
    if (!another) {
      throw new StepException(
          Code.REMOVAL,
          host.name() + " is the last control plane; nothing was changed",
          Next.kubegraft("status"));
    }
    action
        .proxy()
        .ifPresent(proxy -> {
          LocalProxyStart.demandNoOther(host);
          NeededImages.demand(host, List.of(proxy.image()));
        });
    api.nodes().label(action.nodeName(), Map.of(RoleChange.LABEL, ""));
    action.proxy().ifPresent(this::prepare);
    if (action.proxy().isEmpty()) {
      pointKubelet(progress);
    }
    progress.at("stopping the control plane");
    new DetachedScript(
            host, "demote", WorkerPromotion.roleScript(action.certificates()).then("become_worker"))
        .run(LIMIT);
    pointKubelet(progress);
    return "the control plane is stopped, and its keys are deleted";
  }

  /// Replaces a proxy that an interrupted promotion has saved: its servers may be out of date.
  private void prepare(Action.AddLocalProxy wanted) {
    LocalProxy proxy = new LocalProxy(wanted.servers(), wanted.port(), false, wanted.image());
    host.must(
        "install -d -m 700 %1$s && rm -f %1$s/*.y*ml".formatted(WorkerPromotion.SAVED), LIMIT);
    host.write(
        WorkerPromotion.SAVED + "/nginx.conf",
        proxy.configuration().getBytes(StandardCharsets.UTF_8),
        FileMode.root("644"));
    host.write(
        WorkerPromotion.SAVED + "/nginx-proxy.yml",
        proxy.manifest().getBytes(StandardCharsets.UTF_8),
        FileMode.root("640"));
  }

  private void pointKubelet(Progress progress) {
    try (LiveCluster.ApiFrom there = cluster.apiFrom(host, action.kubeletServer())) {
      new Waiting(LIMIT, PAUSE, progress)
          .until(
              () ->
                  Optional.of(there.api().ready())
                      .filter(ready -> !ready.isHealthy())
                      .map(ready ->
                          "%s can't reach the API at %s: %s"
                              .formatted(host.name(), action.kubeletServer(), ready.inWords())),
              Code.HOST_API,
              Next.on(host.name(), "crictl ps -a; journalctl -u kubelet -n 20").thenApply());
    }
    KubeconfigFile kubelet =
        new KubeconfigFile(host, "/etc/kubernetes/kubelet.conf", Code.NODE_FILE);
    if (!kubelet.pointsTo(action.kubeletServer())) {
      kubelet.pointTo(action.kubeletServer(), progress);
    }
  }

  @Override
  public void verify(Progress progress) {
    List<String> left = Processes.running(host, Processes.CONTROL_PLANE);
    if (!left.isEmpty()) {
      throw new StepException(
          Code.REMOVAL,
          host.name() + ": still running: " + String.join(", ", left),
          Next.on(host.name(), "ls /etc/kubernetes/manifests")
              .as("another manifest may start it")
              .thenApply());
    }
  }
}
