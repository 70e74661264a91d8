package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.KubeconfigFile;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.ControlPlaneAction.Kubeconfigs;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.util.TreeMap;

/// Points kubeconfigs on a host to another API server; nothing else in them changes. Who has read
/// one when it started is started again: the kubelet, the controller manager, the scheduler. Pods
/// go on.
public final class KubeconfigServers implements Work {

  private final Host host;
  private final Kubeconfigs action;

  public KubeconfigServers(Host host, Kubeconfigs action) {
    this.host = host;
    this.action = action;
  }

  @Override
  public boolean check() {
    return action.servers().entrySet().stream()
        .allMatch(each -> file(each.getKey()).pointsTo(each.getValue()));
  }

  @Override
  public String act(Progress progress) {
    new TreeMap<>(action.servers())
        .forEach((path, server) -> {
          progress.at("changing " + path);
          file(path).pointTo(server, progress);
        });
    return action.servers().size() == 1
        ? "1 kubeconfig changed"
        : action.servers().size() + " kubeconfigs changed";
  }

  private KubeconfigFile file(String path) {
    return new KubeconfigFile(host, path, Code.NODE_FILE);
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.NODE_FILE,
          host.name() + ": a kubeconfig does not have the server that was just written",
          Next.on(host.name(), "grep server: " + String.join(" ", action.servers().keySet())));
    }
  }
}
