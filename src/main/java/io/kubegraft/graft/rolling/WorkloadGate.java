package io.kubegraft.graft.rolling;

import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.rolling.PodState;
import io.kubegraft.cluster.rolling.Workload;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.plan.rolling.LastReplica;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.plan.step.WorkloadTerms;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The one place that lets a pod be evicted or a kubelet restart. It applies {@link LastReplica} to
/// the pods as they are at that moment. One decision is made at a time: two steps must not each
/// count on the pod that the other takes away.
public final class WorkloadGate {
  /// Time for the nodes' kube-proxies to learn of a pod that has just become ready.
  private static final Duration PROPAGATION = Duration.ofSeconds(2);

  /// The scheduler prefers another node, but may choose the same one.
  private static final int MOST_MOVES = 3;

  private static final int READERS = 16;

  private final KubeApi api;
  private final WorkloadTerms terms;
  private final ReentrantLock lock = new ReentrantLock();
  private final Set<String> restarting = ConcurrentHashMap.newKeySet();
  private final Map<String, Integer> moves = new HashMap<>();

  /// Workloads that were held; once they have a replacement, when it will have propagated.
  private final Map<String, Optional<Deadline>> held = new HashMap<>();

  /// Why something can't be done yet.
  ///
  /// @param look a command that shows more
  /// @param protects the workload whose last ready pod is the reason, if that is the reason
  public record Hold(String why, Next look, Optional<String> protects) {
    public static Hold of(String why, Next look) {
      return new Hold(why, look, Optional.empty());
    }
  }

  public WorkloadGate(KubeApi api, WorkloadTerms terms) {
    this.api = api;
    this.terms = terms;
  }

  public WorkloadTerms terms() {
    return terms;
  }

  /// Evicts a pod, if its workload and the API allow it.
  public Optional<Hold> evict(PodInfo pod) {
    return exclusively(() -> {
      String name = pod.workload();
      boolean guarded = pod.isReplica() && !pod.ended() && terms.protects(name);
      if (guarded && terms.surged().contains(name) && !api.pods().isGone(pod)) {
        api.surges().begin(name);
      }
      Optional<Workload> workload = guarded ? api.workloads().owning(pod) : Optional.empty();
      Optional<Hold> hold =
          workload
              .flatMap(it -> {
                List<PodState> pods = pods(pod, it, other -> other.id().equals(pod.id()));
                // Only its eviction makes room for a replacement of a pod that is not ready.
                return pods.stream()
                        .anyMatch(other -> other.pod().id().equals(pod.id()) && !other.ready())
                    ? Optional.<Hold>empty()
                    : hold(pod, it, LastReplica.forbidsEviction(it, pods, pod, restarting));
              })
              .or(() -> request(pod));
      if (hold.isEmpty() && workload.filter(Workload::surged).isPresent()) {
        api.surges().end(name);
      }
      return hold;
    });
  }

  /// For a kubelet that resets the readiness of its pods.
  ///
  /// @param now whether it restarts right away if nothing holds it. Its pods then count as not
  ///   ready until {@link #restarted}.
  Optional<Hold> admitRestart(String node, boolean now) {
    if (!now) {
      List<Exposed> exposed = exposedOn(node);
      return exclusively(() -> restartHold(exposed));
    }
    return exclusively(() -> {
      Optional<Hold> hold = restartHold(exposedOn(node));
      if (hold.isEmpty()) {
        restarting.add(node);
      }
      return hold;
    });
  }

  void restarted(String node) {
    restarting.remove(node);
  }

  /// A workload that a kubelet's restart would affect, with one of its pods on that node.
  private record Exposed(PodInfo pod, Workload workload, List<PodState> pods) {}

  /// Read in parallel: a node may have a hundred workloads, and other steps wait meanwhile.
  private List<Exposed> exposedOn(String node) {
    Map<String, PodInfo> examples = new TreeMap<>();
    api.pods().statesOn(node).stream()
        .filter(it -> it.ready() && it.probed() && terms.protects(it.pod().workload()))
        .forEach(it -> examples.put(it.pod().workload(), it.pod()));
    try (var threads = Executors.newFixedThreadPool(READERS, Thread.ofVirtual().factory())) {
      List<Future<Optional<Exposed>>> reads =
          examples.values().stream()
              .map(pod ->
                  threads.submit(() ->
                      api.workloads()
                          .owning(pod)
                          .map(it ->
                              new Exposed(
                                  pod, it, pods(pod, it, other -> other.node().equals(node))))))
              .toList();
      return reads.stream().flatMap(read -> Calls.get(read).stream()).toList();
    }
  }

