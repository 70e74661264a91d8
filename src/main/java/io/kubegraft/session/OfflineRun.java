package io.kubegraft.session;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.graft.OfflineWorkFactory;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.PlanDifference;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.remote.Fleet;
import io.kubegraft.run.Event;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.RunFolder;
import io.kubegraft.view.cluster.Proof;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import io.kubegraft.web.Routes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A run that begins while there may be no API. It differs from a {@link Change} in all that needs
/// one: it locks by a file until there is an API, looks at the hosts once more in the place of the
/// cluster, and has no clients to watch.
///
/// @param operator with the command that goes on with this run
/// @param afterwards who goes on by `apply`, once the cluster works
public record OfflineRun(
    Inventory inventory,
    HostLogins ssh,
    OutputFormat output,
    Operator operator,
    Operator afterwards) {

  /// What the operator has agreed to.
  ///
  /// @param again looks at the hosts afresh, and plans
  /// @param servers hosts on which an API server may come up
  /// @param before draws the cluster as it is, if that can be done
  /// @param then what is next when all is done
  /// @param key of the backups that its steps read or write
  public record Confirmed(
      ClusterSpec spec,
      Fleet fleet,
      Plan plan,
      Supplier<Plan> again,
      List<String> servers,
      Optional<Supplier<Diagram>> before,
      Next then,
      Optional<BackupKey> key) {}

  /// Nobody shall confirm a plan that can't be carried out for want of a place to keep it in.
  public static void tryOutFolder() {
    RunFolder.tryOut(RunFolder.root(System.getenv()));
  }

  /// @param browser closed before the run's folder: so it shows the run's end, too
  /// @return the exit code
  public int carryOut(Confirmed confirmed, Browser browser) {
    Path root = RunFolder.root(System.getenv());
    String who = CurrentUser.userAtMachine() + ", process " + ProcessHandle.current().pid();
    try (RecoveryLock _ = lock(root, who);
        RecordedRun run = new RecordedRun(root, output, operator);
        browser) {
      Plan plan = asItIsNow(confirmed);
      run.begin(confirmed.spec(), plan, confirmed.before());
      browser.show(Routes.of(run.id()), output.people());
      Event.RunResult result;
      Optional<String> lost;
      try (LateLock lock =
          new LateLock(confirmed.fleet(), confirmed.servers(), who + ", run " + run.id())) {
        result = run.carryOut(plan, Forecasts.past(), means(confirmed, lock), Stops.NONE);
        lost = lock.lost();
      }
      // After the end of a restore the same command would begin anew; nodes have their own advice.
      List<Step> ends =
          plan.steps().stream().filter(step -> step.action() instanceof BackupAction.End).toList();
      boolean done =
          result.outcome() == Event.Outcome.DONE
              || (!ends.isEmpty() && ends.stream().allMatch(run::did));
      Proof proof =
          run.proveFromAnOutage(
              () -> Session.open(inventory, ssh), result, done ? confirmed.then() : Next.apply());
      return run.end(result, proof, done ? afterwards : operator, () -> lost);
    }
  }

  /// Without a guard: every step looks at its own host right before it changes anything.
  private RecordedRun.Means means(Confirmed confirmed, LateLock lock) {
    Fleet fleet = confirmed.fleet();
    return new RecordedRun.Means(
        fleet,
        ssh.forks(),
        new OfflineWorkFactory(fleet, confirmed.key())::workFor,
        new Lanes(() -> Duration.ZERO),
        lock::lost,
        lock::before,
        Optional.empty(),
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

  /// Time has passed, and somebody may have switched a host on.
  private static Plan asItIsNow(Confirmed confirmed) {
    Plan now = confirmed.again().get();
    PlanDifference difference = PlanDifference.between(confirmed.plan(), now);
    if (!difference.isNone()) {
      throw new RefusedException(
          Code.PLAN_CHANGED,
          "the hosts have changed since this plan was made:\n  "
              + String.join("\n  ", difference.lines())
              + "\nNothing was changed",
          Next.applyWith("--plan").as("shows the new plan"));
    }
    return now;
  }

  public void show(Plan plan) {
    output.print(format ->
        switch (format) {
          case TEXT ->
              PlanText.render(
                  plan,
                  Views.look(Terminal.Stream.OUT, System.getenv(), operator),
                  Optional.empty());
          case JSON -> PlanJson.render(plan, operator, Optional.empty());
        });
  }
}
