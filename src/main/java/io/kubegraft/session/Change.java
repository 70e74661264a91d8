package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.graft.WorkFactory;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.graft.trial.LiveProbes;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.PlanDifference;
import io.kubegraft.plan.RequiredServers;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.run.ClusterLock;
import io.kubegraft.run.Event;
import io.kubegraft.run.Guard;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.LiveVitals;
import io.kubegraft.run.PastTimes;
import io.kubegraft.run.RunFolder;
import io.kubegraft.run.Watch;
import io.kubegraft.view.cluster.Proof;
import io.kubegraft.view.cluster.ProofText;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.run.RunLog;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import io.kubegraft.web.Routes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// A change of the cluster from its plan to its proof: shows it, asks, does it, watches it, proves
/// it. The same whatever is planned.
public final class Change {
  private final OutputFormat output;
  private final RunSettings options;
  private final InventoryCommand operated;
  private final Planning planning;
  private final PastTimes past = Forecasts.past();

  /// What is to be done.
  public interface Planning {
    Session.Planned plan(Session session);

    /// The same once more, from the cluster as it is now.
    Session.Planned again(Session session, Session.Planned before);

    /// The command that shows the plan and does nothing.
    Next look();

    /// The command that carries it out, with more options.
    default Next with(String options) {
      return Next.applyWith(options);
    }

    /// Whether the operator has agreed to just this plan before.
    default boolean isAgreed() {
      return false;
    }
  }

  /// @param operated the command
  public Change(
      OutputFormat output, RunSettings options, InventoryCommand operated, Planning planning) {
    this.output = output;
    this.options = options;
    this.operated = operated;
    this.planning = planning;
  }

  /// @param opening opens the session, and first does what it is given
  public int carryOut(Function<Runnable, Session> opening) {
    // Nobody shall confirm a plan that can't be carried out for want of a place to keep it in.
    Path root = RunFolder.root(System.getenv());
    try (Browser browser = options.browser(root);
        Session session = opening.apply(() -> RunFolder.tryOut(root));
        Locking locking = locking(session.cluster().api())) {
      // First: while another run changes the cluster, a plan is old before it is read.
      locking.begin(holder("not started"));
      Session.Planned planned = planning.plan(session);
      Plan plan = planned.plan();
      show(plan);
      if (!plan.refusals().isEmpty()) {
        return ExitCode.REFUSED;
      }
      if (plan.steps().isEmpty()) {
        clearUp(session, planned.findings().state(), locking);
        return plan.leftOut().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
      }
      confirm();
      return run(session, planned, root, browser, locking);
    }
  }

  private Locking locking(KubeApi api) {
    String yes = options.yes() ? " --yes" : "";
    return new Locking(api, options.breakLock(), consent(), planning.with("--break-lock" + yes));
  }

  /// A run that was killed when its last step was done has left its lock, and what its watch wrote.
  private static void clearUp(Session session, ClusterState state, Locking locking) {
    locking
        .takeLeft(holder("none"))
        .ifPresent(lock -> {
          try (lock) {
            Watching.clear(session, state);
            session.cluster().api().trialPods().deleteAll();
          }
        });
  }

  private void show(Plan plan) {
    if (output.format() == Views.Format.TEXT) {
      System.out.print(
          PlanText.render(
              plan,
              Views.look(Terminal.Stream.OUT, System.getenv(), operated.operator()),
              Forecasts.expected(plan, past)));
      System.out.flush();
    } else if (plan.steps().isEmpty()) {
      System.out.print(PlanJson.render(plan, operated.operator(), Optional.empty()));
    }
  }

  private void confirm() {
    if (!planning.isAgreed()) {
      Next yes = planning.with("--yes").as("if the plan is what you want");
      consent()
          .ask(
              "Type yes to apply: ",
              output.format() == Views.Format.JSON ? planning.look().then(yes) : yes);
    }
  }

  private Consent consent() {
    return new Consent(options.yes(), output.format());
  }

