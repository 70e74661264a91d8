package io.kubegraft.graft.node;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.graft.rolling.Replacements;
import io.kubegraft.graft.rolling.WorkloadGate;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.Attachments;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.Pods;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.RemovalAction.Drain;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Evicts a node's pods through the {@link WorkloadGate} and the eviction API, which respects
/// PodDisruptionBudgets, and waits until they are gone and their volumes detached.
///
/// Which pods may go is judged once more, by the plan's own rules, before the first one does. An
/// eviction that is refused, by a budget or for another reason, holds up no other pod and is asked
/// for again at each look; nothing is ever deleted past a budget. In time or not, the node stays
/// cordoned.
///
/// What a controller puts there again although the node is cordoned stays, as with `kubectl drain`;
/// so do the volumes of pods that stay.
public final class DrainNode implements Work {
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final KubeApi api;
  private final WorkloadGate gate;
  private final Pods pods;
  private final Drain action;
  private final Attachments attachments;
  private final boolean leaves;
  private final Next wayBack;

  /// IDs of the pods that were there at the beginning.
  private final Set<String> listed = new HashSet<>();

  /// IDs of pods that the API has let go; they end in their own time.
  private final Set<String> evicted = new HashSet<>();

  /// Why each pod is not evicted yet, by the pod's ID.
  private final Map<String, WorkloadGate.Hold> held = new HashMap<>();

  /// IDs of pods whose eviction got no answer. They are asked for last: they must not keep the
  /// others from being asked for.
  private final Set<String> silent = new HashSet<>();

  /// For a node that leaves: the step also waits for the evicted workloads.
  public DrainNode(KubeApi api, WorkloadGate gate, Drain action) {
    this(
        api,
        gate,
        action,
        true,
        Next.kubectl("uncordon " + action.nodeName()).as("if you want to keep the node after all"));
  }

  /// @param wayBack the last advice of a failure
  DrainNode(KubeApi api, WorkloadGate gate, Drain action, boolean leaves, Next wayBack) {
    this.wayBack = wayBack;
    this.api = api;
    this.gate = gate;
    this.leaves = leaves;
    this.pods = api.pods();
    this.action = action;
    this.attachments = pods.attachments(action.nodeName());
  }

  @Override
  public boolean check() {
    List<PodInfo> all = pods.on(action.nodeName());
    return Evictions.leaving(all).isEmpty() && attachments.left(all).isEmpty();
  }

  private List<PodInfo> mustGo(List<PodInfo> all) {
    return Evictions.leaving(all).stream()
        .filter(pod -> listed.contains(pod.id()) || !Evictions.comesBack(pod))
        .toList();
  }

  @Override
  public String act(Progress progress) {
    List<PodInfo> all = Evictions.leaving(pods.on(action.nodeName()));
    all.forEach(pod -> listed.add(pod.id()));
    List<Evictions.Objection> objections = Evictions.objections(all, action.eviction());
    if (!objections.isEmpty()) {
      throw new StepException(
          Code.DRAIN,
          "nothing was evicted from "
              + action.nodeName()
              + ": since the plan was made, it got pods whose eviction needs an option:\n  "
              + objections.stream()
                  .map(Evictions.Objection::inWords)
                  .collect(Collectors.joining("\n  ")),
          Next.apply());
    }
    Replacements replacements = new Replacements(api, gate.terms(), leaves ? all : List.of());
    try {
      Waiting.exactly(Duration.ofSeconds(action.eviction().seconds()), PAUSE, progress)
          .eager()
          .until(this::missing, Code.DRAIN, next());
    } catch (StepException e) {
      throw StayingPods.explain(
          WorkloadGate.explain(e, held.values()),
          pods,
          action.nodeName(),
          all.stream().map(PodInfo::fullName).collect(Collectors.toSet())::contains);
    }
    replacements.await(wayBack, progress);
    return all.isEmpty()
        ? "volumes detached"
        : all.size() == 1 ? "1 pod evicted" : all.size() + " pods evicted";
  }

  /// Evicts what may go by now, and tells what is still there.
  private Optional<String> missing() {
    List<PodInfo> there = pods.on(action.nodeName());
    List<PodInfo> left = mustGo(there);
    held.keySet().retainAll(left.stream().map(PodInfo::id).toList());
    for (PodInfo pod :
        left.stream()
            .filter(each -> !evicted.contains(each.id()))
            .sorted(Comparator.comparing(each -> silent.contains(each.id())))
            .toList()) {
      if (!evict(pod)) {
        break;
      }
    }
    if (!left.isEmpty()) {
      String names = Many.names(left.stream().map(PodInfo::fullName).sorted().toList());
      return Optional.of(
          (left.size() == 1 ? "1 pod is" : left.size() + " pods are")
              + " not gone yet: "
              + names
              + (held.isEmpty() ? "" : "; not evicted: " + reasons(left)));
    }
    List<String> volumes = attachments.left(there);
    return volumes.isEmpty()
        ? Optional.empty()
        : Optional.of("volumes are still attached: " + Many.names(volumes));
  }

  /// @return whether there was an answer, so that the next one may be asked for
  private boolean evict(PodInfo pod) {
    try {
      Optional<WorkloadGate.Hold> refused = gate.evict(pod);
      refused.ifPresentOrElse(
          why -> held.put(pod.id(), why),
          () -> {
            evicted.add(pod.id());
            held.remove(pod.id());
          });
      return true;
    } catch (KubernetesClientException e) {
      if (e.getCode() > 0) {
        throw e;
      }
      silent.add(pod.id());
      held.put(
          pod.id(),
          WorkloadGate.Hold.of(
              "no response, perhaps from an admission webhook: " + ApiWords.of(e), Next.none()));
      return false;
    }
  }

  /// Each reason once, with the pods that it holds.
  private String reasons(List<PodInfo> left) {
    Map<String, List<String>> pods = new TreeMap<>();
    for (PodInfo pod : left) {
      Optional.ofNullable(held.get(pod.id()))
          .ifPresent(
              why -> pods.computeIfAbsent(why.why(), _ -> new ArrayList<>()).add(pod.fullName()));
    }
    return pods.entrySet().stream()
        .map(each -> Many.names(each.getValue().stream().sorted().toList()) + ": " + each.getKey())
        .sorted()
        .collect(Collectors.joining("; "));
  }

  private Next next() {
    return Next.kubectl("get pods -A -o wide --field-selector spec.nodeName=" + action.nodeName())
        .thenApply()
        .then(wayBack);
  }

  @Override
  public void verify(Progress progress) {
    List<PodInfo> left = mustGo(pods.on(action.nodeName()));
    if (!left.isEmpty()) {
      throw new StepException(
          Code.DRAIN,
          "new pods were scheduled on %s while it was drained: %s"
              .formatted(
                  action.nodeName(),
                  Many.names(left.stream().map(PodInfo::fullName).sorted().toList())),
          next());
    }
  }

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
