package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.UnitLog;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.ObsoleteFlag;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.step.UpgradeAction.Kubelet;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/// Puts a new kubelet in the place of the old one, and restarts it. Done is when the cluster shows
/// the node Ready with the new version, and its static pods are ready: one of another minor version
/// starts them anew, on a control plane the API server, too. If that doesn't come, the old program
/// comes back with its settings, so a host is never left without a kubelet that works.
public final class KubeletUpgrade implements Work {
  /// A kubelet says NotReady at first; on a slow host it takes a while to look around.
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration TO_CHANGE = Duration.ofMinutes(2);

  private final KubeApi api;
  private final Host host;
  private final Kubelet action;
  private final Consumer<Progress> gate;
  private final Duration limit;

  /// @param gate throws if the cluster does not allow it now
  public KubeletUpgrade(KubeApi api, Host host, Kubelet action, Consumer<Progress> gate) {
    this(api, host, action, gate, LIMIT);
  }

  /// @param limit how long a new kubelet is waited for, and then the old one
  KubeletUpgrade(KubeApi api, Host host, Kubelet action, Consumer<Progress> gate, Duration limit) {
    this.api = api;
    this.host = host;
    this.action = action;
    this.gate = gate;
    this.limit = limit;
  }

  @Override
  public boolean check() {
    return missing(action.version()).isEmpty();
  }

  private Optional<String> missing(String version) {
    Optional<Node> node = api.nodes().named(action.nodeName());
    if (node.isEmpty()) {
      return Optional.of("there is no Node " + action.nodeName());
    }
    String runs = node.get().kubeletVersion();
    if (!runs.equals(version)) {
      return Optional.of(host.name() + ": its node still shows kubelet " + runs);
    }
    return node.get().ready().isHealthy()
        ? api.staticPods().missing(action.nodeName()).map(what -> host.name() + ": " + what)
        : Optional.of(host.name() + ": its node is " + node.get().readiness());
  }

  @Override
  public String act(Progress progress) {
    String before = api.nodes().named(action.nodeName()).map(Node::kubeletVersion).orElse("");
    // What is not well now would count against the new one, and then against the old one as well.
    new Waiting(limit, PAUSE, progress)
        .diagnosing(Diagnosis.of(host, Scope.STATIC_PODS))
        .until(
            () ->
                api.staticPods()
                    .missing(action.nodeName())
                    .map(what -> host.name() + ": before its kubelet is changed, " + what),
            Code.NOT_WELL,
            Next.kubectl("get pods -A --field-selector spec.nodeName=" + action.nodeName())
                .thenApply());
    gate.accept(progress);
    progress.at("restarting the kubelet");
    String folder = Shell.quote(UpgradeAction.folder(action.version()));
    change(
        "new_programs %1$s %2$s\ndrop_flags %1$s %3$s"
            .formatted(
                folder, Shell.words(action.programs()), Shell.words(action.obsoleteFlagsIn())));
    Optional<String> failed = restarted(action.version(), progress);
    if (failed.isEmpty()) {
      return before + " → " + action.version();
    }
    String log = Rollback.log(() -> UnitLog.of(host, "kubelet", 10));
    progress.at("the new kubelet did not start; rolling back");
    String back =
        Rollback.to(
            "kubelet " + before,
            () -> {
              change("restore \"$kubelet\"\nold_settings " + folder);
              return restarted(before, progress);
            });
    throw new StepException(Code.UPGRADE, failed.get() + "\n" + back + log, next());
  }

  /// @return why the node is not well with that version
  private Optional<String> restarted(String version, Progress progress) {
    Components components = new Components(host);
    try {
      components.restartKubelet();
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.COMMAND) {
        throw e;
      }
      return Optional.of(host.name() + ": kubelet.service did not start");
    }
    return new Waiting(limit, PAUSE, progress)
        .eager()
        .diagnosing(Diagnosis.of(host, Scope.NODE).require(Diagnosis.CONTROL_PLANE))
        .timeout(() -> missing(version).or(() -> components.unstable(Components.KUBELET)), next());
  }

  private void change(String how) {
    host.must(
        Script.of("replace the kubelet binary", "graft/node/kubelet-programs.sh")
            .with(
                "obsolete",
                ObsoleteFlag.lastRejectedBy(action.version())
                    .map(ObsoleteFlag::text)
                    .orElse(ObsoleteFlag.RUNTIME.text()))
            .then(how),
        TO_CHANGE);
  }

  private Next next() {
    return Next.on(host.name(), "journalctl -u kubelet -n 100").thenApply();
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(limit, PAUSE, progress)
        .until(() -> missing(action.version()), Code.UPGRADE, next());
  }
}
