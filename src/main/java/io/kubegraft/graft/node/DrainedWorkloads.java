package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.graft.rolling.WorkloadGate;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.Workloads;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The workloads that had pods on a node, and how many of their pods were ready before its drain.
/// The next node is drained when they have as many again.
///
/// The Node object keeps the numbers, so a run that continues waits for the same.
///
/// @param accepted workloads that are not waited for
record DrainedWorkloads(KubeApi api, String node, Set<String> accepted, Duration limit) {
  static final String ANNOTATION = "kubegraft.io/ready-before";

  /// Kubernetes gives a Deployment as long before it calls its rollout stuck.
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Pattern ENTRY =
      Pattern.compile("([a-z0-9-]+)/(\\w+)/([a-z0-9.-]+)=(\\d{1,9})");

  DrainedWorkloads(KubeApi api, WorkloadGate gate, String node) {
    this(api, node, gate.terms().accepted(), LIMIT);
  }

  /// What was written before a drain that was cut off stays.
  void remember() {
    Map<String, Integer> ready = new TreeMap<>();
    for (PodInfo pod : api.pods().on(node)) {
      if (pod.isReplica()) {
        PodInfo.Owner owner = pod.owner().orElseThrow();
        ready.computeIfAbsent(
            String.join("/", pod.namespace(), owner.kind(), owner.name()),
            _ -> api.workloads().of(pod.namespace(), owner).ready());
      }
    }
    api.nodes()
        .annotateIfMissing(
            node,
            ANNOTATION,
            ready.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining(" ")));
  }

  boolean areAwaited() {
    return api.nodes().annotation(node, ANNOTATION).isPresent();
  }

  /// Until each has as many ready pods as before, or as are wanted by now.
  private void await(Work.Progress progress) {
    boolean waited =
        new Waiting(limit, PAUSE, progress)
            .eager()
            .until(
                this::missing,
                Code.UPGRADE_WORKLOADS,
                Next.kubectl("get pods -A -o wide")
                    .as("shows which are not ready")
                    .then(
                        Next.kubectl("annotate node " + node + " " + ANNOTATION + "-")
                            .as("if the run should not wait for them"))
                    .thenApply());
    if (waited) {
      WorkloadGate.awaitPropagation();
    }
    api.nodes().unannotate(node, ANNOTATION);
    api.nodes().unlabel(node, TurnAction.DRAINED);
  }

  private Optional<String> missing() {
    Matcher entry = ENTRY.matcher(api.nodes().annotation(node, ANNOTATION).orElse(""));
    while (entry.find()) {
      int before = Integer.parseInt(entry.group(4));
      PodInfo.Owner owner = new PodInfo.Owner(entry.group(2), entry.group(3));
      Workloads.Replicas now = api.workloads().of(entry.group(1), owner);
      if (!accepted.contains(entry.group(1) + "/" + owner.workload())
          && now.ready() < Math.min(before, now.wanted())) {
        return Optional.of(
            "%s %s/%s: %d ready, %d before %s was drained"
                .formatted(
                    entry.group(2), entry.group(1), entry.group(3), now.ready(), before, node));
      }
    }
    return Optional.empty();
  }

  /// Before another node is drained, whoever has drained those before it.
  void awaitAll(Work.Progress progress) {
    for (Node drained : api.nodes().with(TurnAction.DRAINED)) {
      new DrainedWorkloads(api, drained.name(), accepted, limit).await(progress);
    }
  }

  boolean isCordonedByUs() {
    return api.nodes()
        .named(node)
        .filter(it -> it.labels().containsKey(TurnAction.LABEL))
        .isPresent();
  }

  /// The node takes pods again, if we have cordoned it. Some pods can run on one node only, so of
  /// nodes that are away together the last one waits for the workloads of all.
  void endTurn(Work.Progress progress) {
    uncordon();
    if (api.nodes().with(TurnAction.LABEL).isEmpty()) {
      awaitAll(progress);
    }
  }

  /// The same without waiting: the next turn of any node does that.
  void uncordon() {
    api.nodes().label(node, Map.of(TurnAction.DRAINED, ""));
    if (isCordonedByUs()) {
      api.pods().uncordon(node);
      api.nodes().unlabel(node, TurnAction.LABEL);
    }
  }
}
