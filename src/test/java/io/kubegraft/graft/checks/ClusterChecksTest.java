package io.kubegraft.graft.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.checks.Baseline;
import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.Check.Kind;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.cluster.checks.HostChange;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.rolling.CheckSchedule;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.plan.step.WorkloadTerms;
import io.kubegraft.problem.Code;
import io.kubegraft.run.Event;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.Runner;
import io.kubegraft.run.SmallPlans;
import io.kubegraft.time.Clock;
import io.kubegraft.time.TestClock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whole runs, by the real runner, on a cluster whose checks fail on command.
class ClusterChecksTest {
  private static final Check TOKEN = new Check(Kind.TOKEN, "k8s-node1", "");
  private static final Check WEBHOOK = new Check(Kind.WRITE, "k8s-node1", "");
  private static final Check WEB = new Check(Kind.WORKLOAD, "", "shop/web");
  private static final Check OTHER = new Check(Kind.WORKLOAD, "", "shop/other");
  private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

  private final Clock clock = new TestClock();
  private final InstantSource time = () -> START.plusNanos(clock.nanos());
  private final ClusterState state =
      new Clusters()
          .node("k8s-node2", 12, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of())
          .state();
  private final FakeCluster cluster = new FakeCluster();
  private final List<String> changed = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private Map<String, Runnable> sideEffects = Map.of();
  private String command = "upgrade";
  private Set<String> announced = Set.of();

  private static final class FakeCluster implements CheckProbes, BaselineStore.Storage {
    final Map<Check, CheckResult> results = new HashMap<>();
    Map<String, String> stored = Map.of();
    List<String> audiences = List.of("issuer");
    boolean rejectsWrites;
    int reissued;
    int runs;
    Runnable beforeRun = () -> {};

    FakeCluster() {
      Stream.of(TOKEN, WEBHOOK, WEB, OTHER).forEach(this::heal);
    }

    void heal(Check check) {
      results.put(check, CheckResult.passed(check));
    }

    void fail(Check check) {
      results.put(check, CheckResult.failed(check, "it fails"));
    }

    @Override
    public List<CheckResult> run(Scope scope) {
      runs++;
      beforeRun.run();
      return results.values().stream().filter(it -> scope.wanted().test(it.check())).toList();
    }

    @Override
    public Map<String, String> readyWorkloadsOn(String node) {
      return node.equals("k8s-node4") ? Map.of(WEB.target(), "ReplicaSet/web-1") : Map.of();
    }

    @Override
    public List<String> tokenAudiences() {
      return audiences;
    }

    @Override
    public void reissueToken(List<String> wanted) {
      audiences = wanted;
      reissued++;
    }

    @Override
    public Map<String, String> read() {
      return stored;
    }

    @Override
    public void write(Map<String, String> data) {
      if (rejectsWrites) {
        throw new KubernetesClientException("failed calling webhook");
      }
      stored = data;
    }

    @Override
    public void delete() {
      stored = Map.of();
    }
  }

  /// Restarts the API server of each control plane, and the kubelet of each worker, in turn.
  private Plan restarts(String... hosts) {
    StepList steps = new StepList();
    List<Step> last = List.of();
    for (String host : hosts) {
      String component = host.matches(".*[12]") ? "kube-apiserver" : "kubelet";
      CertificateAction.Batch batch = CertificateAction.Batch.restarting(List.of(component));
      Action renew = new CertificateAction.Renew(batch, List.of(), false);
      last =
          List.of(steps.in(Phase.CERTIFICATES).add(host, renew, batch.disruption(host), "", last));
    }
    return new CheckSchedule(SmallPlans.of(steps.all().toArray(Step[]::new)), state, host -> host)
        .withFinalCheck();
  }

  private ClusterChecks checks(Plan plan) {
    return new ClusterChecks(
        cluster,
        new BaselineStore(cluster, time),
        new ClusterChecks.Terms(
            command,
            new CheckSchedule(plan, state, host -> host),
            new WorkloadTerms(Set.of(), announced, announced, Set.of(), 300)),
        time,
        clock);
  }

  private Work work(ClusterChecks checks, Step step) {
    if (step.action() instanceof Action.CheckCluster) {
      return Work.of(checks::verifyAtEnd);
    }
    return checks.around(
        step,
        Work.of(_ -> {
          changed.add(step.host());
          sideEffects.getOrDefault(step.host(), () -> {}).run();
          return "";
        }));
  }

