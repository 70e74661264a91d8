package io.kubegraft.graft.trial;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.graft.trial.Probes.Party;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.trial.Verdict;
import io.kubegraft.plan.trial.Verdict.Finding;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The trial that a node must pass before it takes workloads.
@FunctionalInterface
public interface TrialGate {
  TrialGate SKIPPED = (_, _) -> "; no smoke test (--skip-smoke-test)";

  /// How long the other nodes may take to learn of a node: BGP sessions, kube-proxy's rules.
  Duration PATIENCE = Duration.ofSeconds(60);

  /// @param stays what becomes of the node if it fails, such as `keeps its taint`
  /// @return what the trial has shown, as the end of a sentence
  /// @throws StepException if the node is at fault
  String pass(String stays, Progress progress);

  static TrialGate of(Probes probes, Fleet fleet, Party node, NodeTrial trial) {
    return trial.wanted()
        ? of(
            probes,
            node,
            trial.sibling().map(it -> Party.of(it.nodeName(), fleet.host(it.host()))),
            PATIENCE)
        : SKIPPED;
  }

  static TrialGate of(Probes probes, Party node, Optional<Party> sibling, Duration patience) {
    Next orSkip =
        Next.apply().then(Next.applyWith("--skip-smoke-test").as("continues without a smoke test"));
    return (stays, progress) -> {
      Verdict verdict;
      try {
        verdict = Trial.of(probes, List.of(node), sibling, patience, progress);
      } catch (StepException e) {
        if (e.code() != Code.TRIAL_REFUSED) {
          throw e;
        }
        throw new StepException(
            e.code(),
            node.name() + " can't be smoke-tested, and " + stays + ": " + e.getMessage(),
            e.next().then(orSkip),
            e);
      }
      if (!verdict.faults().isEmpty()) {
        throw new StepException(
            Code.TRIAL,
            node.name()
                + " failed its smoke test, and "
                + stays
                + lines(verdict.faults(), "\n- ")
                + lines(verdict.notes(), "\nNot caused by this node: "),
            Verdict.next(verdict.faults()).then(orSkip));
      }
      return passed(verdict, sibling.isPresent());
    };
  }

  private static String passed(Verdict verdict, boolean compared) {
    if (verdict.notes().isEmpty()) {
      return "; smoke test passed" + (compared ? "" : " (there is no other node to reach)");
    }
    return "; smoke test finished."
        + Step.NOTE
        + (compared ? "not caused by this node" : "there is no other node to compare with")
        + lines(verdict.notes(), " - ");
  }

  private static String lines(List<Finding> findings, String lead) {
    return findings.stream().map(it -> lead + it.inWords()).collect(Collectors.joining());
  }
}
