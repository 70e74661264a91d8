package io.kubegraft.graft.node;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.time.Duration;
import java.util.List;

/// The pods on a host, as its container runtime knows them. A runtime that gives no answer is a
/// failure: containers run on without it.
final class RuntimePods {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /// A shell function: the pods' IDs. A host on which no runtime is installed, and no process is in
  /// a pod's control group, has none.
  private static final String LIST =
      """
      PATH=/usr/local/bin:/opt/bin:$PATH
      pods() {
        if command -v crictl >/dev/null; then
          timeout 60 crictl --timeout 30s pods -q
          return
        fi
        for runtime in containerd crio dockerd; do
          command -v "$runtime" >/dev/null || continue
          echo "crictl is not installed" >&2
          return 1
        done
        grep -qs kubepods /proc/[0-9]*/cgroup || return 0
        echo "crictl is not installed, and pods run" >&2
        return 1
      }
      """;

  private final Host host;

  RuntimePods(Host host) {
    this.host = host;
  }

  /// Their IDs.
  List<String> ids() {
    return told("# list the pods\n" + LIST + "pods\n").lines().toList();
  }

  /// Stops and removes them, with their containers. A pod that systemd is stopping already, as
  /// after a kubelet's upgrade, can take the 90 s that systemd gives it.
  void remove(List<String> ids) {
    if (ids.isEmpty()) {
      return;
    }
    Output output =
        host.run(
            "# remove the pods\n"
                + LIST
                + """
                for pod in %s; do
                  crictl --timeout 120s stopp "$pod"
                  crictl --timeout 30s rmp -f "$pod"
                done
                """
                    .formatted(Shell.words(ids)),
            LIMIT);
    int left = ids().size();
    if (left > 0) {
      throw new StepException(
          Code.REMOVAL,
          "%s: %d %s could not be removed%s"
              .formatted(host.name(), left, left == 1 ? "pod" : "pods", reason(output)),
          Next.on(host.name(), "crictl pods").thenApply());
    }
  }

  private static String reason(Output output) {
    return output.tail().isEmpty() ? "" : ": " + output.tail();
  }

  private String told(String script) {
    Output output = host.run(script, LIMIT);
    if (!output.ok()) {
      throw new StepException(
          Code.REMOVAL,
          host.name()
              + ": its container runtime does not say which pods are there, and they may still run"
              + reason(output),
          Next.on(host.name(), "crictl pods")
              .as("must answer: restart the container runtime, or install crictl")
              .thenApply());
    }
    return output.stdout();
  }
}