  private Optional<Hold> restartHold(List<Exposed> all) {
    // Each is judged, so that all that must move do so at the same time.
    List<Hold> holds =
        all.stream()
            .flatMap(it -> restartHold(it.pod(), it.workload(), it.pods()).stream())
            .toList();
    return holds.stream().findFirst();
  }

  private Optional<Hold> restartHold(PodInfo pod, Workload workload, List<PodState> pods) {
    boolean forbidden = LastReplica.forbidsRestart(workload, pods, pod.node(), restarting);
    if (!forbidden
        || !LastReplica.isMovable(pod)
        || pods.size() < workload.wanted()
        || !pods.stream().allMatch(it -> it.ready() && it.pod().node().equals(pod.node()))) {
      return hold(pod, workload, forbidden);
    }
    held.remove(workload.fullName());
    Optional<String> stuck =
        moves.getOrDefault(workload.fullName(), 0) < MOST_MOVES
            ? evict(pod).map(refused -> "none can be evicted: " + refused.why())
            : Optional.of("the scheduler keeps placing each replacement there");
    Optional<Hold> hold = hold(pod, workload, true);
    if (stuck.isEmpty()) {
      moves.merge(workload.fullName(), 1, Integer::sum);
      return hold;
    }
    return hold.map(it ->
        new Hold(
            "all pods of %s are on %s, and %s"
                .formatted(workload.fullName(), pod.node(), stuck.get()),
            it.look(),
            it.protects()));
  }

  /// For a step that has waited for replacements, before the next one takes a pod away.
  public static void awaitPropagation() {
    Waiting.pause(PROPAGATION, "interrupted after the workloads were ready", Next.apply());
  }

  private List<PodState> pods(PodInfo any, Workload workload, Predicate<PodInfo> disturbed) {
    return api.workloads()
        .pods(any, workload, sample -> LastReplica.hasSurvivor(sample, disturbed, restarting));
  }

  private Optional<Hold> hold(PodInfo pod, Workload workload, boolean forbidden) {
    String name = workload.fullName();
    Next look =
        Next.kubectl(
                "-n %s get pods -o wide -l %s"
                    .formatted(pod.namespace(), Shell.word(workload.selector())))
            .as("shows which are not ready");
    if (forbidden) {
      held.put(name, Optional.empty());
      return Optional.of(
          new Hold(
              "%s %s has no ready pod that could take over".formatted(workload.kind(), name),
              look,
              Optional.of(name)));
    }
    held.computeIfPresent(
        name, (_, end) -> end.or(() -> Optional.of(Deadline.exactly(PROPAGATION))));
    if (held.getOrDefault(name, Optional.empty()).filter(end -> !end.passed()).isPresent()) {
      return Optional.of(Hold.of("a pod of " + name + " has only just become ready", look));
    }
    held.remove(name);
    return Optional.empty();
  }

  private Optional<Hold> request(PodInfo pod) {
    return api.pods().evict(pod).map(refused -> Hold.of(refused.why(), refused.look()));
  }

  private Optional<Hold> exclusively(Supplier<Optional<Hold>> decision) {
    try {
      lock.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StepException(
          Code.INTERRUPTED, "interrupted while waiting for another step", Next.apply(), e);
    }
    try {
      return decision.get();
    } finally {
      lock.unlock();
    }
  }

  /// Turns a wait that has timed out into the failure that stops the run, if a workload was the
  /// reason, and adds the advice of each hold.
  public static StepException explain(StepException timeout, Collection<Hold> holds) {
    if (timeout.code() == Code.INTERRUPTED) {
      return timeout;
    }
    List<String> workloads = holds.stream().flatMap(hold -> hold.protects().stream()).toList();
    Next next = Next.all(holds.stream().map(Hold::look)).then(timeout.next());
    return new StepException(
        workloads.isEmpty() ? timeout.code() : Code.LAST_REPLICA,
        timeout.problem().what(),
        workloads.isEmpty() ? next : next.then(WorkloadPolicy.override(workloads)),
        timeout);
  }
}
