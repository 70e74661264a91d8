package io.kubegraft.graft.checks;

import io.kubegraft.cluster.checks.Baseline;
import io.kubegraft.cluster.checks.Blame;
import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.cluster.checks.HostChange;
import io.kubegraft.graft.checks.CheckProbes.Scope;
import io.kubegraft.graft.step.DelegatingWork;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.plan.rolling.CheckSchedule;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.WorkloadTerms;
import io.kubegraft.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Ensures that whatever worked before a run works after each wave, and at the end.
///
/// 1. Before the first disruptive step, all checks run, and make the {@link Baseline}.
/// 2. Before a host is changed, the change is added to the baseline, which is saved in the cluster.
/// 3. After the change, the checks run again. A failure that {@link Blame} attributes to the run
///    fails the step, so no later wave starts. A step that can roll back calls {@link #verify}
///    itself, before it commits.
/// 4. The stored baseline is deleted when no change is left unverified.
///
/// A run that finds a stored baseline of the same command compares with that one. While the damage
/// lasts, it may only roll back, or work on the hosts whose changes are unverified.
public final class ClusterChecks implements AutoCloseable {
  private static final String WORSE = "checks that passed before fail";

  /// What a run expects of the checks.
  ///
  /// @param command see {@link Baseline#command}
  public record Terms(String command, CheckSchedule schedule, WorkloadTerms workloads) {}

  private final CheckProbes probes;
  private final BaselineStore store;
  private final InstantSource time;
  private final Terms terms;
  private final CheckSchedule schedule;
  private final RegressionWait wait;
  private final Set<String> excludedNodes;
  private final Set<String> joiningNodes;

  /// Held while the baseline is made, so the steps of a wave wait for one.
  private final ReentrantLock starting = new ReentrantLock();

  private final AtomicReference<Optional<Baseline>> baseline =
      new AtomicReference<>(Optional.empty());
  private final Set<String> changedHosts = ConcurrentHashMap.newKeySet();
  private final Set<String> verifiedSteps = ConcurrentHashMap.newKeySet();

  /// Failures that no change explains, for the summary.
  private final Map<Check, CheckResult> unrelated = new ConcurrentHashMap<>();

  /// What an earlier run has broken, and the hosts on which it left unverified changes.
  private final Set<Check> inherited = ConcurrentHashMap.newKeySet();

  private final Set<String> inheritedHosts = ConcurrentHashMap.newKeySet();
  private final Set<String> repeatedHosts = ConcurrentHashMap.newKeySet();
  private volatile List<CheckResult> brokenBefore = List.of();
  private volatile Instant lastWholeCheck = Instant.MIN;
  private volatile boolean tokensInvalidated;

  /// @param time of the API server
  public ClusterChecks(
      CheckProbes probes, BaselineStore store, Terms terms, InstantSource time, Clock clock) {
    this.probes = probes;
    this.store = store;
    this.time = time;
    this.terms = terms;
    this.schedule = terms.schedule();
    this.wait = new RegressionWait(probes, clock, Duration.ofSeconds(terms.workloads().seconds()));
    this.excludedNodes = schedule.excludedNodes();
    this.joiningNodes = schedule.joiningNodes();
  }

  public Work around(Step step, Work work) {
    if (step.action().has(Effect.PreventsRollback.class)) {
      return new DelegatingWork(work) {
        @Override
        public boolean awaitTurn(Progress progress) {
          if (baseline.get().isPresent() || store.load(terms.command()).isPresent()) {
            start(progress);
            requireIntact(step, false, progress);
          }
          return super.awaitTurn(progress);
        }
      };
    }
    if (!schedule.opens(step)) {
      return work;
    }
    return new DelegatingWork(work) {
      @Override
      public boolean awaitTurn(Progress progress) {
        prepare(step, progress);
        super.awaitTurn(progress);
        // Time has passed, so the guard must look again.
        return true;
      }

      @Override
      public String act(Progress progress) {
        open(step);
        return super.act(progress);
      }

      @Override
      public void verify(Progress progress) {
        super.verify(progress);
        if (schedule.closes(step) && !verifiedSteps.contains(step.id())) {
          ClusterChecks.this.verify(step, progress);
        }
      }
    };
  }

