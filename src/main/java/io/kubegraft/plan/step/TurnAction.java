package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS_WITH_PATIENCE;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.List;

/// The steps around a node's turn in an upgrade or a reboot: it is emptied before, and proven
/// afterwards.
public sealed interface TurnAction extends Action {
  /// Label of a node that a run has cordoned, and will uncordon. Its value is the {@link #version}.
  String LABEL = "kubegraft.io/upgrading";

  /// Label of a node whose turn is over, while the workloads that it had are waited for.
  String DRAINED = "kubegraft.io/drained";

  /// The version in the steps of a node that is only rebooted.
  String REBOOT = "reboot";

  /// The same for a node that is only reconfigured.
  String RECONFIGURE = "reconfigure";

  /// The command that finishes the turn of a node whose label has this value.
  static Next finishing(String version) {
    return Next.kubegraft(
        version.equals(REBOOT) || version.equals(RECONFIGURE)
            ? version
            : "upgrade --to " + Shell.word(version));
  }

  /// To which the node goes, such as `v1.36.3`.
  String version();

  /// No new pod comes to a node until it is done.
  record Cordon(String nodeName, String version) implements TurnAction {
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
              CHANGES_HOST)
          .usually(1);
    }

    @Override
    public String inWords() {
      return "cordon the node until it is "
          + switch (version) {
            case REBOOT -> "back";
            case RECONFIGURE -> "reconfigured";
            default -> "upgraded";
          };
    }
  }

  /// Its pods are evicted. The plan says which nodes are away together, so its lane is open.
  record Drain(String nodeName, String version, Eviction eviction) implements TurnAction {
    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    @Override
    public Handling handling() {
      return new Handling("drain", OPEN, IF_IT_DISRUPTS_WITH_PATIENCE, WITH_WATCH, CHANGES_HOST)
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
      String nodeName, String version, List<String> broken, List<String> accepted, NodeTrial trial)
      implements TurnAction {
    public Uncordon {
      broken = List.copyOf(broken);
      accepted = List.copyOf(accepted);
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
              CHANGES_HOST)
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

    /// One of the nodes may have been set aside.
    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return true;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "check", ALONE_IF_IT_DISRUPTS, IF_IT_DISRUPTS_WITH_PATIENCE, WITH_WATCH, CHANGES_HOST)
          .usually(0);
    }

    @Override
    public String inWords() {
      return String.join(" ", "run locally: " + command, version, String.join(" ", nodes)).strip();
    }
  }
}
