package io.kubegraft.graft.step;

import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.PodProcesses.Running;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Gives a static pod another manifest, and waits until its server is ready with it.
///
/// @param limit how long the kubelet may take to see a manifest, and a server to come up
record PodRollout(
    ManagedFile manifest,
    PodProcesses processes,
    StaticPod.Server server,
    Duration limit,
    Progress progress) {
  private static final Duration PAUSE = Duration.ofMillis(300);

  /// @param old the processes that the kubelet will end
  void replace(List<Running> old, String text) {
    if (!new PodHandover(manifest, processes, limit).to(text, old)) {
      throw notApplied();
    }
    await(List.of(), text);
  }

  /// Who listens, and was started from another manifest than this.
  List<Running> outdated(String text) {
    return processes.listening().stream()
        .filter(process -> server.difference(text, process.flags()).isPresent())
        .toList();
  }

  /// Waits until the old processes are gone, and one that was started from this manifest is ready.
  void await(List<Running> old, String text) {
    if (!processes.endWhenClosed(old, limit)) {
      throw notApplied();
    }
    new Waiting(limit, PAUSE, progress)
        .diagnosing(
            Diagnosis.of(processes.host(), Scope.STATIC_PODS).require(List.of(processes.name())))
        .until(() -> missing(text), server.code(), server.next());
  }

  private StepException notApplied() {
    return new StepException(
        server.code(),
        "%s: the kubelet did not apply the new %s within %s s"
            .formatted(
                processes.host().name(), manifest.path(), TimeLimits.stretched(limit).toSeconds()),
        server.next());
  }

  /// First that what runs is the new one, then that it is ready.
  Optional<String> missing(String text) {
    List<Running> running = processes.running();
    return (running.isEmpty()
            ? Optional.of("is not running yet")
            : running.stream()
                .flatMap(process -> server.difference(text, process.flags()).stream())
                .findFirst()
                .map(flags -> "still runs with " + flags)
                .or(server::notReady))
        .map(what -> processes.host().name() + ": its " + server.title() + " " + what);
  }
}
