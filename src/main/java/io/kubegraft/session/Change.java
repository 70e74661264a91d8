package io.kubegraft.session;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.PlanDifference;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.run.Event;
import io.kubegraft.run.RunFolder;
import io.kubegraft.run.RunLock;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Columns;
import io.kubegraft.web.Routes;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// A change from its plan to its proof: shows it, confirms it, locks, runs and verifies. This is
/// the path of every operation, with or without an API.
public final class Change {
  private final OutputFormat output;
  private final RunSettings options;
  private final InventoryCommand operated;
  private final Optional<AgreedPlan> agreed;

  /// Whether a run has brought up a new cluster's API. The request is then planned once more.
  private boolean handedOver;

  /// @param operated the command
  public Change(
      OutputFormat output,
      RunSettings options,
      InventoryCommand operated,
      Optional<AgreedPlan> agreed) {
    this.output = output;
    this.options = options;
    this.operated = operated;
    this.agreed = agreed;
  }

  /// @return the exit code
  public int carryOut(Supplier<Request> requested) {
    int exitCode = planAndRun(requested);
    if (!handedOver) {
      return exitCode;
    }
    output.people().println();
    try {
      exitCode = planAndRun(requested);
    } catch (RefusedException e) {
      System.err.println(
          "Note: the first control plane is up. What follows concerns only the remaining hosts.");
      throw e;
    }
    return exitCode == ExitCode.REFUSED || exitCode == ExitCode.FAILED
        ? ExitCode.PARTIAL
        : exitCode;
  }

  private int planAndRun(Supplier<Request> requested) {
    Path root = RunFolder.root(System.getenv());
    try (Browser browser = options.browser(root)) {
      Applications.checkProbes(options.probes());
      Request request = requested.get();
      Pauses.demandSomebody(request.operation().stops(), output.format());
      // Nobody shall confirm a plan that can't be carried out for want of a place to keep it in.
      try (Target target = request.open(() -> RunFolder.tryOut(root));
          Locking locking =
              new Locking(
                  target.locks(),
                  options.breakLock(),
                  consent(),
                  with("--break-lock" + options.consentWords()))) {
        // First: while another run changes the cluster, a plan is old before it is read.
        locking.begin(holder("not started"));
        Planned planned = plan(target);
        show(planned);
        if (!planned.plan().refusals().isEmpty()) {
          return ExitCode.REFUSED;
        }
        if (planned.plan().steps().isEmpty()) {
          // A run that was killed when its last step was done has left its lock, and maybe more.
          locking
              .takeLeft(holder("none"))
              .ifPresent(lock -> {
                try (lock) {
                  target.removeLeftovers(true);
                }
              });
          Optional<Supplier<String>> pending =
              target.pendingChecks(planned.plan(), operated.operator());
          if (pending.isPresent()) {
            try (RunLock _ = locking.acquire(holder("none"))) {
              runChecks(pending.get());
            }
          }
          return idle(target, planned.plan());
        }
        // The first plan has announced the joins, but no disruption.
        if (!handedOver || !planned.plan().disruptions().isEmpty()) {
          confirm(planned.confirmation(), target.operation());
        }
        return run(target, planned, root, browser, locking);
      }
    }
  }

  private Planned plan(Target target) {
    Planned planned = target.plan();
    agreed.ifPresent(it -> it.demand(planned.plan(), planned.cluster()));
    return planned;
  }

  /// The same command with more options.
  private Next with(String more) {
    return agreed.map(it -> Next.here(it.typed() + " " + more)).orElse(Next.applyWith(more));
  }

  /// In JSON, a plan that runs is part of the first event.
  private void show(Planned planned) {
    if (output.format() == Views.Format.TEXT || planned.plan().steps().isEmpty()) {
      planned.print(output, operated.operator());
    }
  }

