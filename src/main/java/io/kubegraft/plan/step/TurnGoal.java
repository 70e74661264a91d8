package io.kubegraft.plan.step;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.Optional;
import java.util.stream.Stream;

/// Why a node is cordoned. It is stored in the label {@link TurnAction#LABEL}, so another command
/// can name the one that finishes the turn.
public sealed interface TurnGoal {
  /// @param version such as `v1.36.3`
  record Upgrade(String version) implements TurnGoal {}

  record Reboot() implements TurnGoal {}

  record Reconfiguration() implements TurnGoal {}

  /// The goal of a node's unfinished turn.
  static Optional<TurnGoal> of(Node node) {
    return Optional.ofNullable(node.labels().get(TurnAction.LABEL))
        .map(label ->
            Stream.<TurnGoal>of(new Reboot(), new Reconfiguration())
                .filter(goal -> goal.label().equals(label))
                .findFirst()
                .orElse(new Upgrade(label)));
  }

  default String label() {
    return switch (this) {
      case Upgrade(String version) -> version;
      case Reboot() -> "reboot";
      case Reconfiguration() -> "reconfigure";
    };
  }

  /// The command that finishes such a turn.
  default Next command() {
    return Next.kubegraft(
        this instanceof Upgrade(String version) ? "upgrade --to " + Shell.word(version) : label());
  }

  default Optional<String> targetVersion() {
    return this instanceof Upgrade(String version) ? Optional.of(version) : Optional.empty();
  }
}
