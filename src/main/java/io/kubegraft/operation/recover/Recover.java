package io.kubegraft.operation.recover;

import io.kubegraft.diagram.Diagram;
import io.kubegraft.graft.RecoveryWorkFactory;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.PlanDifference;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.run.Event;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.Consoles;
import io.kubegraft.session.CurrentUser;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.Forecasts;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.OutputFormat;
import io.kubegraft.session.RecordedRun;
import io.kubegraft.session.RefusedException;
import io.kubegraft.session.Session;
import io.kubegraft.session.Stops;
import io.kubegraft.view.cluster.Proof;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.io.Console;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A cluster that has lost its quorum for good goes on with what is left. It differs from a {@link
/// Change} in all that needs a live cluster: it locks by a file until there is an API, looks at the
/// hosts once more in the place of the cluster, and has no clients to watch.
public final class Recover {
  private final Inventory inventory;
  private final HostLogins ssh;
  private final OutputFormat output;
  private final Operator operator;

  /// Who goes on by `apply`, once the cluster works
  private final Operator afterwards;

  public Recover(Inventory inventory, HostLogins ssh, OutputFormat output, Operator operator) {
    this.inventory = inventory;
    this.ssh = ssh;
    this.output = output;
    this.operator = operator.changingBy("recover");
    this.afterwards = operator;
  }

  /// Shows what is left, and the plan.
  public Plan plan() {
    try (LostCluster cluster = LostCluster.of(inventory, ssh)) {
      LostCluster.Judged judged = cluster.look();
      show(judged, true);
      return judged.plan();
    }
  }

  /// @param confirmed the host on which etcd will live; if empty, the operator is asked for it
  /// @return the exit code
  public int carryOut(Optional<String> confirmed) {
    // Nobody shall confirm a plan that can't be carried out for want of a place to keep it in.
    Path root = RunFolder.root(System.getenv());
    RunFolder.tryOut(root);
    try (LostCluster cluster = LostCluster.of(inventory, ssh)) {
      LostCluster.Judged judged = cluster.look();
      show(judged, false);
      if (!judged.plan().refusals().isEmpty()) {
        return ExitCode.REFUSED;
      }
      confirm(judged.recovery().home().orElseThrow(), confirmed);
      return run(cluster, judged, root);
    }
  }

  private void show(LostCluster.Judged judged, boolean planOnly) {
    if (output.format() == Views.Format.JSON) {
      if (planOnly || !judged.plan().refusals().isEmpty()) {
        output.print(_ -> PlanJson.render(judged.plan(), operator, Optional.empty()));
      }
      return;
    }
    System.out.println("What is left of the cluster:");
    judged.recovery().found().forEach(line -> System.out.println("  " + line));
    System.out.println();
    output.print(_ ->
        PlanText.render(
            judged.plan(),
            Views.look(Terminal.Stream.OUT, System.getenv(), operator),
            Optional.empty()));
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
    if (output.format() == Views.Format.JSON || console.isEmpty()) {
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

  private int run(LostCluster cluster, LostCluster.Judged confirmed, Path root) {
    String who = CurrentUser.userAtMachine() + ", process " + ProcessHandle.current().pid();
    try (RecoveryLock _ = lock(root, who);
        RecordedRun run = new RecordedRun(root, output, operator)) {
      Plan plan = asItIsNow(cluster, confirmed);
      run.begin(
          cluster.spec(),
          plan,
          confirmed.outage().map(outage -> () -> Diagram.of(cluster.spec(), outage)));
      Event.RunResult result;
      Optional<String> lost;
      try (LateLock lock =
          new LateLock(cluster.fleet(), servers(confirmed), who + ", run " + run.id())) {
        result = run.carryOut(plan, Forecasts.past(), means(cluster, lock), Stops.NONE);
        lost = lock.inTheWay();
      }
      boolean done = result.outcome() == Event.Outcome.DONE;
      Proof proof =
          run.proveFromAnOutage(
              () -> Session.open(inventory, ssh),
              result,
              done ? confirmed.recovery().then() : Next.apply());
      return run.end(result, proof, done ? afterwards : operator, () -> lost);
    }
  }

  /// Without a guard: every step looks at its own host right before it changes anything.
  private static RecordedRun.Means means(LostCluster cluster, LateLock lock) {
    return new RecordedRun.Means(
        cluster.fleet(),
        cluster.forks(),
        new RecoveryWorkFactory(cluster.fleet())::workFor,
        new Lanes(() -> Duration.ZERO),
        lock::inTheWay,
        _ -> {},
        Optional.empty());
  }

  private static RecoveryLock lock(Path root, String who) {
    return RecoveryLock.take(root, who)
        .orElseThrow(() ->
            new RefusedException(
                Code.LOCKED,
                "another recovery is active on this machine: "
                    + RecoveryLock.holder(root)
                    + ". Nothing was changed",
                Next.words("wait for it")));
  }

  private static List<String> servers(LostCluster.Judged judged) {
    return judged.survey().read().entrySet().stream()
        .filter(entry -> !entry.getValue().apiServerAsks().isEmpty())
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Time has passed, and somebody may have switched a host on.
  private static Plan asItIsNow(LostCluster cluster, LostCluster.Judged confirmed) {
    Plan now = cluster.look().plan();
    PlanDifference difference = PlanDifference.between(confirmed.plan(), now);
    if (!difference.isNone()) {
      throw new RefusedException(
          Code.PLAN_CHANGED,
          "the hosts have changed since this plan was made:\n  "
              + String.join("\n  ", difference.lines())
              + "\nNothing was changed",
          Next.kubegraft("recover --plan").as("shows the new plan"));
    }
    return now;
  }
}
