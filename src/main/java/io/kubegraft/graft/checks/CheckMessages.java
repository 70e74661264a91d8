package io.kubegraft.graft.checks;

import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.cluster.checks.HostChange;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.Many;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// What the cluster checks tell the operator.
final class CheckMessages {
  private static final int SHOWN = 5;

  private CheckMessages() {}

  /// @param lead the first words, which say where the run stands
  /// @param suspects the changes that can explain the regressions, the most recent last
  static StepException regression(
      String lead, List<HostChange> suspects, List<CheckResult> regressions) {
    StringBuilder what = new StringBuilder(lead);
    if (!suspects.isEmpty()) {
      HostChange last = suspects.getLast();
      what.append(" after the change on %s (%s)".formatted(last.host(), last.what()));
      List<String> others =
          suspects.stream()
              .map(HostChange::host)
              .filter(host -> !host.equals(last.host()))
              .distinct()
              .toList();
      if (!others.isEmpty()) {
        what.append(", or those on ").append(Many.names(others));
      }
    }
    what.append(":\n  ").append(list(regressions, "\n  "));
    return new StepException(Code.REGRESSION, what.toString(), advice(regressions.getFirst()));
  }

  private static Next advice(CheckResult result) {
    Check check = result.check();
    Next next =
        Next.kubectl(inspection(check))
            .then(Next.apply().as("when the cause is fixed, or the change is rolled back"));
    if (check.kind() == Check.Kind.WORKLOAD && !check.target().isEmpty()) {
      return next.then(
          Next.applyWith("--accept-downtime " + Shell.word(check.target()))
              .as("continues without that workload"));
    }
    return next.then(BaselineStore.discard());
  }

  private static String inspection(Check check) {
    String[] name = check.target().split("/", 2);
    if (name.length == 2) {
      return "-n " + Shell.word(name[0]) + " get pods -o wide";
    }
    return switch (check.kind()) {
      case AGGREGATED_API -> "get apiservices";
      case WRITE -> "get validatingwebhookconfigurations,mutatingwebhookconfigurations";
      case NODE_LEASE, KUBELET_LOGS -> "get nodes";
      case WORKLOAD, EVICTION -> "get pods -A -o wide";
      case TOKEN, ENDPOINT, SCHEDULER, CONTROLLER_MANAGER, API_SERVICE, CLUSTER_DNS, OUTSIDE_DNS ->
          "-n kube-system get pods -o wide";
    };
  }

  /// A note for the summary; empty without results.
  static Optional<String> note(String lead, Collection<CheckResult> results) {
    return results.isEmpty()
        ? Optional.empty()
        : Optional.of(lead + ": " + list(List.copyOf(results), "; "));
  }

  private static String list(List<CheckResult> results, String separator) {
    String shown =
        results.stream()
            .limit(SHOWN)
            .map(CheckResult::inWords)
            .collect(Collectors.joining(separator));
    return results.size() > SHOWN
        ? shown + separator + "and " + (results.size() - SHOWN) + " more"
        : shown;
  }
}
