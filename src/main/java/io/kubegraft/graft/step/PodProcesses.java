package io.kubegraft.graft.step;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The processes of a static pod while the kubelet replaces it: who listens, and which pods are
/// there.
///
/// @param name of the pod and its program
/// @param port at which it serves
record PodProcesses(Host host, String name, int port) {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final long LOOK_MILLIS = 50;

  /// @param pod the folders of its pod's control group, one of each controller; empty where it is
  ///   in no pod that can be seen
  /// @param flags that it was started with
  record Running(String pid, boolean listens, List<String> pod, List<String> flags) {}

  /// Only those that listen, as soon as one does: a server that was told to end closes its port at
  /// once, and stays up to half a minute for the watches that it has.
  List<Running> running() {
    List<Running> all =
        host.must(
                script("find the processes of the control plane", "graft/step/pod-listeners.sh"),
                LIMIT)
            .lines()
            .map(line -> line.split(" ", 4))
            .map(fields ->
                new Running(
                    fields[0],
                    fields[1].equals("open"),
                    Stream.of(fields[2].split(":")).filter(folder -> !folder.isEmpty()).toList(),
                    List.of(fields[3].split("\t"))))
            .toList();
    List<Running> listening = all.stream().filter(Running::listens).toList();
    return listening.isEmpty() ? all : listening;
  }

  List<Running> listening() {
    return running().stream().filter(Running::listens).toList();
  }

  /// Waits until these have closed the port, leaves them two seconds for what is in flight, and
  /// ends who is still there then. Nobody who listens is ended.
  ///
  /// @param limit how long they may go on listening
  /// @return whether they are gone; else one of them still listens
  boolean endWhenClosed(List<Running> leaving, Duration limit) {
    Script script =
        script("wait until the old server has stopped", "graft/step/pod-end-closed.sh")
            .with("seconds", limit)
            .arguments(leaving.stream().map(Running::pid).toList());
    return leaving.isEmpty() || host.must(script, limit.plus(LIMIT)).strip().equals("gone");
  }

  /// Waits until the kubelet has done away with the pods of these processes, which have ended: the
  /// pod's control group is the last thing that it removes.
  ///
  /// @return the pods that are there then, beside which a new one shows; empty if one did not go
  Optional<List<String>> podsEnd(List<Running> ended, Duration limit) {
    Script script =
        beside(ended, "wait until the old pod is gone", "graft/step/pod-gone.sh", limit)
            .arguments(ended.stream().flatMap(process -> process.pod().stream()).toList());
    List<String> said = host.must(script, limit.plus(LIMIT)).lines().toList();
    return said.isEmpty() ? Optional.empty() : Optional.of(said.subList(1, said.size()));
  }

  /// Whether the kubelet begins another pod beside where these were.
  ///
  /// @param known pods that are no news
  boolean podBegins(List<Running> ended, List<String> known, Duration limit) {
    Script script =
        beside(ended, "wait for the new pod", "graft/step/pod-begun.sh", limit)
            .with("known", String.join(" ", known));
    return host.must(script, limit.plus(LIMIT)).strip().equals("begun");
  }

  private Script beside(List<Running> ended, String title, String file, Duration limit) {
    String pod = ended.getFirst().pod().getFirst();
    return script(title, file)
        .with("pods", pod.substring(0, pod.lastIndexOf('/')))
        .with("looks", limit.toMillis() / LOOK_MILLIS);
  }

  private Script script(String title, String file) {
    return Script.of(title, file).with("component", name).with("port", port);
  }
}
