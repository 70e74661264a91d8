package io.kubegraft.graft.step;

import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.call.Kubeconfig;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.util.Map;
import java.util.Optional;

/// A kubeconfig on a host. The kubelet, the controller manager and the scheduler read theirs only
/// when they start, so replacing one of these includes a restart.
public final class KubeconfigFile {
  private static final String KUBELET = "kubelet";
  private static final Map<String, String> READERS =
      Map.of(
          "/etc/kubernetes/kubelet.conf",
          KUBELET,
          "/etc/kubernetes/controller-manager.conf",
          "kube-controller-manager",
          "/etc/kubernetes/scheduler.conf",
          "kube-scheduler");

  private final Host host;
  private final ManagedFile file;
  private final Optional<String> reader;

  /// @param code of a failure
  public KubeconfigFile(Host host, String path, Code code) {
    this.host = host;
    this.file = new ManagedFile(host, path, code);
    this.reader = Optional.ofNullable(READERS.get(path));
  }

  public boolean pointsTo(String server) {
    return server().equals(Optional.of(server)) && !isRestartDue();
  }

  public Optional<String> server() {
    return Kubeconfig.server(file.text());
  }

  /// Whether an earlier run has changed it, and ended before the restart.
  public boolean isRestartDue() {
    return reader.isPresent() && file.isLoadDue();
  }

  public void pointTo(String server, Progress progress) {
    reader.ifPresentOrElse(
        name -> restartWith(name, pointedTo(server), progress),
        () -> pointWithoutRestartTo(server));
  }

  /// For another address of the server that it names already.
  public void pointWithoutRestartTo(String server) {
    file.replace(pointedTo(server));
  }

  private String pointedTo(String server) {
    return Kubeconfig.pointedTo(file.text(), server)
        .orElseThrow(() ->
            new StepException(
                Code.NODE_FILE,
                host.name() + ": " + file.path() + " names no server",
                Next.apply()));
  }

  private void restartWith(String name, String text, Progress progress) {
    progress.at("restarting " + name);
    if (name.equals(KUBELET)) {
      file.change(text, new Components(host)::restartKubelet);
    } else {
      new StaticPod(host, name).restartWith(file, text, progress);
    }
  }
}
