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
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.run.Event;
import io.kubegraft.run.Guard;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.LiveVitals;
import io.kubegraft.run.PastTimes;
import io.kubegraft.run.RunFolder;
import io.kubegraft.run.RunLock;
import io.kubegraft.run.Watch;
import io.kubegraft.time.Clock;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import io.kubegraft.web.Routes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// A change of the cluster from its plan to its proof: shows it, asks, does it, watches it, proves
/// it. The same whatever is planned.
public final class Change {
  private final OutputFormat output;
  private final RunSettings options;
  private final InventoryCommand operated;
  private final Operation<?> operation;
  private final WorkloadPolicy policy;
  private final Optional<AgreedPlan> agreed;
  private final PastTimes past = Forecasts.past();

  /// @param operated the command
  public Change(
      OutputFormat output,
      RunSettings options,
      InventoryCommand operated,
      Operation<?> operation,
      WorkloadPolicy policy,
      Optional<AgreedPlan> agreed) {
    this.policy = policy;
    this.output = output;
    this.options = options;
    this.operated = operated;
    this.operation = operation;
    this.agreed = agreed;
  }

  /// @param opening opens the session, and first does what it is given
  public int carryOut(Function<Runnable, Session> opening) {
    Pauses.demandSomebody(operation.stops(), output.format());
    Applications.checkProbes(options.probes());
    // Nobody shall confirm a plan that can't be carried out for want of a place to keep it in.
    Path root = RunFolder.root(System.getenv());
    try (Browser browser = options.browser(root);
        Session session = opening.apply(() -> RunFolder.tryOut(root));
        Locking locking = locking(session.cluster().api())) {
      // First: while another run changes the cluster, a plan is old before it is read.
      locking.begin(holder("not started"));
      Planned planned = asAgreed(Planned.of(operation, policy, session));
      Plan plan = planned.plan();
      show(plan);
      if (!plan.refusals().isEmpty()) {
        return ExitCode.REFUSED;
      }
      if (plan.steps().isEmpty()) {
        clearUp(session, planned.state(), locking);
        return ended(session, plan.leftOut().isEmpty() ? ExitCode.OK : ExitCode.FAILED);
      }
      confirm();
      return run(session, planned, root, browser, locking);
    }
  }

  private Planned asAgreed(Planned planned) {
    return agreed.map(it -> it.same(planned)).orElse(planned);
  }

  /// The same command with more options.
  private Next with(String more) {
    return agreed.map(it -> Next.here(it.typed() + " " + more)).orElse(Next.applyWith(more));
  }

  private Locking locking(KubeApi api) {
    String yes = options.yes() ? " --yes" : "";
    return new Locking(api, options.breakLock(), consent(), with("--break-lock" + yes));
  }

  /// A run that was killed when its last step was done has left its lock, and what its watch wrote.
  private static void clearUp(Session session, ClusterState state, Locking locking) {
    locking
        .takeLeft(holder("none"))
        .ifPresent(lock -> {
          try (lock) {
            Watching.clear(session, state);
            removeLeftovers(session.cluster().api());
          }
        });
  }

  private static void removeLeftovers(KubeApi api) {
    api.trialPods().deleteAll();
    api.surges().endAll();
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
    if (agreed.isEmpty() && operation.needsConsent()) {
      Next yes = with("--yes").as("if the plan is what you want");
      consent()
          .ask(
              "Type yes to apply: ",
              output.format() == Views.Format.JSON ? operation.planCommand().then(yes) : yes);
    }
  }

  private Consent consent() {
    return new Consent(options.yes(), output.format());
  }

  private int run(Session session, Planned planned, Path root, Browser browser, Locking locking) {
    Operator operator = operated.operator();
    try (RecordedRun run = new RecordedRun(root, output, operator);
        RunLock lock = lock(session, planned.state(), locking, holder(run.id()));
        // Closed before the run's folder: so it shows the run's end, too.
        browser) {
      removeLeftovers(session.cluster().api());
      Planned current = asItIsNow(planned);
      Plan plan = current.plan();
      if (plan.steps().isEmpty()) {
        Watching.clear(session, current.state());
        return ended(session, plan.leftOut().isEmpty() ? ExitCode.OK : ExitCode.FAILED);
      }
      run.begin(session.spec(), plan, Optional.of(() -> session.diagram(current.state())));
      browser.show(Routes.of(run.id()), output.people());
      Optional<Watch> watch = Watching.begin(session, plan, current.state());
      Event.RunResult result;
      try (LiveProbes probes = new LiveProbes(session.cluster(), session.forks());
          Applications applications =
              new Applications(session, current, policy, options.probes())) {
        result =
            run.carryOut(
                plan,
                past,
                means(session, current, probes, lock, watch, applications),
                operation.stops());
      } finally {
        watch.ifPresent(Watch::close);
      }
      Next goesOn =
          switch (result.outcome()) {
            case DONE -> operation.then(plan);
            case STOPPED -> operation.stops().goesOn().apply(plan);
            default -> Next.apply();
          };
      return ended(
          session,
          run.end(
              result,
              run.prove(session, result, watch.map(Watch::felt), goesOn),
              operator,
              lock::lost));
    }
  }

  private int ended(Session session, int exitCode) {
    if (exitCode == ExitCode.OK) {
      operation.ended(session);
    }
    return exitCode;
  }

  /// A full store takes no Lease, from no other run either.
  private static RunLock lock(Session session, ClusterState state, Locking locking, String holder) {
    return state.etcd().isFull()
        ? new LateLock(session.fleet(), List.of(state.api().coordinator()), holder)
        : locking.acquire(holder);
  }

  /// Time has passed since the plan was made: for a look at it, or for another run to end. Behind
  /// the lock it is made once more. What comes out otherwise is said; with `--yes`, or where only
  /// less is left to do than was confirmed, the plan as it is now is shown and carried out.
  private Planned asItIsNow(Planned planned) {
    Planned again = asAgreed(planned.again().get());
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
          operation.planCommand().as("shows the new plan"));
    }
    System.err.println("Note: " + changed);
    show(now);
    return again;
  }

  private RecordedRun.Means means(
      Session session,
      Planned planned,
      LiveProbes probes,
      RunLock lock,
      Optional<Watch> watch,
      Applications applications) {
    Plan plan = planned.plan();
    WorkFactory works =
        new WorkFactory(
            session.fleet(),
            session.cluster(),
            CopyRoutes.of(plan.steps(), planned.state(), options.copyLimit()),
            session.donors(),
            probes,
            RequiredServers.down(plan, planned.state()),
            host -> proxy(session, host),
            operation.backupKey(),
            applications.engine());
    return new RecordedRun.Means(
        session.fleet(),
        session.forks(),
        works::workFor,
        new Lanes(() -> latency(session)),
        lock::lost,
        new Guard(
            new LiveVitals(session.cluster(), watch, RequiredServers.deadMembers(plan)),
            Clock.SYSTEM),
        watch,
        applications.watch());
  }

  private static ProxyVariables proxy(Session session, String host) {
    return new ProxyVariables(
        session.spec().host(host).map(it -> it.setup().proxy().variables()).orElse(Map.of()));
  }

  private static Duration latency(Session session) {
    long begin = Clock.SYSTEM.nanos();
    session.cluster().api().version();
    return Clock.SYSTEM.since(begin);
  }

  public static String holder(String run) {
    return "%s, process %s, run %s"
        .formatted(CurrentUser.userAtMachine(), ProcessHandle.current().pid(), run);
  }
}
