package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.graft.step.Work;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.RequiredServers;
import io.kubegraft.plan.rolling.RollingOrder;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.run.Brake;
import io.kubegraft.run.Event;
import io.kubegraft.run.Guard;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.LiveVitals;
import io.kubegraft.run.PastTimes;
import io.kubegraft.run.Runner;
import io.kubegraft.run.TimeWindow;
import io.kubegraft.time.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One run of a plan on a {@link ModelCluster}, by the real {@link Runner} and {@link Guard}. Steps
/// go one at a time, in an order that the plan allows and the seed chooses, so a seed is one story.
final class ModelRun implements Guard.Vitals {
  private final ModelCluster cluster;
  private final Plan plan;
  private final Set<String> leaving;
  private final List<String> log;
  private Optional<Machine> coordinator;

  /// Nodes whose API servers the run relies on.
  private final Set<String> watched = new TreeSet<>();

  private int changes;
  private int killedAt = Integer.MAX_VALUE;
  private int diesAt = Integer.MAX_VALUE;
  private Runnable death = () -> {};
  private Brake brake = Brake.NONE;

  /// @param state that the plan was made for; empty for a recovery, which has no API and no guard
  /// @param log gets a line for all that happens
  ModelRun(
      ModelCluster cluster,
      Plan plan,
      Optional<ClusterState> state,
      Set<String> leaving,
      List<String> log) {
    this.cluster = cluster;
    Predicate<String> working =
        host -> state.flatMap(it -> it.node(host)).filter(it -> it.ready().isHealthy()).isPresent();
    this.plan = state.isPresent() ? RollingOrder.of(plan, working) : plan;
    Laws.oneNodeGoesFirst(this.plan, working);
    this.leaving = leaving;
    this.log = log;
    this.coordinator = state.map(it -> cluster.machine(it.api().coordinator()));
    state.ifPresent(
        it -> RequiredServers.apiServers(plan, it).forEach(server -> watched.add(server.node())));
  }

  /// Nothing more is done after so many changes.
  void killAt(int change) {
    killedAt = change;
  }

  /// `--until`, where each change takes a minute: longer than is expected of any step.
  void until(int minutes) {
    brake =
        new TimeWindow(
            plan,
            PastTimes.none(),
            Instant.EPOCH.plus(Duration.ofMinutes(minutes)),
            () -> Instant.EPOCH.plus(Duration.ofMinutes(changes)));
  }

  void at(int change, Runnable happening) {
    diesAt = change;
    death = happening;
  }

  /// @return whether every step was done
  boolean carryOut(Random random) {
    Laws.neverTwoDisruptionsAtOnce(plan, cluster);
    // A run knows nothing of the one before, whose rollout its first control plane waits for.
    cluster.checked = Optional.empty();
    cluster.rolling = false;
    Consumer<Step> guard = coordinator.isPresent() ? new Guard(this, new TestClock()) : _ -> {};
    Runner runner =
        new Runner(
            this::work,
            new Lanes(() -> Duration.ZERO),
            1,
            () -> Optional.of("killed").filter(_ -> changes >= killedAt),
            guard,
            this::heard);
    try {
      return runner
          .run(
              new Plan(shuffled(random), List.of(), List.of(), List.of(), plan.opens()),
              brake,
              new OnThisThread())
          .values()
          .stream()
          .allMatch(end -> end == Runner.HostEnd.GRAFTED);
    } catch (IllegalStateException e) {
      throw e.getCause() instanceof AssertionError broken ? broken : new AssertionError(e);
    }
  }

  private List<Step> shuffled(Random random) {
    List<Step> left = new ArrayList<>(plan.steps());
    List<Step> order = new ArrayList<>();
    Set<String> before = new HashSet<>();
    while (!left.isEmpty()) {
      List<Step> ready = left.stream().filter(step -> before.containsAll(step.after())).toList();
      Step next = ready.get(random.nextInt(ready.size()));
      left.removeIf(step -> step.id().equals(next.id()));
      before.add(next.id());
      order.add(next);
    }
    return order;
  }

