package io.kubegraft.graft.step;

import io.kubegraft.observe.host.OwnProcesses;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;

/// The processes of a host's own components, as {@link OwnProcesses} finds them: never a workload's
/// of the same name.
public final class Processes {
  /// What kubeadm runs on a control plane beside etcd, in the order in which they are ended: the
  /// API server last, for the others write their last words through it.
  public static final List<String> CONTROL_PLANE =
      List.of("kube-scheduler", "kube-controller-manager", "kube-apiserver");

  private static final Duration LIMIT = Duration.ofSeconds(60);

  /// systemd itself gives a service 90 seconds to stop.
  private static final Duration KUBELET_LIMIT = Duration.ofSeconds(90);

  private Processes() {}

  /// Stops the kubelet for good.
  public static void endKubelet(Host host) {
    host.must(
        """
        # stop the kubelet for good
        systemctl disable --now kubelet.service 2>/dev/null
        state=$(systemctl is-active kubelet.service)
        case $state in
          inactive | failed | unknown) exit 0 ;;
          *) echo "kubelet.service is still $state" >&2; exit 1 ;;
        esac
        """,
        KUBELET_LIMIT);
  }

  /// Ends the programs of these static pods. A kubelet that runs starts them again.
  public static void end(Host host, List<String> pods) {
    host.must(
        """
        # stop the processes of the control plane
        %s
        # three seconds to end by themselves: an API server has closed its port, and only waits for watches
        for name in %s; do end_pod "$name" 30; done
        exit 0
        """
            .formatted(OwnProcesses.functions(), Shell.words(pods)),
        LIMIT);
  }

  /// Those of these static pods that run, each as its program's name and its number.
  public static List<String> running(Host host, List<String> pods) {
    return host.must(
            """
            # find the processes of the control plane
            %s
            for name in %s; do pod_processes "$name" | sed "s/^/$name /"; done
            """
                .formatted(OwnProcesses.functions(), Shell.words(pods)),
            LIMIT)
        .lines()
        .toList();
  }

  /// Whether it runs, as a service or in a static pod.
  public static boolean runs(Host host, String name) {
    return !host.must(
            "# find %s\n%smain_processes %s"
                .formatted(name, OwnProcesses.functions(), Shell.quote(name)),
            LIMIT)
        .isBlank();
  }
}
