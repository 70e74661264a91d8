package io.kubegraft.session;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.graft.OfflineWorkFactory;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.ServerProbes;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.WorkloadTerms;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.run.ApplicationWatch;
import io.kubegraft.run.Event;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.RunLock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A {@link HostOperation} and its hosts.
final class HostTarget<A extends HostAccess, F> extends Target {
  private final Request request;
  private final HostOperation<A, F> operation;
  private final A hosts;
  private Optional<F> found = Optional.empty();
  private boolean planned;

  HostTarget(Request request, HostOperation<A, F> operation) {
    this.request = request;
    this.operation = operation;
    this.hosts = operation.open(request.inventory(), request.ssh());
  }

  /// The lock needs the first survey before the plan does: it must not wait for dead hosts.
  private F found() {
    found = found.or(() -> Optional.of(operation.survey(hosts)));
    return found.orElseThrow();
  }

  @Override
  public Planned plan() {
    if (planned) {
      found = Optional.of(operation.surveyAgain(hosts, found()));
    }
    planned = true;
    Plan plan = operation.plan(hosts.spec(), found());
    return new Planned(
        plan,
        CertificateProbe.fingerprint(operation.certificates(found())),
        operation.preface(found()),
        plan.steps().isEmpty() ? new Confirmation.None() : operation.confirmation(found()));
  }

  @Override
  public Optional<Supplier<Diagram>> diagram() {
    return operation.diagram(hosts.spec(), found());
  }

  @Override
  public HostAccess hosts() {
    return hosts;
  }

  @Override
  Operation<?> operation() {
    return operation;
  }

  private List<String> controlPlanes() {
    return operation.certificates(found()).controlPlanes();
  }

  @Override
  Locks locks() {
    CertificateSurvey survey = operation.certificates(found());
    // A worker that calls itself a control plane must not be able to block a recovery.
    List<String> core =
        survey.hosts().keySet().stream()
            .filter(host -> survey.of(host).isCore())
            .filter(host ->
                hosts
                    .spec()
                    .host(host)
                    .filter(it -> it.roles().equals(Set.of(Role.WORKER)))
                    .isEmpty())
            .toList();
    return new HostLocks(
        hosts.fleet(),
        Stream.concat(core.stream(), operation.claimedHosts(found()).stream()).distinct().toList(),
        controlPlanes());
  }

  /// Somebody may have switched a host on.
  @Override
  boolean followsChanges() {
    return false;
  }

  @Override
  Outcome run(RecordedRun run, Plan plan, RunLock lock, RunSettings settings, Operator operator) {
    Event.RunResult result;
    Optional<LiveCluster> cluster =
        controlPlanes().stream()
            .filter(_ -> operation.leavesACluster())
            .findFirst()
            .flatMap(this::cluster);
    Optional<ServerProbes> servers = cluster.map(LiveCluster::probes);
    try (ApplicationWatch applications =
        new ApplicationWatch(
            cluster.flatMap(it -> servers.map(it::ownEndpoints)).stream().toList(),
            settings.probes(),
            WorkloadTerms.of(request.policy(), plan.impacts(), plan.steps()),
            Applications.nodeNames(hosts.spec()))) {
      RecordedRun.Means means =
          new RecordedRun.Means(
              hosts.fleet(),
              hosts.forks(),
              new OfflineWorkFactory(
                      hosts.fleet(),
                      operation.backupKey(),
                      CopyRoutes.ofReleases(plan.steps()),
                      this::proxy)
                  ::workFor,
              new Lanes(() -> Duration.ZERO),
              lock::lost,
              lock::before,
              Optional.empty(),
              Optional.of(applications).filter(_ -> operation.leavesACluster()));
      result = run.carryOut(plan, Forecasts.past(), means, operation.stops());
    } finally {
      servers.ifPresent(ServerProbes::close);
      cluster.ifPresent(LiveCluster::close);
    }
    if (!operation.leavesACluster()) {
      return new Outcome(
          run.withoutCluster(
              result,
              List.of(),
              result.outcome() == Event.Outcome.DONE ? Next.none() : Next.apply()),
          operator);
    }
    // After the end of a restore the same command would begin anew; nodes have their own advice.
    List<Step> ends =
        plan.steps().stream()
            .filter(step -> step.action().has(Effect.FinishesRestore.class))
            .toList();
    boolean done =
        result.outcome() == Event.Outcome.DONE
            || (!ends.isEmpty() && ends.stream().allMatch(run::did));
    return new Outcome(
        run.proveFromAnOutage(
            () -> Session.open(request.inventory(), request.ssh()),
            result,
            done ? operation.then(hosts.spec(), found(), plan) : Next.apply()),
        done ? operation.afterwards(operator) : operator);
  }

  /// Empty if its credentials can't be read: the Services are then reported as not measured.
  private Optional<LiveCluster> cluster(String controlPlane) {
    try {
      return Optional.of(LiveCluster.on(hosts.fleet().host(controlPlane)));
    } catch (ObserveException | RemoteException _) {
      return Optional.empty();
    }
  }
}
