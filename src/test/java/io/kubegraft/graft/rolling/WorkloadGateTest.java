package io.kubegraft.graft.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.WorkloadPolicy;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class WorkloadGateTest extends AgainstFakeApi {
  private static final String SHOP = FakeWorkloads.APPS + "deployments/shop";

  private FakeWorkloads cluster;
  private WorkloadGate gate;

  @BeforeEach
  void twoReplicasOnOneNode() {
    cluster =
        new FakeWorkloads(fake)
            .deployment("shop", 2)
            .pod("shop", "a", "w1", true)
            .pod("shop", "b", "w1", true);
    gate = FakeWorkloads.gate(api);
  }

  private static PodInfo first(String node) {
    return api.pods().on(node).getFirst();
  }

  private static WorkloadGate gate(Impact.Kind announced) {
    return new WorkloadGate(
        api,
        FakeWorkloads.terms(WorkloadPolicy.DEFAULT, new Impact(announced, "default/shop", "")));
  }

  @Test
  void theLastReadyPodStaysUntilItsReplacementIsReady() {
    assertThat(gate.evict(first("w1"))).isEmpty();
    cluster.pod("shop", "c", "w2", false);

    assertThat(gate.evict(first("w1")).orElseThrow().protects()).hasValue("default/shop");

    cluster.pod("shop", "c", "w2", true);
    assertThat(gate.evict(first("w1")).orElseThrow().why()).contains("only just become ready");
    await().until(() -> gate.evict(first("w1")).isEmpty());
    assertThat(cluster.left()).containsExactly("shop-5d-c");
  }

  @Test
  void aTerminatingPodIsNoReplacement() {
    ObjectNode pod = (ObjectNode) fake.get(FakeWorkloads.PODS + "shop-5d-b");
    pod.withObject("/metadata").put("deletionTimestamp", "2999-01-01T00:00:00Z");

    assertThat(gate.evict(first("w1"))).isPresent();
  }

  @Test
  void aPodOfAnotherRevisionIsAReplacement() {
    cluster
        .pod("shop", "b", "w1", false)
        .pod("shop", "ReplicaSet", "shop-6e", "c", "w2", FakeWorkloads.ready(true));

    assertThat(gate.evict(first("w1"))).isEmpty();
  }

  @Test
  void aPodThatIsNotReadyMayAlwaysGo() {
    cluster.pod("shop", "a", "w1", false).pod("shop", "b", "w1", false);

    assertThat(gate.evict(first("w1"))).isEmpty();
  }

  @Test
  void theHeldPodDoesNotHoldItsUnreadySibling() {
    cluster.pod("shop", "b", "w1", false);

    api.pods().on("w1").forEach(gate::evict);

    assertThat(cluster.left()).containsExactly("shop-5d-a");
  }

  @Test
  void aBudgetThatRefusesAMoveIsNamed() {
    fake.refusing(call ->
        Optional.of(new FakeApi.Refusal(429, 0, "a disruption budget"))
            .filter(_ -> call.endsWith("/eviction")));

    assertThat(gate.admitRestart("w1", false).orElseThrow().why()).contains("a disruption budget");
  }

  @Test
  void aReadyPodBeyondTheFirstPageIsFound() {
    IntStream.range(0, 30).forEach(n -> cluster.pod("shop", "b" + n, "w2", false));
    cluster.pod("shop", "b", "w1", false).pod("shop", "z", "w2", true);

    assertThat(gate.evict(first("w1"))).isEmpty();
  }

  @Test
  void stepsThatRunAtOnceNeverTakeAllPods() throws InterruptedException {
    IntStream.range(0, 8).forEach(n -> cluster.pod("shop", "c" + n, "w1", true));

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.invokeAll(
          api.pods().on("w1").stream()
              .<Callable<Object>>map(pod -> () -> gate.evict(pod))
              .toList());
    }

    assertThat(cluster.left()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"NO_OTHER_NODE, 0", "DEGRADED, 1", "SINGLE_REPLICA, 1"})
  void onlyAnOutageThatThePlanCalledUnavoidableGoesAhead(Impact.Kind announced, int left) {
    WorkloadGate told = gate(announced);

    api.pods().on("w1").forEach(told::evict);

    assertThat(cluster.left()).hasSize(left);
  }

  @Test
  void theOperatorMayAcceptTheDowntime() {
    WorkloadGate told =
        new WorkloadGate(
            api, FakeWorkloads.terms(new WorkloadPolicy(false, Set.of("default/shop"), 1)));

    api.pods().on("w1").forEach(told::evict);

    assertThat(cluster.left()).isEmpty();
  }

  @Test
  void aSurgeStartsASecondPodFirstAndLeavesTheDeploymentAsItWas() {
    cluster.deployment("shop", 1).pod("shop", "b", "w2", false);
    WorkloadGate surging = gate(Impact.Kind.SURGED);

    assertThat(surging.evict(first("w1"))).isPresent();
    assertThat(fake.get(SHOP).at("/spec/replicas").asInt()).isEqualTo(2);

    cluster.pod("shop", "b", "w2", true);
    await().until(() -> surging.evict(first("w1")).isEmpty());
    assertThat(cluster.left()).containsExactly("shop-5d-b");
    assertThat(fake.get(SHOP).at("/spec/replicas").asInt()).isEqualTo(1);
    assertThat(fake.get(SHOP).at("/metadata/labels")).hasToString("{\"team\":\"a\"}");
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "5, 5", "0, 0"})
  void theSurgeOfAKilledRunIsEndedUnlessTheOwnerHasScaledSince(int now, int afterwards) {
    cluster.deployment("shop", 1);
    api.surges().begin("default/shop");
    ((ObjectNode) fake.get(SHOP)).withObject("/spec").put("replicas", now);

    api.surges().endAll();

    assertThat(fake.get(SHOP).at("/spec/replicas").asInt()).isEqualTo(afterwards);
    assertThat(fake.get(SHOP).at("/metadata/labels")).hasSize(1);
  }

  @Test
  void ofPodsThatShareANodeOneMovesBeforeItsKubeletRestarts() {
    assertThat(gate.admitRestart("w1", true)).isPresent();
    assertThat(gate.admitRestart("w1", true)).isPresent();
    assertThat(cluster.left()).hasSize(1);

    cluster.pod("shop", "c", "w2", true);

    await().until(() -> gate.admitRestart("w1", true).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"StatefulSet", "DaemonSet"})
  void twoKubeletsThatShareAWorkloadDoNotRestartTogether(String kind) {
    fake.put(
        FakeWorkloads.APPS + kind.toLowerCase(Locale.ROOT) + "s/db",
        """
        {"metadata": {"namespace": "default", "name": "db"},
         "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "db"}}}, "status": {"desiredNumberScheduled": 2}}
        """);
    cluster.pod("db", kind, "db", "0", "w2", FakeWorkloads.ready(true));
    cluster.pod("db", kind, "db", "1", "w3", FakeWorkloads.ready(true));

    assertThat(gate.admitRestart("w2", true)).isEmpty();
    assertThat(gate.admitRestart("w3", true).orElseThrow().protects()).hasValue("default/db");

    gate.restarted("w2");
    await().until(() -> gate.admitRestart("w3", true).isEmpty());
  }
}