  private void prepare(Step step, Progress progress) {
    start(progress);
    if (isRollback(step) || inheritedHosts.contains(step.host()) || isOpen(step.host())) {
      return;
    }
    boolean stale = lastWholeCheck.plus(HostChange.LEAD_TIME).isBefore(time.instant());
    requireIntact(step, stale && schedule.isClusterWide(step), progress);
    if (schedule.isNode(step)) {
      checkNodeBeforeChange(step, progress);
    }
  }

  private static boolean isRollback(Step step) {
    return step.action()
        .effect(Effect.ChangesSettings.class)
        .filter(Effect.ChangesSettings::rollback)
        .isPresent();
  }

  /// @param always whether to check even if no earlier run has left damage
  private void requireIntact(Step step, boolean always, Progress progress) {
    if (always || !inherited.isEmpty()) {
      progress.at("checking the cluster");
      require(
          scope(true, Optional.empty(), false),
          this::regressions,
          step.host() + ": this step was not started, because " + WORSE,
          progress);
      inherited.clear();
    }
  }

  /// The baseline has only one kubelet's logs and one pod, and may be hours old.
  private void checkNodeBeforeChange(Step step, Progress progress) {
    progress.at("checking the node");
    boolean pod = usesPodOnNode(step);
    Set<Check.Kind> kinds =
        EnumSet.of(Check.Kind.KUBELET_LOGS, Check.Kind.NODE_LEASE, Check.Kind.EVICTION);
    Scope scope =
        scope(false, Optional.of(change(step, Map.of())), pod)
            .only(check -> kinds.contains(check.kind()) || (pod && check.kind().needsPod()));
    String node = schedule.node(step);
    tolerate(
        probes.run(scope).stream()
            .filter(it -> it.check().target().equals(node) || isOnNode(it.check(), node))
            .toList());
  }

  private static boolean isOnNode(Check check, String node) {
    return !check.kind().isPerServer() && check.via().equals(node);
  }

  /// New settings of a node, such as its DNS server, only reach a new pod on that node.
  private boolean usesPodOnNode(Step step) {
    return CheckSchedule.changesLiveSettings(step)
        && schedule.isNode(step)
        && !step.action().has(Effect.AffectsAllNodes.class);
  }

  private void start(Progress progress) {
    starting.lock();
    try {
      if (baseline.get().isEmpty()) {
        progress.at("recording what works before the first change");
        Optional<Baseline> stored = store.load(terms.command());
        if (stored.isPresent()) {
          resume(stored.get());
        } else {
          record();
        }
        lastWholeCheck = time.instant();
      }
    } finally {
      starting.unlock();
    }
  }

  private void record() {
    Instant started = time.instant();
    Set<String> excluded = new HashSet<>(excludedNodes);
    excluded.addAll(joiningNodes);
    List<CheckResult> results = wait.firstResults(excluded);
    brokenBefore = results.stream().filter(CheckResult::isWorthReporting).toList();
    baseline.set(
        Optional.of(
            Baseline.of(terms.command(), started, probes.tokenAudiences(), results, joiningNodes)
                .tolerating(announced())));
  }

  private void resume(Baseline stored) {
    probes.reissueToken(stored.audiences());
    baseline.set(Optional.of(stored.tolerating(announced())));
    stored.unverifiedChanges().forEach(change -> inheritedHosts.add(change.host()));
    List<CheckResult> results = probes.run(scope(true, Optional.empty(), false));
    regressions(results).forEach(result -> inherited.add(result.check()));
    tolerate(results.stream().filter(it -> !inherited.contains(it.check())).toList());
  }

  private List<Check> announced() {
    return Stream.concat(
            terms.workloads().announced().stream(), terms.workloads().accepted().stream())
        .map(name -> new Check(Check.Kind.WORKLOAD, "", name))
        .toList();
  }