  /// @return whether every step succeeded
  private boolean run(String... hosts) {
    changed.clear();
    messages.clear();
    Plan plan = restarts(hosts);
    try (ClusterChecks checks = checks(plan)) {
      Consumer<Event> events =
          event -> {
            if (event instanceof Event.StepFailed failed) {
              assertThat(failed.problem().code()).isEqualTo(Code.REGRESSION);
              messages.add(failed.problem().what());
            } else if (event instanceof Event.StepDone done && !done.detail().isEmpty()) {
              messages.add(done.detail());
            }
          };
      return new Runner(
              step -> work(checks, step),
              new Lanes(() -> Duration.ZERO),
              1,
              Optional::empty,
              _ -> {},
              events)
          .run(plan).values().stream().allMatch(Runner.HostEnd.GRAFTED::equals);
    }
  }

  /// Changes the first control plane, and dies before its checks: nothing is closed.
  private void killAfterHarmfulCanary() {
    Plan plan = restarts("k8s-node1", "k8s-node2");
    Work canary = work(checks(plan), plan.steps().getFirst());
    canary.awaitTurn((_, _, _) -> {});
    canary.act((_, _, _) -> {});
    cluster.fail(TOKEN);
    cluster.audiences = List.of("harmful");
  }

  @Test
  void aHarmlessRunSucceedsAndLeavesNoBaseline() {
    assertThat(run("k8s-node1", "k8s-node2", "k8s-node4")).isTrue();

    assertThat(messages).containsExactly("4 checks passed");
    assertThat(cluster.stored).isEmpty();
  }

  @Test
  void aRegressionOnTheCanaryStopsTheRunAndNamesTheCheckTheHostAndTheChange() {
    sideEffects = Map.of("k8s-node1", () -> cluster.fail(TOKEN));

    assertThat(run("k8s-node1", "k8s-node2")).isFalse();

    assertThat(changed).containsExactly("k8s-node1");
    assertThat(messages.getFirst())
        .contains("change on k8s-node1", "kube-apiserver", TOKEN.inWords() + " (it fails)");
  }

  @Test
  void aFailureThatHealsWithinItsLimitStopsNothing() {
    sideEffects = Map.of("k8s-node4", () -> cluster.fail(WEB));
    cluster.beforeRun =
        () -> {
          if (time.instant().isAfter(START.plusSeconds(200))) {
            cluster.heal(WEB);
          }
        };

    assertThat(run("k8s-node4", "k8s-node5")).isTrue();
    assertThat(messages).containsExactly("4 checks passed");
  }

  @Test
  void whatWasBrokenBeforeBlocksNothingAndIsReportedOnce() {
    cluster.fail(WEBHOOK);
    cluster.rejectsWrites = true;

    assertThat(run("k8s-node1", "k8s-node2")).isTrue();

    assertThat(messages).hasSize(1);
    assertThat(messages.getFirst())
        .containsOnlyOnce("did not work before the run: " + WEBHOOK.inWords())
        .contains("kubegraft-checks could not be written");
  }

  @Test
  void aCheckThatCannotRunAfterAChangeNeverPasses() {
    sideEffects =
        Map.of("k8s-node4", () -> cluster.results.put(TOKEN, CheckResult.unknown(TOKEN, "lost")));

    assertThat(run("k8s-node4", "k8s-node5")).isFalse();
    assertThat(messages.getFirst()).contains("can't be checked (lost)");
  }

  @Test
  void aFailureOnAnotherNodeIsReportedAndStopsNothing() {
    sideEffects = Map.of("k8s-node4", () -> cluster.fail(OTHER));

    assertThat(run("k8s-node4", "k8s-node5")).isTrue();
    assertThat(messages.getFirst()).contains("another reason than this run: workload shop/other");
  }

  @Test
  void anAnnouncedOutageStopsNothing() {
    announced = Set.of(WEB.target());
    sideEffects = Map.of("k8s-node4", () -> cluster.fail(WEB));

    assertThat(run("k8s-node4", "k8s-node5")).isTrue();
    assertThat(messages.getFirst()).contains("fails as announced", "shop/web");
  }

  @Test
  void damageThatShowsOnlyAfterTheLastWaveFailsTheFinalCheck() {
    sideEffects =
        Map.of(
            "k8s-node4",
            () -> {
              int wave = cluster.runs + 1;
              cluster.beforeRun =
                  () -> {
                    if (cluster.runs > wave) {
                      cluster.fail(WEB);
                    }
                  };
            });

    assertThat(run("k8s-node4")).isFalse();
    assertThat(messages.getFirst()).contains("change on k8s-node4", "shop/web");
    assertThat(cluster.stored).isNotEmpty();
  }