  private int run(
      Session session, Session.Planned planned, Path root, Browser browser, Locking locking) {
    // Closed last: an interrupted run still gets to say what it did.
    try (Interruption interruption = new Interruption();
        RunFolder folder = RunFolder.create(root, Instant.now());
        Logs.Kept _ = Logs.keepIn(folder.path().resolve("log.txt"));
        ClusterLock lock = locking.acquire(holder(folder.id()));
        // Before the folder: so it shows the run's end, too.
        browser) {
      session.cluster().api().trialPods().deleteAll();
      Session.Planned current = asItIsNow(session, planned);
      Plan plan = current.plan();
      if (plan.steps().isEmpty()) {
        Watching.clear(session, current.findings().state());
        return plan.leftOut().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
      }
      folder.write(
          RunFolder.PLAN, PlanJson.renderWithFiles(plan, operated.operator(), Optional.empty()));
      Reporting reporting = new Reporting(folder, operated.operator());
      reporting.begin(session, plan, current.findings().state());
      browser.show(Routes.of(folder.id()), output.people());
      RunLog log = new RunLog();
      Journal journal = new Journal(folder, operated.operator());
      Optional<Watch> watch = Watching.begin(session, plan, current.findings().state());
      watch.ifPresent(open -> open.tell(journal::felt));
      Event.RunResult result;
      try {
        result = carryOut(session, current, folder.id(), journal, lock, log, interruption, watch);
      } finally {
        watch.ifPresent(Watch::close);
      }
      Proof proof = new Proving(session).prove(log, result, watch.map(Watch::felt));
      output.print(format ->
          switch (format) {
            case TEXT ->
                ProofText.render(
                    proof, Views.look(Terminal.Stream.OUT, System.getenv(), operated.operator()));
            case JSON -> ProofText.json(proof, operated.operator());
          });
      StoppedException.ifNotWritten(journal, result);
      reporting.end(proof, output.people());
      StoppedException.ifLost(lock::lost, result);
      return Results.exitCode(result);
    }
  }

  /// Time has passed since the plan was made: for a look at it, or for another run to end. Behind
  /// the lock it is made once more. What comes out otherwise is said; with `--yes`, or where only
  /// less is left to do than was confirmed, the plan as it is now is shown and carried out.
  private Session.Planned asItIsNow(Session session, Session.Planned planned) {
    Session.Planned again = planning.again(session, planned);
    Plan now = again.plan();
    PlanDifference difference = PlanDifference.between(planned.plan(), now);
    if (difference.isNone()) {
      return again;
    }
    String changed =
        "the cluster has changed since this plan was made:\n  "
            + String.join("\n  ", difference.lines());
    if (!now.refusals().isEmpty() || (!options.yes() && !difference.isOnlyLess())) {
      throw new RefusedException(
          Code.PLAN_CHANGED,
          changed + "\nNothing was changed",
          planning.look().as("shows the new plan"));
    }
    System.err.println("Note: " + changed);
    show(now);
    return again;
  }

  private Event.RunResult carryOut(
      Session session,
      Session.Planned planned,
      String run,
      Journal journal,
      ClusterLock lock,
      RunLog log,
      Interruption interruption,
      Optional<Watch> watch) {
    Plan plan = planned.plan();
    Set<String> down = RequiredServers.down(plan, planned.findings().state());
    LiveProbes probes = new LiveProbes(session.cluster(), session.forks());
    PlanExecution.Means means =
        new PlanExecution.Means(
            session.fleet(),
            session.forks(),
            new WorkFactory(
                    session.fleet(),
                    session.cluster(),
                    CopyRoutes.of(plan.steps(), planned.findings().state(), options.copyLimit()),
                    probes,
                    down,
                    host -> proxy(session, host))
                ::workFor,
            new Lanes(() -> latency(session)),
            lock::lost,
            new Guard(new LiveVitals(session.cluster(), watch, RequiredServers.deadMembers(plan))));
    try (probes) {
      return new PlanExecution(
              output.format(), operated.operator(), past, run, journal, log, interruption, watch)
          .carryOut(plan, means);
    }
  }

  private static ProxyVariables proxy(Session session, String host) {
    return new ProxyVariables(
        session.spec().host(host).map(it -> it.setup().proxy().variables()).orElse(Map.of()));
  }

  private static Duration latency(Session session) {
    long begin = System.nanoTime();
    session.cluster().api().version();
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  static String holder(String run) {
    return "%s, process %s, run %s"
        .formatted(CurrentUser.userAtMachine(), ProcessHandle.current().pid(), run);
  }
}