  /// As the watch does.
  private void heard(Event event) {
    if (event instanceof Event.StepStarted started
        && started.step().disrupts() instanceof Disruption.Stops) {
      watched.remove(started.step().host());
    } else if (event instanceof Event.StepDone done) {
      log.add("after " + done.step().id());
      if (done.step().action() instanceof ControlPlaneAction.JoinControlPlane) {
        watched.add(done.step().host());
      }
    } else if (event instanceof Event.StepFailed failed) {
      log.add("in " + failed.step().id() + ": " + failed.problem().what());
      assertThat(failed.problem().code()).isNotEqualTo(Code.DEFECT);
    }
  }

  @Override
  public List<Guard.Trouble> troubles(boolean all) {
    return troubles(all && plan.isWatched(), "");
  }

  private List<Guard.Trouble> troubles(boolean whole, String except) {
    Stream<Machine> servers =
        whole
            ? watched.stream().filter(name -> !name.equals(except)).map(cluster::machine)
            : coordinator.stream();
    return Stream.concat(
            LiveVitals.etcd(Looks.etcd(cluster).without(RequiredServers.deadMembers(plan)), whole)
                .stream(),
            servers
                .filter(host -> !cluster.serves(host))
                .map(host -> host.name + " does not serve"))
        .map(what -> new Guard.Trouble(what, Next.none()))
        .toList();
  }

  private Work work(Step step) {
    boolean fromAfar = step.action() instanceof RemovalAction removal && removal.fromAfar();
    List<String> opened =
        Stream.concat(
                Stream.of(step.host()).filter(_ -> !fromAfar), step.action().others().stream())
            .toList();
    assertThat(plan.opens()).as("hosts that the plan names").containsAll(opened);
    List<Runnable> effects =
        new Effects(
                cluster,
                step,
                () ->
                    troubles(true, step.host())
                        .forEach(trouble -> {
                          throw Effects.failure(trouble.what());
                        }))
            .changes();
    return new Work() {
      @Override
      public boolean check() {
        return effects.isEmpty();
      }

      @Override
      public String act(Progress progress) {
        int first = changes;
        Laws.mayGoOn(cluster, step);
        if (step.action() instanceof RebootAction.Reboot reboot && !reboot.others().isEmpty()) {
          coordinator =
              coordinator.map(it ->
                  it.name.equals(step.host()) ? cluster.machine(reboot.others().getFirst()) : it);
        }
        for (Runnable effect : effects) {
          if (changes == killedAt) {
            throw Effects.failure("killed");
          }
          reach(opened);
          if (changes == first
              && step.disruptsSomething()
              && plan.isWatched()
              && coordinator.isPresent()) {
            // A renewal restarts no server, and must not wait for a control plane that is lost.
            boolean all = !(step.action() instanceof CertificateAction.Renew);
            assertThat(troubles(all)).as("not healthy when %s begins", step.id()).isEmpty();
          }
          // A restore takes the API and the quorum away; its own laws are among its effects.
          if (plan.steps().stream().anyMatch(it -> it.action() instanceof BackupAction.End)) {
            effect.run();
          } else {
            Laws.during(cluster, leaving, () -> DeclaredEffects.verify(cluster, step, effect));
          }
          if (++changes == diesAt) {
            death.run();
          }
        }
        return "";
      }

      @Override
      public void verify(Progress progress) {}
    };
  }

  private void reach(List<String> hosts) {
    if (hosts.stream().anyMatch(name -> !cluster.machine(name).on)
        || coordinator.filter(host -> !cluster.serves(host)).isPresent()) {
      throw Effects.failure("a host or the API does not respond");
    }
  }

  private static final class OnThisThread extends AbstractExecutorService {
    @Override
    public void execute(Runnable task) {
      task.run();
      // A broken law is an Error, which the runner would report only as a step without a result.
      if (task instanceof Future<?> done && done.state() == Future.State.FAILED) {
        throw new AssertionError(done.exceptionNow().getMessage(), done.exceptionNow());
      }
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
      return List.of();
    }

    @Override
    public boolean isShutdown() {
      return true;
    }

    @Override
    public boolean isTerminated() {
      return true;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
      return true;
    }
  }
}
