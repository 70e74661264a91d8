package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.plan.step.CaReaders;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.plan.step.TrustAction.Pair;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Optional;

/// What {@link Rounds} must know of the thing that is rotated.
interface Rotating {

  /// What one host does in a stage.
  ///
  /// @param undone whether the host shows that it is not there, whatever its marks say
  record Task(
      String headline,
      List<String> files,
      List<CertificateAction.Item> items,
      CaReaders readers,
      boolean undone) {}

  /// Why it can't be rotated, a line for each reason.
  List<String> obstacles();

  /// Shows more of those.
  Next look();

  /// Why round 3 must not begin, although all hosts are ready for it.
  default Optional<Refusal> holdsTheEnd() {
    return Optional.empty();
  }

  /// From `TRUST` to the last one in which hosts change.
  List<Stage> stages();

  /// The hosts that have its key, by name.
  List<Pair> holders();

  /// Whether any of them has the old one and the new one beside it.
  boolean hasCopies();

  /// Empty for a host that has no part in that stage.
  Optional<Task> task(String host, Stage stage);

  /// What the coordinator does right before a stage begins.
  List<TrustAction> before(Stage stage, Pair source);

  /// The stage after which pods restart, if they do.
  Optional<Stage> podsAfter();

  /// What the operator must see to before the last round.
  List<Note> beforeTheEnd();
}
