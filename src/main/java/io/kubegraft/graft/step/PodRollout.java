package io.kubegraft.graft.step;

import io.kubegraft.graft.step.PodProcesses.Running;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.release.Minor;
import io.kubegraft.remote.Script;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Has the kubelet replace a static pod whose manifest changes, with the shortest gap.
///
/// 1. The kubelet restarts it; nobody else does. That it has begun shows by the old server closing
///    its port, which every version does as soon as it is told to end.
/// 2. From then on the old one serves nobody new, and the kubelet waits for its end before it
///    starts another: for what is in flight it gets two seconds, not the kubelet's thirty.
/// 3. A kubelet that finds the old pod not yet gone when it learns of the new one puts the new one
///    off for 10 to 15 s (since 1.23: `allowStaticPodStart` in its pod_workers.go); one that it
///    learns of afterwards starts at once. So the manifest is written twice: with a {@link
///    RestartMark} first, which makes the kubelet end the old pod, and as it is meant to be when
///    that pod is gone; in turns, while no new pod begins. Each of the two is whole and right, and
///    at no time is there none: whatever is lost in between, the kubelet starts what lies there.
///
/// A manifest that is a link is written once: the kubelet watches only its folder, and would see
/// the second text up to 20 s later, when the next server may be restarting.
///
/// @param limit how long the kubelet may take to see a manifest, and a server to come up
record PodRollout(
    ManagedFile manifest,
    PodProcesses processes,
    StaticPod.Server server,
    Duration limit,
    Progress progress) {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final Minor PUTS_OFF_SINCE = new Minor(1, 23);

  /// Counted from the old server's end. The put-off pod may start 10 s after the first manifest.
  private static final Duration POD_LIMIT = Duration.ofSeconds(6);

  /// A kubelet makes a pod's control group first of all.
  private static final Duration BEGINS = Duration.ofMillis(800);

  private static final int WRITES = 5;
  private static final System.Logger LOG = System.getLogger(PodRollout.class.getName());

  /// @param old the processes that the kubelet will end
  void replace(List<Running> old, String text) {
    Optional<String> marked =
        RestartMark.toggled(text).filter(_ -> putsOff(old) && !manifest.isLink());
    manifest.replace(marked.orElse(text));
    if (marked.isPresent()) {
      awaitEnd(old);
      processes
          .podsEnd(old, POD_LIMIT)
          .ifPresentOrElse(
              known -> writeAgain(List.of(text, marked.get()), old, known),
              () -> log("the old pod stays; the kubelet starts the new one in its own time"));
    }
    await(old, text);
  }

  /// When the old pod's control group is gone, the kubelet takes note of it within moments, on a
  /// busy host later: what it is told before then it puts off as well, so it is told once more.
  private void writeAgain(List<String> texts, List<Running> ended, List<String> known) {
    for (int written = 0; written < WRITES; written++) {
      manifest.replace(texts.get(written % 2));
      if (processes.podBegins(ended, known, BEGINS)) {
        log("a new pod has begun after " + (written + 2) + " writes");
        return;
      }
    }
    log("no new pod has started yet; the kubelet starts it later");
  }

  /// Whether the kubelet is of those that put a pod off, and it can be told when it no longer has
  /// to.
  private boolean putsOff(List<Running> old) {
    Script version =
        Script.of("ask the kubelet for its version", "observe/host/runtime-kind.sh")
            .then("\"$(kubelet_program)\" --version");
    return !old.isEmpty()
        && old.stream().noneMatch(process -> process.pod().isEmpty())
        && Minor.in(processes.host().run(version, LIMIT).stdout())
            .filter(minor -> minor.compareTo(PUTS_OFF_SINCE) >= 0)
            .isPresent();
  }

  /// Who listens, and was started from another manifest than this.
  List<Running> outdated(String text) {
    return processes.listening().stream()
        .filter(process -> server.difference(text, process.flags()).isPresent())
        .toList();
  }

  /// Waits until the old processes are gone, and one that was started from this manifest is ready.
  void await(List<Running> old, String text) {
    awaitEnd(old);
    new Waiting(limit, PAUSE, progress).until(() -> missing(text), server.code(), server.next());
  }

  private void awaitEnd(List<Running> old) {
    if (!processes.endWhenClosed(old, limit)) {
      throw new StepException(
          server.code(),
          "%s: the kubelet did not apply the new %s within %s s"
              .formatted(
                  processes.host().name(),
                  manifest.path(),
                  TimeLimits.stretched(limit).toSeconds()),
          server.next());
    }
  }

  /// First that what runs is the new one, then that it is ready.
  Optional<String> missing(String text) {
    List<Running> running = processes.running();
    return (running.isEmpty()
            ? Optional.of("does not run yet")
            : running.stream()
                .flatMap(process -> server.difference(text, process.flags()).stream())
                .findFirst()
                .map(flags -> "still runs with " + flags)
                .or(server::notReady))
        .map(what -> processes.host().name() + ": its " + server.title() + " " + what);
  }

  private void log(String what) {
    LOG.log(
        System.Logger.Level.INFO, "{0}: {1}: {2}", processes.host().name(), processes.name(), what);
  }
}
