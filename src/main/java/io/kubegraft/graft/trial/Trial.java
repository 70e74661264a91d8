package io.kubegraft.graft.trial;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.graft.trial.Probes.Party;
import io.kubegraft.graft.trial.Probes.Pod;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.plan.trial.Attempt.Kind;
import io.kubegraft.plan.trial.Verdict;
import io.kubegraft.plan.trial.Verdict.Finding;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One trial of a few nodes, beside a sibling.
///
/// Each gets a pod. In a round every pod tries the cluster's DNS, the API and the other pods, and
/// every API server tries their kubelets. Rounds are repeated while a node is at fault: routes to a
/// new node take their time. Two pods that don't reach each other can't tell whose fault that is,
/// so a third one is started then. {@link Verdict} judges.
public final class Trial {
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Probes probes;
  private final List<Party> parties;
  private final Set<String> tried;
  private final Progress progress;
  private final List<Pod> pods = new CopyOnWriteArrayList<>();

  /// Attempts that were a fault in some round, as they are once they work.
  private final Set<Attempt> awaited = new HashSet<>();

  private Verdict verdict = Verdict.all(List.of());

  private Trial(Probes probes, List<Party> tried, Optional<Party> sibling, Progress progress) {
    this.probes = probes;
    this.parties = Stream.concat(tried.stream(), sibling.stream()).toList();
    this.tried = tried.stream().map(Party::name).collect(Collectors.toSet());
    this.progress = progress;
  }

  /// No pod is left when it returns, or throws.
  ///
  /// @param patience how long a node may be at fault
  public static Verdict of(
      Probes probes,
      List<Party> tried,
      Optional<Party> sibling,
      Duration patience,
      Progress progress) {
    Trial trial = new Trial(probes, tried, sibling, progress);
    try {
      return trial.run(patience);
    } finally {
      trial.end();
    }
  }

  private Verdict run(Duration patience) {
    progress.at("starting the smoke test pod");
    sideBySide(
        parties.stream()
            .map(party -> () -> pods.add(probes.start(party, Optional.empty(), progress))));
    pods.sort(Comparator.comparingInt(pod -> parties.indexOf(pod.party())));
    round();
    if (!verdict.faults().isEmpty() || !verdict.notes().isEmpty()) {
      // One lost packet is neither a fault nor a note.
      round();
      if (needsThirdPod()) {
        startThirdPod();
        // Between two pods every failure looked like a fault.
        awaited.clear();
        round();
      }
    }
    if (patience.isPositive() && mayChange()) {
      new Waiting(patience, PAUSE, progress).timeout(this::fault, Next.apply());
    }
    return verdict.with(verdict.faults().stream().map(this::explained).toList());
  }

  /// A pod that did not start was waited for already.
  private boolean mayChange() {
    List<Attempt> starts = pods.stream().map(Pod::start).toList();
    return !awaited.isEmpty()
        || verdict.faults().stream().anyMatch(fault -> !starts.contains(fault.first()));
  }

  /// Of many rounds one may lose a sibling's packet, or find the API server busy. A fault is a note
  /// in that round, or is not tried; so only its own success ends the wait early.
  private Optional<String> fault() {
    round();
    return verdict.faults().stream()
        .findFirst()
        .map(Finding::inWords)
        .or(() -> awaited.stream().findAny().map(attempt -> attempt.kind().failed()));
  }

  private void round() {
    List<Attempt> attempts = new ArrayList<>(pods.stream().map(Pod::start).toList());
    List<ApiServer> servers = new ArrayList<>();
    for (ApiServer server : probes.apiServers()) {
      switch (server.ready()) {
        case Health.Healthy _ -> servers.add(server);
        case Health.Unhealthy(String why, _) -> attempts.add(silent(server, why));
        case Health.Unknown(String why) -> attempts.add(silent(server, why));
      }
    }
    List<Pod> running = running();
    Stream<Callable<List<Attempt>>> fromPods =
        running.stream()
            .filter(pod -> pod.party().host().isPresent())
            .map(pod ->
                () ->
                    probes.from(
                        pod, servers, running.stream().filter(it -> !it.equals(pod)).toList()));
    Stream<Callable<List<Attempt>>> toKubelets =
        servers.stream()
            .flatMap(server ->
                parties.stream().map(party -> () -> probes.toKubelet(server, party.node())));
    sideBySide(Stream.concat(fromPods, toKubelets)).forEach(attempts::addAll);
    verdict = Verdict.of(attempts, tried, parties.size() == 1);
    attempts.forEach(awaited::remove);
    verdict.faults().stream()
        .flatMap(fault -> fault.failures().stream())
        .filter(it -> it.kind() != Kind.ASK && it.kind() != Kind.START)
        .forEach(it -> awaited.add(Attempt.worked(it.kind(), it.from(), it.to())));
  }

  private static Attempt silent(ApiServer server, String why) {
    return Attempt.failed(
        Kind.ASK,
        server.node(),
        "",
        "the API server on " + server.node() + " is not ready: " + why);
  }

  private List<Pod> running() {
    return pods.stream().filter(pod -> pod.start().works()).toList();
  }

  private boolean needsThirdPod() {
    List<Pod> running = running();
    boolean closed =
        verdict.attempts().stream().anyMatch(it -> it.kind().isBetweenPods() && !it.works());
    boolean nobodyToReach =
        running.size() == 1
            && parties.size() > 1
            && tried.contains(running.getFirst().party().name());
    return nobodyToReach || (closed && running.size() == 2);
  }

  /// In a cluster of two it goes beside the sibling's: a NetworkPolicy holds there, too.
  private void startThirdPod() {
    Pod last = running().getLast();
    Optional<Party> third =
        probes
            .nodeBut(parties.stream().map(Party::node).collect(Collectors.toSet()))
            .map(node -> new Party(node, node, Optional.empty()));
    String node = last.party().node();
    third
        .or(() ->
            Optional.of(new Party(node + " (second pod)", node, Optional.empty()))
                .filter(_ -> running().size() == 2))
        .ifPresent(party -> pods.add(probes.start(party, Optional.of(last.image()), progress)));
  }

  private Finding explained(Finding fault) {
    Attempt failure = fault.first();
    return failure.kind().isBetweenPods()
        ? fault.because(probes.explain(failure, pod(failure.from()), pod(failure.to())))
        : fault;
  }

  private Pod pod(String name) {
    return pods.stream().filter(pod -> pod.party().name().equals(name)).findFirst().orElseThrow();
  }

  /// Waits for all, also in a thread that was interrupted.
  private void end() {
    List<CompletableFuture<Void>> deleted =
        pods.stream()
            .map(pod -> CompletableFuture.runAsync(pod::close, Thread::startVirtualThread))
            .toList();
    try {
      CompletableFuture.allOf(deleted.toArray(CompletableFuture[]::new)).join();
    } catch (CompletionException e) {
      deleted.forEach(Calls::get);
    }
  }

  private static <T> List<T> sideBySide(Stream<Callable<T>> calls) {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      return calls.map(threads::submit).toList().stream().map(Calls::get).toList();
    }
  }
}