  private void confirm(Confirmation confirmation, Operation<?> operation) {
    if (agreed.isPresent()) {
      return;
    }
    switch (confirmation) {
      case Confirmation.None() -> {}
      case Confirmation.Yes() -> {
        Next yes = with("--yes").as("if the plan is what you want");
        consent()
            .ask(
                "Type yes to apply: ",
                output.format() == Views.Format.JSON ? operation.planCommand().then(yes) : yes);
      }
      case Confirmation.Name asked -> {
        Next right = with("--confirm " + Shell.word(asked.name())).as(asked.condition());
        Optional<String> typed = options.confirmed();
        if (typed.isPresent() && !asked.isConfirmedBy(typed.get())) {
          throw new RefusedException(
              Code.NOT_CONFIRMED,
              "--confirm names %s, but %s. Nothing was changed"
                  .formatted(typed.get(), asked.contradiction()),
              operation.planCommand().then(right));
        }
        consent()
            .ask(
                "Type the name of %s (%s) to continue: ".formatted(asked.of(), asked.name()),
                asked.name()::equals,
                right);
      }
    }
  }

  private Consent consent() {
    return new Consent(options.yes(), output.format());
  }

  private int run(Target target, Planned planned, Path root, Browser browser, Locking locking) {
    Operator operator = operated.operator();
    try (RecordedRun run = new RecordedRun(root, output, operator);
        RunLock lock = locking.acquire(holder(run.id()));
        // Closed before the run's folder: so it shows the run's end, too.
        browser) {
      target.removeLeftovers(false);
      Plan plan = asItIsNow(target, planned.plan());
      if (plan.steps().isEmpty()) {
        target.removeLeftovers(true);
        target.pendingChecks(plan, operator).ifPresent(Change::runChecks);
        return idle(target, plan);
      }
      boolean resumes = target.pendingChecks(plan, operator).isPresent();
      run.begin(target.hosts().spec(), plan, target.diagram());
      browser.show(Routes.of(run.id()), output.people());
      Target.Outcome outcome = target.run(run, plan, lock, options, operator);
      Step last = plan.steps().getLast();
      handedOver =
          last.action().has(Effect.CreatesCluster.class)
              && run.did(last)
              && outcome.proof().result().outcome() != Event.Outcome.INTERRUPTED;
      int exitCode = run.end(outcome.proof(), outcome.reader(), options.verbose(), lock::lost);
      // The steps that were left may have been harmless, and so without a final check.
      if (exitCode == ExitCode.OK && resumes) {
        target.pendingChecks(plan, operator).ifPresent(Change::runChecks);
      }
      return ended(target, exitCode);
    }
  }

  private static void runChecks(Supplier<String> checks) {
    System.err.println(
        "Note: checking the cluster, because the last run ended before its checks had passed");
    System.err.println("Note: " + Columns.clean(checks.get()));
  }

  private static int idle(Target target, Plan plan) {
    return ended(target, plan.leftOut().isEmpty() ? ExitCode.OK : ExitCode.FAILED);
  }

  private static int ended(Target target, int exitCode) {
    if (exitCode == ExitCode.OK) {
      target.succeeded();
    }
    return exitCode;
  }

  /// Time has passed since the plan was made: for a look at it, or for another run to end. Behind
  /// the lock it is made once more. What comes out otherwise is said; with `--yes`, or where only
  /// less is left to do than was confirmed, the plan as it is now is shown and carried out.
  private Plan asItIsNow(Target target, Plan shown) {
    Planned again = plan(target);
    Plan now = again.plan();
    PlanDifference difference = PlanDifference.between(shown, now);
    if (difference.isNone()) {
      return now;
    }
    String changed =
        "the cluster has changed since this plan was made:\n  "
            + String.join("\n  ", difference.lines());
    if (!now.refusals().isEmpty()
        || !target.followsChanges()
        || (!options.yes() && !difference.isOnlyLess())) {
      throw new RefusedException(
          Code.PLAN_CHANGED,
          changed + "\nNothing was changed",
          target.operation().planCommand().as("shows the new plan"));
    }
    System.err.println("Note: " + changed);
    show(again);
    return now;
  }

  public static String holder(String run) {
    return "%s, process %s, run %s"
        .formatted(CurrentUser.userAtMachine(), ProcessHandle.current().pid(), run);
  }
}
