package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.graft.WorkFactory;
import io.kubegraft.graft.checks.BaselineStore;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.trial.LiveProbes;
import io.kubegraft.graft.trial.TrialAdmission;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.RequiredServers;
import io.kubegraft.plan.rolling.CheckSchedule;
import io.kubegraft.plan.rolling.EndpointImpact;
import io.kubegraft.plan.settings.NewNodeSettings;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.run.ClusterLock;
import io.kubegraft.run.Event;
import io.kubegraft.run.Guard;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.LiveVitals;
import io.kubegraft.run.RunLock;
import io.kubegraft.run.Watch;
import io.kubegraft.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A {@link ClusterOperation} and its session.
final class ClusterTarget<F> extends Target {
  private final Session session;
  private final ClusterOperation<F> operation;
  private final WorkloadPolicy policy;
  private Optional<F> found = Optional.empty();
  private EndpointSurvey endpoint = EndpointSurvey.NONE;

  ClusterTarget(Session session, ClusterOperation<F> operation, WorkloadPolicy policy) {
    this.session = session;
    this.operation = operation;
    this.policy = policy;
  }

  @Override
  public Planned plan() {
    F now =
        found.isPresent() ? operation.surveyAgain(session, found.get()) : operation.survey(session);
    found = Optional.of(now);
    LiveCluster cluster = session.cluster();
    Plan plan =
        StepSurvey.admitted(operation.plan(session.spec(), now), session.fleet(), session.forks());
    plan = NewNodeSettings.addTo(plan, session.spec(), session.inventory());
    plan = StageSurvey.noted(plan, session, state());
    if (!plan.steps().isEmpty() && !operation.goesOnDuringARotation()) {
      plan =
          cluster.api().rotations().all().stream()
              .filter(Rotation::isUnderWay)
              .findFirst()
              .map(ClusterTarget::refused)
              .orElse(plan);
    }
    plan = RollingSurvey.apply(plan, session, state(), policy);
    plan = withChecks(plan);
    return new Planned(
        TrialAdmission.note(plan.steps(), cluster.api().trialPods(), cluster.coordinator())
            .map(plan::with)
            .orElse(plan),
        state().settings().caFingerprint(),
        List.of(),
        operation.confirmation(now));
  }

  /// Adds the final check, and the gaps at a virtual IP.
  private Plan withChecks(Plan plan) {
    if (plan.steps().isEmpty()) {
      return plan;
    }
    ClusterState state = state();
    Plan checked =
        new CheckSchedule(plan, state, Applications.nodeNames(session.spec())).withFinalCheck();
    if (checked.steps().size() > plan.steps().size()) {
      endpoint = EndpointSurvey.of(session, state, plan.steps());
    }
    return checked
        .withImpacts(
            endpoint.virtualIp().map(it -> EndpointImpact.of(plan, state, it)).orElse(List.of()))
        // The run repeats the survey, so it contacts these hosts too.
        .contacting(session.fleet().opened());
  }

  private static Plan refused(Rotation rotation) {
    return Plan.refused(
        new Refusal(
            Code.ROTATION,
            rotation.inWords() + ", and must be finished first",
            rotation.goesOn().thenApply()));
  }

  private ClusterState state() {
    return operation.state(found.orElseThrow());
  }

  @Override
  public Optional<Supplier<Diagram>> diagram() {
    ClusterState state = state();
    return Optional.of(() -> session.diagram(state));
  }

  @Override
  public HostAccess hosts() {
    return session;
  }

  @Override
  Operation<?> operation() {
    return operation;
  }

  /// The Lease. The coordinator's host lock takes its place if etcd is too full for a Lease, or if
  /// a run that began without the API holds it.
  @Override
  Locks locks() {
    Locks lease = Locks.of(session.cluster().api());
    List<String> coordinator = List.of(session.cluster().coordinator().name());
    HostLocks onHosts = new HostLocks(session.fleet(), coordinator, coordinator);
    return new Locks() {
      private boolean heldOnHosts;

      @Override
      public Optional<ClusterLock.Holder> atWork() {
        Optional<ClusterLock.Holder> holder = onHosts.onHosts();
        heldOnHosts = holder.isPresent();
        return holder.or(lease::atWork);
      }

      @Override
      public RunLock acquire(String name, Optional<ClusterLock.Holder> over) {
        return (heldOnHosts || (found.isPresent() && state().etcd().isFull()) ? onHosts : lease)
            .acquire(name, over);
      }

      @Override
      public Optional<RunLock> takeLeft(String name) {
        return lease.takeLeft(name);
      }
    };
  }

  @Override
  boolean followsChanges() {
    return true;
  }

  @Override
  void removeLeftovers(boolean idle) {
    if (idle) {
      Watching.clear(session, state());
    }
    session.cluster().api().trialPods().deleteAll();
    session.cluster().api().surges().endAll();
  }

  @Override
  Outcome run(RecordedRun run, Plan plan, RunLock lock, RunSettings settings, Operator operator) {
    LiveCluster cluster = session.cluster();
    ClusterState state = state();
    Optional<Watch> watch = Watching.begin(session, plan, state);
    Event.RunResult result;
    try (LiveProbes probes = new LiveProbes(cluster, session.forks());
        RunChecks checks = RunChecks.of(session, plan, state, policy, endpoint, operator);
        Applications applications =
            new Applications(session, plan, state, policy, settings.probes())) {
      WorkFactory works =
          new WorkFactory(
              session.fleet(),
              cluster,
              CopyRoutes.of(plan.steps(), state, settings.copyLimit()),
              session.donors(),
              probes,
              RequiredServers.down(plan, state),
              this::proxy,
              operation.backupKey(),
              applications.engine(),
              checks.checks(),
              endpoint.handovers(session, plan, state, policy));
      RecordedRun.Means means =
          new RecordedRun.Means(
              session.fleet(),
              session.forks(),
              works::workFor,
              new Lanes(this::latency),
              lock::lost,
              new Guard(
                  new LiveVitals(cluster, watch, RequiredServers.deadMembers(plan)), Clock.SYSTEM),
              watch,
              applications.watch());
      result = run.carryOut(plan, Forecasts.past(), means, operation.stops());
    } finally {
      watch.ifPresent(Watch::close);
    }
    Next next =
        switch (result.outcome()) {
          case DONE -> operation.then(plan);
          case STOPPED -> operation.stops().goesOn().apply(plan);
          default -> Next.apply();
        };
    return new Outcome(run.prove(session, result, watch.map(Watch::felt), next), operator);
  }

  @Override
  Optional<Supplier<String>> pendingChecks(Plan plan, Operator operator) {
    return BaselineStore.in(session.cluster().api())
        .load(RunChecks.command(operator))
        .map(_ -> () -> verifyEarlierChange(plan, operator));
  }

  private String verifyEarlierChange(Plan plan, Operator operator) {
    EndpointSurvey behind = EndpointSurvey.of(session, state(), List.of());
    try (RunChecks checks = RunChecks.of(session, plan, state(), policy, behind, operator)) {
      return checks.checks().verifyAtEnd((_, _, _) -> {});
    }
  }

  private Duration latency() {
    long begin = Clock.SYSTEM.nanos();
    session.cluster().api().version();
    return Clock.SYSTEM.since(begin);
  }

  @Override
  void succeeded() {
    operation.ended(session);
  }
}
