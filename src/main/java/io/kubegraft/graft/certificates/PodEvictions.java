package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.graft.rolling.WorkloadGate;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.Rotations;
import io.kubegraft.observe.api.Workloads;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.view.run.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Restarts the pods that ask the API, by the eviction API. Of one workload the next pod goes when
/// the last one's successor is ready, with or without a PodDisruptionBudget.
///
/// Which pods are old is a time that the cluster keeps, so a run that continues evicts none twice.
final class PodEvictions implements Work {

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int AT_ONCE = 5;

  private final KubeApi api;
  private final WorkloadGate gate;
  private final Host host;
  private final TrustAction.RestartPods action;
  private final List<PodInfo> evicted = new ArrayList<>();

  /// Of the latest look.
  private final List<WorkloadGate.Hold> holds = new ArrayList<>();

  PodEvictions(KubeApi api, WorkloadGate gate, Host host, TrustAction.RestartPods action) {
    this.gate = gate;
    this.api = api;
    this.host = host;
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    new RootCa(api.configMaps(), host, action.rootCa()).await(progress);
    Optional<Instant> before = Optional.of(before());
    ApiPods old = api.pods().asking(before, action.eviction().scratch());
    old.inOrder().forEach(pods -> evict(pods, old.left(), progress));
    // A kubelet that has just restarted calls its pods not ready for a moment.
    ApiPods rest =
        old.left().isEmpty()
            ? ApiPods.NONE
            : api.pods().asking(before, action.eviction().scratch());
    rest.inOrder().forEach(pods -> evict(pods, rest.left(), progress));
    return "pods evicted: "
        + evicted.size()
        + (rest.left().isEmpty()
            ? ""
            : "."
                + Step.NOTE
                + "restart these pods yourself: "
                + String.join(", ", PodInfo.workloads(rest.left())));
  }

  /// A pod's time has whole seconds, and a kubelet hears of a ConfigMap a moment later.
  private Instant before() {
    String name = action.what().map(Rotation::configMap).orElse(Rotations.EXTENSION);
    return api.rotations()
        .podsBefore(name)
        .orElseGet(() -> {
          Instant time = api.time().instant().plusSeconds(1);
          api.rotations().savePodsBefore(name, time);
          Waiting.pause(PAUSE.multipliedBy(3), "no pod was evicted", Next.apply());
          return time;
        });
  }

  private void evict(List<PodInfo> pods, List<PodInfo> unready, Progress progress) {
    Evictions.heldBack(host.name(), pods, action.eviction())
        .ifPresent(why -> {
          throw new StepException(why.code(), why.what(), why.next());
        });
    if (pods.isEmpty()) {
      return;
    }
    Map<String, Long> spared =
        unready.stream().collect(Collectors.groupingBy(PodEvictions::owner, Collectors.counting()));
    long silent = api.nodes().all().stream().filter(node -> !node.ready().isHealthy()).count();
    List<Workload> left =
        pods.stream()
            .collect(Collectors.groupingBy(PodEvictions::owner, TreeMap::new, Collectors.toList()))
            .entrySet()
            .stream()
            .map(it ->
                new Workload(
                    it.getValue(),
                    Math.max(
                        spared.getOrDefault(it.getKey(), 0L),
                        it.getValue().getFirst().isOfDaemonSet() ? silent : 0)))
            .collect(Collectors.toCollection(ArrayList::new));
    while (!left.isEmpty()) {
      int before = evicted.size() - left.size();
      try {
        Waiting.exactly(Duration.ofSeconds(action.eviction().seconds()), PAUSE, progress)
            .until(
                () -> advance(left).filter(_ -> evicted.size() - left.size() == before),
                Code.DRAIN,
                Next.kubectl("get pods,poddisruptionbudgets -A")
                    .as("a pod that its operator or a drain replaces counts as restarted")
                    .thenApply());
      } catch (StepException e) {
        throw WorkloadGate.explain(e, holds);
      }
    }
  }

  private static String owner(PodInfo pod) {
    return pod.namespace()
        + "/"
        + pod.owner().map(it -> it.kind() + "/" + it.name()).orElse(pod.name());
  }

  /// One that a budget holds keeps no other waiting. Of a namespace one goes at a time: there,
  /// workloads may be each other's replicas, as Rook's OSDs are.
  private Optional<String> advance(List<Workload> left) {
    holds.clear();
    List<String> missing = new ArrayList<>();
    Set<String> busy =
        left.stream()
            .filter(it -> it.busy)
            .map(it -> it.any.namespace())
            .collect(Collectors.toCollection(HashSet::new));
    for (Workload workload : List.copyOf(left)) {
      String namespace = workload.any.namespace();
      if (workload.busy || (busy.size() < AT_ONCE && !busy.contains(namespace))) {
        busy.remove(namespace);
        workload.advance().ifPresentOrElse(missing::add, () -> left.remove(workload));
        if (workload.busy) {
          busy.add(namespace);
        }
      }
    }
    return missing.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", missing));
  }

  private final class Workload {
    private final Deque<PodInfo> waiting;
    private final List<PodInfo> going = new ArrayList<>();
    private final PodInfo any;
    private final int atOnce;

    /// So many of its pods were not ready before.
    private final long spared;

    private boolean busy;

    Workload(List<PodInfo> pods, long spared) {
      this.waiting = new ArrayDeque<>(pods);
      this.any = pods.getFirst();
      this.atOnce = any.isOfDaemonSet() ? Math.max(1, pods.size() / 10) : 1;
      this.spared = spared;
    }

    /// @return what it waits for; empty when it is done
    Optional<String> advance() {
      if (!going.isEmpty()) {
        // One more look after the last is gone: by then its controller has counted.
        going.removeIf(api.pods()::isGone);
        return Optional.of("a pod of " + any.workload() + " has not terminated");
      }
      if ((any.isReplica() || any.isOfDaemonSet())
          && !gate.terms().accepted().contains(any.workload())) {
        Workloads.Replicas now = api.workloads().of(any.namespace(), any.owner().orElseThrow());
        if (now.ready() < now.wanted() - spared) {
          return Optional.of(
              "%s: %d of %d pods are ready".formatted(any.workload(), now.ready(), now.wanted()));
        }
      }
      busy = false;
      if (waiting.isEmpty()) {
        return Optional.empty();
      }
      while (!waiting.isEmpty() && going.size() < atOnce) {
        PodInfo pod = waiting.getFirst();
        Optional<WorkloadGate.Hold> refused =
            api.pods().isGone(pod) ? Optional.empty() : gate.evict(pod);
        if (refused.isPresent()) {
          holds.add(refused.get());
          return Optional.of(pod.fullName() + " is not evicted: " + refused.get().why());
        }
        busy = true;
        going.add(waiting.removeFirst());
        evicted.add(pod);
      }
      return Optional.of("a pod of " + any.workload() + " has not terminated");
    }
  }

  /// Waiting was looking.
  @Override
  public void verify(Progress progress) {}

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
