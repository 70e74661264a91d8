package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.join.JoinConfig;
import io.kubegraft.graft.step.DetachedScript;
import io.kubegraft.graft.step.KubeconfigFile;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.node.LocalProxy;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Makes a live worker a control plane, with the phases of `kubeadm join` that leave the kubelet
/// alone.
///
/// The API server needs the port of the worker's local proxy. Between the two, the kubelet uses
/// another control plane, so the node stays Ready however long the join takes. If the join fails,
/// the host is rolled back to a worker.
public final class WorkerPromotion implements Work {
  /// Holds the local proxy's files, and exists until the promotion is done or rolled back.
  public static final String SAVED = "/etc/kubernetes/kubegraft-worker";

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Minor WAITS_FOR_BOOTSTRAP = new Minor(1, 31);
  private static final String LOOPBACK = "127.0.0.1";

  private final KubeApi api;
  private final ControlPlanes planes;
  private final Host host;
  private final ControlPlaneAction.PromoteWorker action;
  private final JoinControlPlaneNode join;
  private final Consumer<String> resolveOwnNamesTo;
  private final String node;
  private final int port;
  private final KubeconfigFile kubelet;

  /// @param resolveOwnNamesTo changes the address of the action's own names on the host
  public WorkerPromotion(
      KubeApi api,
      ControlPlanes planes,
      Host host,
      ControlPlaneAction.PromoteWorker action,
      JoinControlPlaneNode join,
      Consumer<String> resolveOwnNamesTo) {
    this.api = api;
    this.planes = planes;
    this.host = host;
    this.action = action;
    this.join = join;
    this.resolveOwnNamesTo = resolveOwnNamesTo;
    this.node = action.join().nodeName();
    this.port = Integer.parseInt(HostPort.port(action.detour()));
    this.kubelet = new KubeconfigFile(host, "/etc/kubernetes/kubelet.conf", Code.JOIN);
  }

  @Override
  public boolean check() {
    return join.check()
        && kubelet.pointsTo(action.kubeletServer())
        && host.run("[ ! -e " + SAVED + " ]", LIMIT).ok();
  }

  @Override
  public String act(Progress progress) {
    return join.whileOthersAreHealthy(
        progress,
        () -> {
          JoinConfig config = join.config();
          api.nodes().label(node, Map.of(RoleChange.LABEL, ""));
          host.must("install -d -m 700 " + SAVED, LIMIT);
          if (!join.serves(progress)) {
            startOrRollBack(config, progress);
          }
          join.point(progress);
          resolveOwnNamesTo.accept(LOOPBACK);
          pointKubelet(action.kubeletServer(), progress);
          action.join().taints().forEach(taint -> api.nodes().taint(node, taint));
          api.nodes().label(node, action.join().labels());
          host.must("rm -rf " + SAVED, LIMIT);
          return "promoted";
        });
  }

  private void startOrRollBack(JoinConfig config, Progress progress) {
    try {
      resolveOwnNamesTo.accept(HostPort.host(action.detour()));
      if (kubelet.isRestartDue() || kubelet.server().filter(LocalProxy::isLoopback).isPresent()) {
        pointKubelet(detour(), progress);
      }
      progress.at("freeing port " + port);
      host.must(script().then("cancel_fallback"), LIMIT);
      new DetachedScript(host, "promote", script().then("fall_back")).start();
      host.must(
          script().then("stop_control_plane; forget_own_certificates; stop_local_proxy"), LIMIT);
      await(false, "port " + port + " is still in use", progress);
      join.withKubeadm(config, progress, kubeadm -> join.join(kubeadm, skippedPhases(), progress));
      host.must(script().then("cancel_fallback; stop_local_proxy"), LIMIT);
      join.awaitOwn(config.bindPort(), progress);
    } catch (StepException | RemoteException why) {
      if (!Rollback.appliesTo(why)) {
        throw why;
      }
      String result = Rollback.to("a worker", () -> Rollback.failureOf(() -> rollBack(progress)));
      throw new StepException(
          Code.JOIN,
          why.getMessage() + "\n" + result,
          Next.words("fix what it reports").thenApply(),
          why);
    }
  }

  /// kubeadm rejects the name of a phase that it does not have.
  private String skippedPhases() {
    boolean waits =
        Minor.in(api.settings().kubernetesVersion())
            .filter(it -> it.compareTo(WAITS_FOR_BOOTSTRAP) >= 0)
            .isPresent();
    return "--skip-phases=preflight,kubelet-start,control-plane-join/mark-control-plane"
        + (waits ? ",kubelet-wait-bootstrap,wait-control-plane" : "");
  }

  /// A stacked member that already votes keeps running, and its node keeps the label.
  private void rollBack(Progress progress) {
    progress.at("rolling back to a worker");
    String result = host.must(script().then("become_worker"), LIMIT);
    if (result.contains("local-proxy")) {
      await(true, "its local proxy does not respond", progress);
      if (kubelet.server().equals(Optional.of(detour()))) {
        pointKubelet("https://localhost:" + port, progress);
      }
    }
    resolveOwnNamesTo.accept(LOOPBACK);
    if (!result.contains("etcd-member")
        && api.nodes().named(node).filter(Node::controlPlane).isEmpty()) {
      api.nodes().unlabel(node, RoleChange.LABEL);
    }
  }

  private String detour() {
    return "https://" + action.detour();
  }

  private void pointKubelet(String server, Progress progress) {
    if (!kubelet.pointsTo(server)) {
      kubelet.pointTo(server, progress);
    }
  }

  private void await(boolean responds, String otherwise, Progress progress) {
    new Waiting(LIMIT, PAUSE, progress)
        .until(
            () ->
                Optional.of(host.name() + ": " + otherwise)
                    .filter(_ -> planes.readyOn(host, port).isHealthy() != responds),
            Code.JOIN,
            Next.on(host.name(), "ss -Hltnp sport = :" + port).thenApply());
  }

  private Script script() {
    return roleScript(action.join().certificates());
  }

  /// The functions that add and remove a control plane on a live node.
  static Script roleScript(String certificates) {
    return Script.of("change the node's role", "graft/controlplane/role.sh")
        .with("certificates", certificates)
        .with("saved", SAVED);
  }

  @Override
  public void verify(Progress progress) {
    join.verify(progress);
  }
}
