package io.kubegraft.graft.step;

import io.kubegraft.observe.host.OwnProcesses;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// A kubeconfig on a host. The kubelet, the controller manager and the scheduler read theirs only
/// when they start, so replacing one of these includes a restart.
public record KubeconfigFile(Host host, String path) {
  /// systemd itself gives a service 90 seconds to stop.
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private static final String KUBELET = "kubelet";
  private static final Map<String, String> READERS =
      Map.of(
          "/etc/kubernetes/kubelet.conf", KUBELET,
          "/etc/kubernetes/controller-manager.conf", "kube-controller-manager",
          "/etc/kubernetes/scheduler.conf", "kube-scheduler");

  /// Who is restarted with it.
  public Optional<String> reader() {
    return Optional.ofNullable(READERS.get(path));
  }

  /// The same, if that is a static pod.
  public Optional<String> pod() {
    return reader().filter(name -> !name.equals(KUBELET));
  }

  /// Whether an earlier run has replaced it, and ended before the restart.
  public boolean isRestartDue() {
    return reader().isPresent() && new LoadedCopy(host, path).exists();
  }

  /// File and restart are one script, which goes on when the connection ends. Where it is cut off
  /// all the same, or fails, its {@link LoadedCopy} stays.
  public void replace(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (reader().isEmpty()) {
      host.write(path, bytes, host.modeOf(path));
      return;
    }
    host.write(path + ".kubegraft", bytes, host.modeOf(path));
    host.must(
        """
        # restart %s with its new kubeconfig
        trap '' HUP TERM
        f=%s
        loaded=$f%s
        %s
        { [ -e "$loaded" ] || ln -L "$f" "$loaded" 2>/dev/null || cp -p "$f" "$loaded"; } &&
          mv -f "$f.kubegraft" "$(readlink -f "$f")" && %s && rm "$loaded"
        """
            .formatted(
                reader().orElseThrow(),
                Shell.quote(path),
                LoadedCopy.SUFFIX,
                OwnProcesses.functions(),
                pod()
                    .map(name -> "end_pod " + name + " 30")
                    .orElse("systemctl restart kubelet.service")),
        LIMIT);
  }
}
