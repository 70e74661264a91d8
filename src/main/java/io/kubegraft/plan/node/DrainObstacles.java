package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.upgrade.ApiUse;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What keeps evicted pods from starting elsewhere while nodes take their turns.
///
/// @param drained names of the nodes that are emptied
public record DrainObstacles(
    ClusterState state, List<ApiUse.Webhook> webhooks, Set<String> drained) {
  /// @param waves nodes that are empty at the same time
  /// @param returning nodes that an interrupted run has left cordoned: their turn is the first
  public static Optional<Refusal> room(
      ClusterState state, Occupancy occupancy, List<List<HostSpec>> waves, Set<String> returning) {

    List<Set<String>> nodes =
        waves.stream()
            .map(wave -> wave.stream().map(HostSpec::nodeName).collect(Collectors.toSet()))
            .toList();
    List<List<PodInfo>> pods =
        Capacity.withoutEach(occupancy, state, nodes, node -> returning.contains(node.name()));
    Map<String, List<PodInfo>> without = new TreeMap<>();
    for (int i = 0; i < nodes.size(); i++) {
      if (!pods.get(i).isEmpty()) {
        without.put(Many.names(nodes.get(i).stream().sorted().toList()), pods.get(i));
      }
    }
    return without.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.NO_ROOM,
                without.entrySet().stream()
                    .limit(Many.ALL_UP_TO)
                    .map(each ->
                        "while %s is drained, the other nodes have no capacity for %s"
                            .formatted(
                                each.getKey(), Many.names(PodInfo.workloads(each.getValue()))))
                    .collect(Collectors.joining("\n")),
                Next.words("add a node first, or drain fewer at a time")
                    .then(
                        Next.applyWith("--accept-pending")
                            .as("if these pods may stay Pending in the meantime"))));
  }

  public List<Refusal> deadWebhooks(Code code) {
    return webhooks.stream()
        .filter(hook -> hook.judgesItself() && isSilentInADrain(hook))
        .map(hook ->
            new Refusal(
                code,
                inWords(hook) + ". It would block its own next pod, too",
                Next.words("give it ready pods on two nodes")
                    .then(uncordons())
                    .then(
                        Next.kubectl("edit " + Shell.word(hook.configuration()))
                            .as("or set failurePolicy: Ignore"))
                    .thenApply()))
        .toList();
  }

  private Next uncordons() {
    return Next.all(
        state.nodes().stream()
            .filter(node -> node.unschedulable() && node.labels().containsKey(TurnAction.LABEL))
            .map(node ->
                Next.kubectl("uncordon " + node.name()).as("the last run left it cordoned")));
  }

  private boolean isSilentInADrain(ApiUse.Webhook hook) {
    return !drained.isEmpty() && hook.nodes().size() < 2 && drained.containsAll(hook.nodes());
  }

  private static String inWords(ApiUse.Webhook hook) {
    return "%s would block pods during a drain: its Service %s has %s"
        .formatted(
            hook.configuration(),
            hook.service(),
            hook.nodes().isEmpty()
                ? "no ready pod"
                : "ready pods only on " + Many.names(hook.nodes()));
  }

  /// What may be in the way, and only the operator can tell.
  public List<Note> notes() {
    return webhooks.stream()
        .filter(this::isSilentInADrain)
        .map(hook -> new Note(inWords(hook) + ". Its selectors determine which pods"))
        .toList();
  }
}