  private void open(Step step) {
    tokensInvalidated |= step.action().has(Effect.InvalidatesTokens.class);
    Optional<HostChange> earlier = current().unverifiedChange(step.host());
    Map<String, String> workloads = new HashMap<>();
    earlier.ifPresent(change -> workloads.putAll(change.workloads()));
    if (schedule.isNode(step) && !changedHosts.contains(step.host())) {
      workloads.putAll(probes.readyWorkloadsOn(schedule.node(step)));
    }
    HostChange next = change(step, workloads);
    // A turn is named after what happens within it, not after its uncordon.
    boolean endsTurn = step.action().has(Effect.EndsTurn.class);
    HostChange merged =
        new HostChange(
            next.host(),
            next.node(),
            earlier.filter(_ -> endsTurn).orElse(next).what(),
            next.clusterWide() || earlier.filter(HostChange::clusterWide).isPresent(),
            next.inTurn(),
            workloads,
            earlier.orElse(next).opened(),
            Optional.empty());
    changedHosts.add(step.host());
    update(it -> it.with(merged, time.instant()));
    save();
  }

  private HostChange change(Step step, Map<String, String> workloads) {
    return new HostChange(
        step.host(),
        schedule.node(step),
        step.action().inWords(),
        schedule.isClusterWide(step),
        step.part().phase().inTurn(),
        workloads,
        time.instant(),
        Optional.empty());
  }

  /// Whether this run is in the middle of changing the host.
  private boolean isOpen(String host) {
    return changedHosts.contains(host) && current().unverifiedChange(host).isPresent();
  }

  /// Runs the checks after a step's change. A step may call it again after its rollback.
  ///
  /// @throws StepException on a regression
  public void verify(Step step, Progress progress) {
    Optional<HostChange> change = baseline.get().flatMap(it -> it.unverifiedChange(step.host()));
    if (!schedule.opens(step) || change.isEmpty()) {
      return;
    }
    progress.at("checking the cluster");
    // Damage that several hosts share lasts until the last of them is changed back.
    repeatedHosts.add(step.host());
    boolean lenient = isRollback(step) || !repeatedHosts.containsAll(inheritedHosts);
    require(
        scope(change.get().clusterWide(), change, usesPodOnNode(step)),
        results ->
            regressions(results).stream()
                .filter(it -> !lenient || !inherited.contains(it.check()))
                .toList(),
        WORSE,
        progress);
    if (!lenient && change.get().clusterWide()) {
      inherited.clear();
    }
    verifiedSteps.add(step.id());
    if (schedule.closes(step)) {
      changedHosts.remove(step.host());
      if (inherited.isEmpty()) {
        markVerified(it -> it.host().equals(step.host()));
      }
    }
  }

  /// The last step of a run, and all that a run does if it finds only an unverified change.
  public String verifyAtEnd(Progress progress) {
    start(progress);
    progress.at("checking the cluster");
    // Single replicas were only announced as down while their pods are replaced.
    if (!schedule.removesHosts()) {
      Set<Check> due =
          announced().stream()
              .filter(check -> terms.workloads().protects(check.target()))
              .collect(Collectors.toSet());
      update(it -> it.noLongerTolerating(due));
    }
    Baseline before = current();
    List<CheckResult> results;
    try {
      results =
          require(
              new Scope(
                  true,
                  Optional.empty(),
                  false,
                  excludedNodes,
                  Optional.of(before.times(time.instant())),
                  before::passedBefore),
              this::regressions,
              WORSE,
              progress);
    } catch (StepException e) {
      Instant now = time.instant();
      update(it -> it.withVerified(change -> change.isSuspectAt(now), Optional.empty()));
      throw e;
    }
    inherited.clear();
    markVerified(_ -> true);
    long passed = results.stream().filter(it -> it.status() == CheckResult.Status.PASSED).count();
    return Step.withNotes(passed + " checks passed", notes());
  }

  private List<String> notes() {
    return Stream.of(
            CheckMessages.note("did not work before the run", brokenBefore),
            CheckMessages.note(
                "fails as announced, or for another reason than this run",
                unrelated.values().stream()
                    .sorted(Comparator.comparing(CheckResult::inWords))
                    .toList()),
            store
                .failure()
                .map(why -> "ConfigMap " + BaselineStore.NAME + " could not be written: " + why))
        .flatMap(Optional::stream)
        .toList();
  }

