package io.kubegraft.graft.step;

import io.kubegraft.graft.step.PodProcesses.Running;
import io.kubegraft.release.Minor;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
///    that pod is gone; then with ever new marks, while no new pod begins. Each is whole and right,
///    and at no time is there none: whatever is lost in between, the kubelet starts what lies
///    there.
///
/// A manifest that is a link is written once: the kubelet watches only its folder, and would see
/// the second text up to 20 s later, when the next server may be restarting.
///
/// @param limit how long the kubelet may take to see a manifest
record PodHandover(ManagedFile manifest, PodProcesses processes, Duration limit) {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Minor PUTS_OFF_SINCE = new Minor(1, 23);

  /// Counted from the old server's end. The put-off pod may start 10 s after the first manifest.
  private static final Duration POD_LIMIT = Duration.ofSeconds(6);

  /// A kubelet makes a pod's control group first of all.
  private static final Duration BEGINS = Duration.ofMillis(800);

  private static final int WRITES = 5;
  private static final System.Logger LOG = System.getLogger(PodHandover.class.getName());

  /// @param old the processes that the kubelet will end
  /// @return whether they are gone
  boolean to(String text, List<Running> old) {
    Optional<String> marked = marked(text, old);
    manifest.replace(marked.orElse(text));
    return finish(later(text, marked).toList(), old);
  }

  /// The same for a manifest that another program has just written in the place of `before`.
  void follow(String before, String text, List<Running> old) {
    // That program waits for a pod that is not the old one.
    Predicate<String> isNew = it -> !it.equals(before);
    Optional<String> marked = marked(text, old).filter(isNew);
    marked.ifPresent(manifest::replace);
    finish(later(text, marked).filter(isNew).toList(), old);
  }

  private Optional<String> marked(String text, List<Running> old) {
    return RestartMark.toggled(text).filter(_ -> putsOff(old) && !manifest.isLink());
  }

  /// The text, then marks that count up from the one that it or the first write has.
  ///
  /// None is written twice: a pod that the kubelet has just dropped begins only at its next
  /// housekeeping, up to 2 s later, and the write after it could end that pod as it begins.
  private static Stream<String> later(String text, Optional<String> first) {
    return Stream.iterate(
            text,
            it -> RestartMark.next(it).or(() -> first.flatMap(RestartMark::next)).orElseThrow())
        .limit(first.isPresent() ? WRITES : 0);
  }

  private boolean finish(List<String> later, List<Running> old) {
    boolean gone = processes.endWhenClosed(old, limit);
    if (gone && !later.isEmpty()) {
      processes
          .podsEnd(old, POD_LIMIT)
          .ifPresentOrElse(
              known -> writeAgain(later, old, known),
              () -> log("the old pod is still running; the kubelet will start the new one later"));
    }
    return gone;
  }

  /// When the old pod's control group is gone, the kubelet takes note of it within moments, on a
  /// busy host later: what it is told before then it puts off as well, so it is told once more.
  private void writeAgain(List<String> texts, List<Running> ended, List<String> known) {
    for (int written = 0; written < texts.size(); written++) {
      manifest.replace(texts.get(written));
      if (processes.podBegins(ended, known, BEGINS)) {
        log("a new pod started after " + (written + 2) + " writes");
        return;
      }
    }
    log("no new pod has started yet; the kubelet starts it later");
  }

  /// Whether the kubelet is of those that put a pod off, and it can be told when it no longer has
  /// to.
  private boolean putsOff(List<Running> old) {
    Script version =
        Script.of("read the kubelet's version", "observe/host/runtime-kind.sh")
            .then("\"$(kubelet_program)\" --version");
    return !old.isEmpty()
        && old.stream().noneMatch(process -> process.pod().isEmpty())
        && Minor.in(processes.host().run(version, LIMIT).stdout())
            .filter(minor -> minor.compareTo(PUTS_OFF_SINCE) >= 0)
            .isPresent();
  }

  private void log(String what) {
    LOG.log(
        System.Logger.Level.INFO, "{0}: {1}: {2}", processes.host().name(), processes.name(), what);
  }
}
