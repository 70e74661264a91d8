package io.kubegraft.plan.remove;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.settings.LabelChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The pods that require the labels that a [Demotion] removes.
///
/// @param accepted whether `--accept-references` is given
record ControlPlanePods(BeforeAndAfter change, Occupancy occupancy, boolean accepted) {
  private static final List<String> LABELS =
      Stream.concat(Node.CONTROL_PLANE_LABELS.stream(), Stream.of(RoleChange.NO_LOAD_BALANCERS))
          .toList();

  /// An interrupted demotion always resumes: its control plane may be stopped already.
  List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    for (Node node : nodes()) {
      Optional<String> harm = harm(node);
      if (harm.isPresent() && !accepted && !RoleChange.isUnfinished(node)) {
        refusals.add(
            new Refusal(
                Code.HOST_ROLE_CHANGE,
                harm.get(),
                Next.kubectl("drain " + node.name() + " --ignore-daemonsets")
                    .as("moves them to another control plane; uncordon the node after the demotion")
                    .thenApply()
                    .then(
                        Next.applyWith("--accept-references").as("or this, to leave them there"))));
      }
    }
    return refusals;
  }

  List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    for (Node node : nodes()) {
      harm(node).map(Note::new).ifPresent(notes::add);
      for (String daemonSet :
          LabelChange.removing(node, LABELS).leavingDaemonSets(change.before().daemonSets())) {
        notes.add(
            new Note(
                "DaemonSet %s requires a control plane, and loses its pod on %s"
                    .formatted(daemonSet, node.name())));
      }
    }
    return notes;
  }

  private List<Node> nodes() {
    return change.going().stream().flatMap(it -> it.node().stream()).toList();
  }

  private Optional<String> harm(Node node) {
    List<PodInfo> pods = LabelChange.removing(node, LABELS).rejectedPods(occupancy.on(node.name()));
    if (pods.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "at its next restart, the kubelet of %s would kill the pods that require a control plane: %s"
            .formatted(node.name(), Many.names(pods.stream().map(PodInfo::fullName).toList())));
  }
}
