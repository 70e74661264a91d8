package io.kubegraft.plan.upgrade;

import io.kubegraft.plan.step.Part;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.release.Version;
import java.util.List;

/// The steps at which the operator can stop an upgrade: `--check` and `--pause`. Each method gets
/// the steps that its own waits for, and returns those that the next ones must wait for.
record Checkpoints(StepList steps, UpgradeRequest wanted) {
  /// Also what failed at the end of the last run must be well before anything else is touched.
  ///
  /// @param running on the oldest API server
  List<Step> first(Version running, String host, List<Step> before) {
    return check(new Part(Phase.CHECK, ""), running, host, List.of(), before);
  }

  /// It is shown in the part of what it checks.
  ///
  /// @param nodes whose kubelets these steps have upgraded
  List<Step> after(Version version, String host, List<String> nodes, List<Step> done) {
    return check(done.getLast().part(), version, host, nodes, done);
  }

  private List<Step> check(
      Part part, Version version, String host, List<String> nodes, List<Step> before) {
    return wanted
        .check()
        .map(command ->
            List.of(
                steps
                    .in(part.phase(), part.version())
                    .add(
                        host,
                        new TurnAction.Check(version.toString(), nodes, command),
                        "requested with --health-check",
                        before)))
        .orElse(before);
  }

  List<Step> pause(Version next, String host, List<Step> before) {
    return wanted.pause()
        ? List.of(
            steps
                .in(Phase.PAUSE, next.toString())
                .add(
                    host,
                    new UpgradeAction.Pause(next.toString()),
                    "requested with --pause",
                    before))
        : before;
  }
}