  @Test
  void aResumedRunDoesNotTakeTheDamageForTheBaseline() {
    killAfterHarmfulCanary();

    assertThat(run("k8s-node2")).isFalse();

    assertThat(changed).isEmpty();
    assertThat(cluster.audiences).containsExactly("issuer");
    assertThat(messages.getFirst())
        .contains("k8s-node2: this step was not started", "on k8s-node1");
    assertThat(run("k8s-node2")).as("once more").isFalse();
    assertThatThrownBy(() -> checks(restarts()).verifyAtEnd((_, _, _) -> {}))
        .as("with nothing left to do")
        .hasMessageContaining(TOKEN.inWords());
  }

  @Test
  void aResumedRunMayRepeatTheCanaryButGoesNoFurtherWhileTheDamageLasts() {
    killAfterHarmfulCanary();

    assertThat(run("k8s-node1", "k8s-node2")).isFalse();
    assertThat(changed).containsExactly("k8s-node1");

    sideEffects = Map.of("k8s-node1", () -> cluster.heal(TOKEN));
    assertThat(run("k8s-node1", "k8s-node2")).isTrue();
    assertThat(cluster.stored).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"deleted", "expired", "another command"})
  void theDamageBecomesTheBaselineWhenTheStoredOneNoLongerApplies(String how)
      throws InterruptedException {
    killAfterHarmfulCanary();
    switch (how) {
      case "deleted" -> cluster.delete();
      case "expired" -> clock.sleep(Duration.ofHours(25));
      default -> command = "remove";
    }

    assertThat(run("k8s-node2")).isTrue();
    assertThat(messages.getFirst()).contains("did not work before the run: " + TOKEN.inWords());
  }

  @Test
  void aRepeatedCanaryFailsOnTheDamageThatItCausedBeforeTheKill() {
    killAfterHarmfulCanary();

    assertThat(run("k8s-node1", "k8s-node2")).isFalse();
    assertThat(messages.getFirst()).startsWith("checks that passed before fail");
  }

  @Test
  void theOldKeyIsNotDeletedWhileAnEarlierRunsDamageLasts() {
    killAfterHarmfulCanary();
    Action forget = new TrustAction.Forget(Rotated.CA, new TrustAction.Pair("k8s-node1", "", ""));
    Step step = new StepList().in(Phase.DROP_REST).add("k8s-node1", forget, "", List.of());

    assertThatThrownBy(() -> work(checks(SmallPlans.of(step)), step).awaitTurn((_, _, _) -> {}))
        .hasMessageContaining("this step was not started");
  }

  @Test
  void twoWorkloadsThatAreNeverReadyTogetherStopNothing() {
    sideEffects =
        Map.of(
            "k8s-node1",
            () ->
                cluster.beforeRun =
                    () -> {
                      cluster.fail(cluster.runs % 2 == 0 ? WEB : OTHER);
                      cluster.heal(cluster.runs % 2 == 0 ? OTHER : WEB);
                    });

    assertThat(run("k8s-node1", "k8s-node2")).isTrue();
  }

  @Test
  void oneLostRequestDoesNotExemptACheckForTheRun() {
    cluster.fail(TOKEN);
    cluster.beforeRun =
        () -> {
          if (cluster.runs == 2) {
            cluster.heal(TOKEN);
          }
        };
    sideEffects = Map.of("k8s-node1", () -> cluster.fail(TOKEN));

    assertThat(run("k8s-node1")).isFalse();
  }

  @Test
  void anEvictionStopsOnlyOneRun() {
    Check evicted = new Check(Kind.EVICTION, "k8s-node4", "shop/web-1-a");
    sideEffects = Map.of("k8s-node4", () -> cluster.fail(evicted));

    assertThat(run("k8s-node4", "k8s-node5")).isFalse();
    assertThat(run("k8s-node5")).isTrue();
  }

  @Test
  void theTokenFromBeforeTheRunIsKeptUntilItsEnd() {
    run("k8s-node1", "k8s-node2");

    assertThat(cluster.reissued).isZero();
  }

  @Test
  void aBaselineWithFiftyThousandIdleWorkloadsFitsInAConfigMapAndReadsBack() {
    List<CheckResult> idle =
        IntStream.range(0, 50_000)
            .mapToObj(n -> new Check(Kind.WORKLOAD, "", "team-" + n % 900 + "/preview-" + n))
            .map(CheckResult::notApplicable)
            .toList();
    Baseline baseline =
        Baseline.of(command, START, List.of("issuer"), idle, Set.of())
            .tolerating(List.of(WEB))
            .with(
                new HostChange(
                    "h", "n", "x", true, true, Map.of("a/b", "c/d"), START, Optional.of(START)),
                START);
    BaselineStore store = new BaselineStore(cluster, time);

    store.save(baseline);

    assertThat(cluster.stored.get("baseline")).hasSizeLessThan(1 << 20);
    assertThat(store.load(command).orElseThrow().equals(baseline)).isTrue();
  }
}