  /// @return the latest results
  private List<CheckResult> require(
      Scope scope, UnaryOperator<List<CheckResult>> blame, String lead, Progress progress) {
    if (tokensInvalidated) {
      probes.reissueToken(current().audiences());
    }
    RegressionWait.Outcome outcome = wait.await(scope, blame, progress);
    if (!outcome.regressions().isEmpty()) {
      // An eviction can't be undone, so it stops only one run.
      List<Check> evictions =
          outcome.regressions().stream()
              .filter(it -> it.status() == CheckResult.Status.FAILED)
              .map(CheckResult::check)
              .filter(check -> check.kind() == Check.Kind.EVICTION)
              .toList();
      update(it -> it.skipping(evictions));
      throw CheckMessages.regression(lead, suspects(scope), outcome.regressions());
    }
    if (scope.wholeCluster()) {
      lastWholeCheck = time.instant();
      // What began to fail during the wait is left to the next check.
      Set<CheckResult> late = Set.copyOf(regressions(outcome.results()));
      tolerate(
          outcome.results().stream()
              .filter(it -> !late.contains(it) && !inherited.contains(it.check()))
              .toList());
    }
    return outcome.results();
  }

  private List<HostChange> suspects(Scope scope) {
    if (scope.change().isPresent()) {
      return List.of(scope.change().get());
    }
    Instant now = time.instant();
    List<HostChange> unverified = current().unverifiedChanges();
    return unverified.isEmpty()
        ? current().changes().stream().filter(change -> change.isSuspectAt(now)).toList()
        : unverified;
  }

  private List<CheckResult> regressions(List<CheckResult> results) {
    return Blame.regressions(results, current(), time.instant(), schedule.nodeCount());
  }

  /// Keeps a later change from being blamed for these failures, until they have gone. An API whose
  /// Service has no pod is judged again each time.
  private void tolerate(List<CheckResult> results) {
    List<Check> failing = new ArrayList<>();
    Set<Check> recovered = new HashSet<>();
    for (CheckResult result : results) {
      if (!result.isProblem()) {
        if (unrelated.remove(result.check()) != null) {
          recovered.add(result.check());
        }
        continue;
      }
      unrelated.put(result.check(), result);
      if (result.status() != CheckResult.Status.FAILED_FOR_OTHER_CAUSE
          || result.check().kind() == Check.Kind.WORKLOAD) {
        failing.add(result.check());
      }
    }
    announced().forEach(recovered::remove);
    update(it -> it.tolerating(failing).noLongerTolerating(recovered));
  }

  /// Excludes the nodes on which other steps are at work.
  private Scope scope(boolean wholeCluster, Optional<HostChange> own, boolean podOnChangedNode) {
    Baseline now = current();
    Set<String> excluded = new HashSet<>(excludedNodes);
    excluded.addAll(joiningNodes);
    for (HostChange change : now.unverifiedChanges()) {
      boolean busy =
          changedHosts.contains(change.host())
              || (change.inTurn() && schedule.hasTurn(change.host()));
      if (busy && own.filter(it -> it.host().equals(change.host())).isEmpty()) {
        excluded.add(change.node());
      }
    }
    return new Scope(
        wholeCluster,
        own,
        podOnChangedNode,
        excluded,
        Optional.of(now.times(time.instant())),
        now::passedBefore);
  }

  private void markVerified(Predicate<HostChange> selected) {
    update(it ->
        it.withVerified(
            selected.and(change -> change.verified().isEmpty()), Optional.of(time.instant())));
  }

  private Baseline current() {
    return baseline.get().orElseThrow();
  }

  private void update(UnaryOperator<Baseline> change) {
    baseline.updateAndGet(it -> it.map(change));
  }

  /// Synchronized, so an older state never overwrites a newer one.
  private synchronized void save() {
    store.save(current());
  }

  @Override
  public void close() {
    if (baseline.get().isEmpty()) {
      return;
    }
    if (current().unverifiedChanges().isEmpty() && inherited.isEmpty()) {
      store.delete();
    } else {
      save();
    }
  }
}
