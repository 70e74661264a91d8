package io.kubegraft.operation.recover;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.etcd.BackupFit;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.session.Browser;
import io.kubegraft.session.Consoles;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.OfflineRun;
import io.kubegraft.session.RefusedException;
import io.kubegraft.view.run.Views;
import java.io.Console;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A cluster that has lost its quorum for good goes on with what is left, by an {@link OfflineRun}.
///
/// @param key opens the backup
public record Recover(OfflineRun run, Optional<BackupFit> backup, Optional<BackupKey> key) {

  /// Shows what is left, and the plan.
  public Plan plan() {
    try (LostCluster cluster = LostCluster.of(run.inventory(), run.ssh(), backup)) {
      LostCluster.Judged judged = cluster.look();
      show(judged, true);
      return judged.plan();
    }
  }

  /// @param confirmed the host on which etcd will live; if empty, the operator is asked for it
  /// @return the exit code
  public int carryOut(Optional<String> confirmed) {
    OfflineRun.tryOutFolder();
    try (LostCluster cluster = LostCluster.of(run.inventory(), run.ssh(), backup)) {
      LostCluster.Judged judged = cluster.look();
      show(judged, false);
      if (!judged.plan().refusals().isEmpty()) {
        return ExitCode.REFUSED;
      }
      confirm(judged.recovery().home().orElseThrow(), confirmed);
      return recover(cluster, judged);
    }
  }

  private void show(LostCluster.Judged judged, boolean planOnly) {
    if (run.output().format() == Views.Format.JSON) {
      if (planOnly || !judged.plan().refusals().isEmpty()) {
        run.show(judged.plan());
      }
      return;
    }
    System.out.println("What is left of the cluster:");
    judged.recovery().found().forEach(line -> System.out.println("  " + line));
    System.out.println();
    run.show(judged.plan());
  }

  private void confirm(String home, Optional<String> confirmed) {
    if (confirmed.isPresent()) {
      String named = confirmed.get();
      if (!named.equals(home)) {
        throw new RefusedException(
            Code.NOT_CONFIRMED,
            "--confirm names %s, but etcd would live on %s. Nothing was changed"
                .formatted(named, home),
            Next.kubegraft("recover --plan"));
      }
      return;
    }
    Optional<Console> console = Consoles.terminal();
    if (run.output().format() == Views.Format.JSON || console.isEmpty()) {
      throw new RefusedException(
          Code.NOT_CONFIRMED,
          "there is no terminal to ask for confirmation. Nothing was changed",
          Next.kubegraft("recover --confirm " + home)
              .as("if the plan is what you want, and the lost hosts are off for good"));
    }
    String answer =
        Consoles.line(
                console.get(),
                "%nType the name of the host on which etcd will live (" + home + ") to continue: ")
            .orElse("")
            .strip();
    if (!answer.equals(home)) {
      throw new RefusedException(
          Code.NOT_CONFIRMED, "not confirmed; nothing was changed", Next.kubegraft("recover"));
    }
  }

  private int recover(LostCluster cluster, LostCluster.Judged judged) {
    return run.carryOut(
        new OfflineRun.Confirmed(
            cluster.spec(),
            cluster.fleet(),
            judged.plan(),
            () -> cluster.look().plan(),
            servers(judged),
            judged.outage().map(outage -> () -> Diagram.of(cluster.spec(), outage)),
            judged.recovery().then(),
            key),
        Browser.notWanted());
  }

  private static List<String> servers(LostCluster.Judged judged) {
    return judged.survey().read().entrySet().stream()
        .filter(entry -> !entry.getValue().apiServerAsks().isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }
}
