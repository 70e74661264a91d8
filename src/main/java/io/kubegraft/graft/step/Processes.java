package io.kubegraft.graft.step;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;

/// The processes of a host's own components, as processes.sh finds them: never a workload's of the
/// same name.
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
    host.must(Script.of("stop the kubelet for good", "graft/step/kubelet-stop.sh"), KUBELET_LIMIT);
  }

  /// Ends the programs of these static pods, in this order. A kubelet that runs starts them again.
  public static void end(Host host, List<String> pods) {
    pods.forEach(name -> new StaticPod(host, name).end());
  }

  /// The same, but one that does not end holds up no other.
  ///
  /// @return those that are {@link #running} afterwards
  public static List<String> tryToEnd(Host host, List<String> pods) {
    pods.forEach(name -> new StaticPod(host, name).tryToEnd());
    return running(host, pods);
  }

  /// Those of these static pods that run, each as its program's name and its number.
  public static List<String> running(Host host, List<String> pods) {
    return pods.stream()
        .flatMap(name -> new StaticPod(host, name).pids().stream().map(pid -> name + " " + pid))
        .toList();
  }

  /// Whether it runs, as a service or in a static pod.
  public static boolean runs(Host host, String name) {
    return !host.must(
            Script.of("find " + name, "observe/host/processes.sh")
                .with("name", name)
                .then("main_processes \"$name\""),
            LIMIT)
        .isBlank();
  }
}
