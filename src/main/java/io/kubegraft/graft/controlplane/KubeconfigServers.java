package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.KubeconfigFile;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.Kubeconfig;
import io.kubegraft.plan.step.ControlPlaneAction.Kubeconfigs;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.view.run.Progress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// Points kubeconfigs on a host to another API server; nothing else in them changes. Who has read
/// one when it started is started again: the kubelet, the controller manager, the scheduler. Pods
/// go on.
public final class KubeconfigServers implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Host host;
  private final Kubeconfigs action;

  public KubeconfigServers(Host host, Kubeconfigs action) {
    this.host = host;
    this.action = action;
  }

  @Override
  public boolean check() {
    return action.servers().entrySet().stream()
        .allMatch(each ->
            Kubeconfig.server(read(each.getKey())).equals(Optional.of(each.getValue()))
                && !new KubeconfigFile(host, each.getKey()).isRestartDue());
  }

  @Override
  public String act(Progress progress) {
    new TreeMap<>(action.servers())
        .forEach((path, server) -> {
          progress.at("changing " + path);
          String text = read(path);
          change(
              new KubeconfigFile(host, path),
              Kubeconfig.pointedTo(text, server).orElse(text),
              progress);
        });
    return action.servers().size() == 1
        ? "1 kubeconfig changed"
        : action.servers().size() + " kubeconfigs changed";
  }

  private void change(KubeconfigFile file, String text, Progress progress) {
    file.reader().ifPresent(name -> progress.at("restarting " + name));
    file.replace(text);
    file.pod()
        .ifPresent(name ->
            new Waiting(LIMIT, PAUSE, progress)
                .until(
                    () ->
                        Processes.running(host, List.of(name)).isEmpty()
                            ? Optional.of(host.name() + ": " + name + " has not started again")
                            : Optional.empty(),
                    Code.NODE_FILE,
                    Next.on(host.name(), "journalctl -u kubelet -n 30")));
  }

  private String read(String path) {
    return host.read(path)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .orElseThrow(() ->
            new StepException(
                Code.NODE_FILE, host.name() + ": " + path + " was deleted", Next.apply()));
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
