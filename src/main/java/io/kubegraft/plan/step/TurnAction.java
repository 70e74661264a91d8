package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS_WITH_PATIENCE;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.plan.step.Effect.BeginsTurn;
import io.kubegraft.plan.step.Effect.ChangesNothing;
import io.kubegraft.plan.step.Effect.Drains;
import io.kubegraft.plan.step.Effect.EndsTurn;
import io.kubegraft.plan.step.Effect.RunsSmokeTest;
import io.kubegraft.plan.step.Effect.Verifies;
import io.kubegraft.problem.Code;
import java.util.List;
import java.util.Optional;

/// The steps around a node's turn in an upgrade or a reboot: it is emptied before, and proven
/// afterwards.
public sealed interface TurnAction extends Action {
  /// Label of a node that a run has cordoned, and will uncordon. Its value is the {@link TurnGoal}.
  String LABEL = "kubegraft.io/upgrading";

  /// Label of a node whose turn is over, while the workloads that it had are waited for.
  String DRAINED = "kubegraft.io/drained";

  /// No new pod comes to a node until it is done.
  record Cordon(String nodeName, TurnGoal goal) implements TurnAction {
    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "cordon",
              ALONE_IF_IT_DISRUPTS,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of(new BeginsTurn()))
          .usually(1);
    }

    @Override
    public String inWords() {
      return "cordon the node until it is "
          + switch (goal) {
            case TurnGoal.Reboot _ -> "back";
            case TurnGoal.Reconfiguration _ -> "reconfigured";
            case TurnGoal.Upgrade _ -> "upgraded";
          };
    }
  }

  /// Its pods are evicted. The plan says which nodes are away together, so its lane is open.
  record Drain(String nodeName, TurnGoal goal, Eviction eviction) implements TurnAction {
    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "drain",
              OPEN,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of(new Drains(nodeName, true)))
          .usually(7);
    }

    /// A budget or a pod that never ends is its own node's matter.
    @Override
    public boolean setsAside(Code failure) {
      return failure == Code.DRAIN;
    }

    @Override
    public String inWords() {
      return "drain the node (up to " + eviction.seconds() + " s)";
    }
  }

  /// The node is proven, and takes pods again.
  ///
  /// @param broken DaemonSets whose pod is ready on no node
  /// @param accepted those that the operator does not wait for
  record Uncordon(
      String nodeName, TurnGoal goal, List<String> broken, List<String> accepted, NodeTrial trial)
      implements TurnAction {
    public Uncordon {
      broken = List.copyOf(broken);
      accepted = List.copyOf(accepted);
    }

    @Override
    public Optional<String> targetVersion() {
      return goal.targetVersion();
    }

    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "uncordon",
              ALONE_IF_IT_DISRUPTS,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              trial.wanted()
                  ? List.of(new EndsTurn(accepted), new Verifies(), new RunsSmokeTest(nodeName))
                  : List.of(new EndsTurn(accepted), new Verifies()))
          .usually(2);
    }

    @Override
    public String inWords() {
      return "wait until the node and its DaemonSets' pods are Ready"
          + trial.inWords()
          + "; uncordon it; wait until the evicted workloads are as ready as before";
    }
  }

  /// The operator's own check, run where kubegraft runs.
  ///
  /// @param version that the API servers run by then
  /// @param nodes whose turn is just over
  record Check(String version, List<String> nodes, String command) implements TurnAction {
    public Check {
      nodes = List.copyOf(nodes);
    }

    @Override
    public Optional<String> targetVersion() {
      return Optional.of(version);
    }

    /// One of the nodes may have been set aside.
    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return true;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "check",
              ALONE_IF_IT_DISRUPTS,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of(new Verifies(), new ChangesNothing()))
          .usually(0);
    }

    @Override
    public String inWords() {
      return String.join(" ", "run locally: " + command, version, String.join(" ", nodes)).strip();
    }
  }
}
