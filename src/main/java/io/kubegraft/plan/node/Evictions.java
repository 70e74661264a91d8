package io.kubegraft.plan.node;

import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which pods leave a node that is drained, and which of them may not without being asked for: the
/// rules of `kubectl drain`. Asked for the plan, and again right before the first pod goes.
public final class Evictions {
  /// The taint of a node that is cordoned.
  private static final String CORDONED = "node.kubernetes.io/unschedulable";

  private Evictions() {}

  /// Pods that must go. Those of DaemonSets and static pods belong to the node and end with it.
  public static List<PodInfo> leaving(Collection<PodInfo> onNode) {
    return onNode.stream().filter(pod -> !pod.mirror() && !pod.isOfDaemonSet()).toList();
  }

  /// Whether the next pod of its controller may come to a node that is cordoned, as those of some
  /// pod networks' operators do. `kubectl drain` lets them: they end with the node.
  public static boolean comesBack(PodInfo pod) {
    return pod.owner().isPresent()
        && (pod.tolerates().contains("*") || pod.tolerates().contains(CORDONED));
  }

  /// Why pods may not go.
  ///
  /// @param option by which the operator lets them
  public record Objection(String why, String option) {
    public String inWords() {
      return why + " (" + option + ")";
    }
  }

  /// Empty if all may go.
  public static List<Objection> objections(Collection<PodInfo> onNode, Eviction eviction) {
    List<PodInfo> running = leaving(onNode).stream().filter(pod -> !pod.ended()).toList();
    String unmanaged = names(running.stream().filter(pod -> pod.owner().isEmpty()));
    String scratch = names(running.stream().filter(pod -> !pod.scratch().isEmpty()));
    List<Objection> objections = new ArrayList<>();
    if (!eviction.unmanaged() && !unmanaged.isEmpty()) {
      objections.add(
          new Objection("no controller would recreate these pods: " + unmanaged, "--force"));
    }
    if (!eviction.scratch() && !scratch.isEmpty()) {
      objections.add(
          new Objection(
              "the data in emptyDir volumes of these pods would be deleted: " + scratch,
              "--delete-emptydir-data"));
    }
    return objections;
  }

  /// A host whose pods may not go, with the options that let them.
  public static Optional<LeftOut> heldBack(
      String host, Collection<PodInfo> onNode, Eviction eviction) {
    List<Objection> objections = objections(onNode, eviction);
    return objections.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new LeftOut(
                host,
                Code.DRAIN,
                objections.stream().map(Objection::inWords).collect(Collectors.joining("\n")),
                Next.applyWith(
                        objections.stream().map(Objection::option).collect(Collectors.joining(" ")))
                    .as("if that is what you want")));
  }

  private static String names(Stream<PodInfo> pods) {
    return pods.map(PodInfo::fullName).sorted().collect(Collectors.joining(", "));
  }
}
