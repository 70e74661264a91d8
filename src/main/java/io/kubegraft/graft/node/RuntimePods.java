package io.kubegraft.graft.node;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.Many;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The pods on a host, as its container runtime knows them. A runtime that gives no answer is a
/// failure: containers run on without it.
final class RuntimePods {
  /// Beyond the limits that the script sets for its calls.
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final Host host;

  RuntimePods(Host host) {
    this.host = host;
  }

  /// Their IDs.
  List<String> ids() {
    Output output = host.run(Script.of("list the pods", "graft/node/pods.sh").then("pods"), LIMIT);
    if (!output.ok()) {
      throw new StepException(
          Code.REMOVAL,
          host.name()
              + ": its container runtime does not list its pods, and they may still be running"
              + (output.tail().isEmpty() ? "" : ": " + output.tail()),
          Next.on(host.name(), "crictl pods")
              .as("must respond: restart the container runtime, or install crictl")
              .thenApply());
    }
    return output.stdout().lines().toList();
  }

  /// Removes those for which the runtime calls the pod network's plugin. What stays, also where the
  /// runtime does not answer, is left to {@link #removeAll}.
  ///
  /// @return why some stay
  Optional<String> removeWithOwnNetwork() {
    return staying(
            Script.of("remove pods from the pod network", "graft/node/pods.sh")
                .then("remove_with_own_network"))
        .map(pods -> "the pod network" + configuration() + " did not release " + pods);
  }

  /// The name of the file that the runtime takes: the first one.
  private String configuration() {
    return host.run("ls /etc/cni/net.d/", LIMIT)
        .stdout()
        .lines()
        .filter(name -> name.matches(".*\\.(conf|conflist|json)"))
        .sorted()
        .findFirst()
        .map(name -> " (" + name + ")")
        .orElse("");
  }

  /// Removes all, with their containers, and does not call the pod network's plugin any more.
  void removeAll() {
    if (ids().isEmpty()) {
      return;
    }
    Optional<String> staying =
        staying(Script.of("remove the pods", "graft/node/pods.sh").then("remove_all"));
    List<String> left = ids();
    if (!left.isEmpty()) {
      throw new StepException(
          Code.REMOVAL,
          host.name() + ": pods could not be removed: " + staying.orElse(Many.names(left)),
          Next.on(host.name(), "systemctl restart containerd")
              .as("aborts its wait for a hung plugin; containers keep running")
              .thenApply());
    }
  }

  /// The pods that a script could not remove, with the runtime's words about the first one.
  private Optional<String> staying(Script script) {
    List<List<String>> lines =
        host.must(script, LIMIT)
            .lines()
            .sorted()
            .map(line -> List.of(line.split("\t", 2)))
            .toList();
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Many.names(lines.stream().map(List::getFirst).distinct().toList())
                + ": "
                + cause(lines.getFirst().getLast()));
  }

  /// Without what crictl's log and the runtime wrap around it.
  private static String cause(String logLine) {
    String cause =
        logLine
            .replaceFirst("^.*? desc = (.*?)\"?$", "$1")
            .replace("\\\"", "\"")
            .replaceFirst("^failed to destroy network for sandbox \"\\w*\": ", "");
    return cause.isBlank() || logLine.contains("code = DeadlineExceeded")
        ? "no response in time"
        : cause;
  }
}
