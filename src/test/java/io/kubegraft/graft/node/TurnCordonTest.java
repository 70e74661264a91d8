package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.rolling.FakeWorkloads;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.trial.TrialGate;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.TurnGoal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A node is cordoned for its upgrade, and the cluster itself remembers by whom.
@Timeout(60)
class TurnCordonTest extends AgainstFakeApi {
  @TempDir private Path folder;

  @BeforeEach
  void aNode() {
    node("{}");
  }

  private static void node(String spec) {
    fake.put(
        "/api/v1/nodes/node4",
        """
        {"kind": "Node", "apiVersion": "v1",
         "metadata": {"name": "node4", "creationTimestamp": "2026-11-23T03:47:09Z"},
         "spec": %s, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}
        """
            .formatted(spec));
  }

  private static TurnCordon cordon() {
    return new TurnCordon(
        api,
        FakeWorkloads.gate(api),
        new TurnAction.Cordon("node4", new TurnGoal.Upgrade("v1.36.3")));
  }

  @Test
  void aNodeThatFailsItsTrialStaysCordoned() {
    new TurnCordon(
            api,
            FakeWorkloads.gate(api),
            new TurnAction.Cordon("node4", new TurnGoal.Upgrade("v1.36.3")))
        .act((_, _, _) -> {});
    TurnUncordon step =
        uncordon((stays, _) -> {
          throw new StepException(Code.TRIAL, stays, Next.none());
        });

    assertThatThrownBy(() -> step.act((_, _, _) -> {})).hasMessage("stays cordoned");
    assertThat(api.nodes().named("node4").orElseThrow().unschedulable()).isTrue();
  }

  private TurnUncordon uncordon() {
    return uncordon((_, _) -> "");
  }

  private TurnUncordon uncordon(TrialGate trial) {
    return new TurnUncordon(
        api,
        FakeWorkloads.gate(api),
        new RootedHost("k8s-node4", folder),
        new TurnAction.Uncordon(
            "node4", new TurnGoal.Upgrade("v1.36.3"), List.of(), List.of(), NodeTrial.SKIPPED),
        trial);
  }

  private static Node live() {
    return api.nodes().named("node4").orElseThrow();
  }

  @Test
  void whoeverGoesOnKnowsWhichNodesToUncordon() {
    cordon().act((_, _, _) -> {});

    assertThat(live().unschedulable()).isTrue();
    assertThat(live().labels()).containsKey(TurnAction.LABEL);
    assertThat(cordon().check()).isTrue();

    uncordon().act((_, _, _) -> {});

    assertThat(live().unschedulable()).isFalse();
    assertThat(live().labels()).doesNotContainKey(TurnAction.LABEL);
    assertThat(uncordon().check()).isTrue();
  }

  @Test
  void whatSomebodyElseHasCordonedIsNotOurs() {
    node("{\"unschedulable\": true}");

    assertThatThrownBy(() -> cordon().act((_, _, _) -> {}))
        .hasMessageContaining("someone has cordoned node node4");
    assertThat(live().labels()).doesNotContainKey(TurnAction.LABEL);
  }

  private static void web(int ready, int wanted) {
    fake.put(
        "/apis/apps/v1/namespaces/default/replicasets/web-5d",
        """
        {"kind": "ReplicaSet", "apiVersion": "apps/v1", "metadata": {"name": "web-5d"},
         "spec": {"replicas": %d}, "status": {"readyReplicas": %d}}
        """
            .formatted(wanted, ready));
  }

  private static void drainWeb() {
    fake.put("/version", "{\"major\":\"1\",\"minor\":\"35\",\"gitVersion\":\"v1.35.4\"}");
    fake.put(
        "/api/v1/namespaces/default/pods/web-5d-a",
        """
        {"metadata": {"name": "web-5d-a", "namespace": "default", "uid": "a",
           "ownerReferences": [{"kind": "ReplicaSet", "name": "web-5d", "controller": true}]},
         "spec": {"nodeName": "node4"}}
        """);
    new TurnDrain(
            api,
            FakeWorkloads.gate(api),
            new TurnAction.Drain(
                "node4", new TurnGoal.Upgrade("v1.36.3"), new Eviction(false, false, 1)))
        .act((_, _, _) -> {});
  }

  private static void giveBack() {
    new DrainedWorkloads(api, "node4", Set.of(), Duration.ZERO).endTurn((_, _, _) -> {});
  }

  @Test
  void aNodeIsNotDoneWhileAWorkloadHasFewerReadyPodsThanBeforeItsFirstDrain() {
    web(2, 2);
    cordon().act((_, _, _) -> {});
    drainWeb();
    web(1, 2);
    drainWeb();

    assertThatThrownBy(TurnCordonTest::giveBack)
        .hasMessageContaining("ReplicaSet default/web-5d: 1 ready, 2 before node4 was drained");
    assertThat(live().unschedulable()).isFalse();
    assertThat(uncordon().check()).isFalse();

    List<String> told = new ArrayList<>();
    uncordon()
        .act((text, _, _) -> {
          told.add(text);
          if (text.contains("web-5d")) {
            web(2, 2);
          }
        });

    assertThat(told).anyMatch(text -> text.contains("1 ready, 2 before"));
    assertThat(uncordon().check()).isTrue();
    assertThat(api.nodes().annotation("node4", DrainedWorkloads.ANNOTATION)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 3", "3, 1, 1", "3, 0, 0"})
  void whatWasNotReadyBeforeOrIsNoLongerWantedIsNotWaitedFor(int before, int ready, int wanted) {
    web(before, 3);
    cordon().act((_, _, _) -> {});
    drainWeb();
    web(ready, wanted);

    giveBack();

    assertThat(uncordon().check()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeThatCannotBeDrainedTakesPodsAgainUnlessTheOperatorHasCordonedIt(boolean byOperator) {
    web(2, 2);
    if (byOperator) {
      node("{\"unschedulable\": true}");
    } else {
      cordon().act((_, _, _) -> {});
    }
    fake.refusing(call ->
        call.endsWith("/eviction") ? Optional.of(new FakeApi.Refusal(429, 0)) : Optional.empty());

    assertThatThrownBy(TurnCordonTest::drainWeb)
        .hasMessageContaining("not evicted: default/web-5d-a");

    assertThat(live().unschedulable()).isEqualTo(byOperator);
    assertThat(live().labels()).doesNotContainKey(TurnAction.LABEL);
  }

  @Test
  void whileAnotherNodeIsAwayTheWaitIsLeftToWhoeverComesNext() {
    fake.put(
        "/api/v1/nodes/node5",
        fake.get("/api/v1/nodes/node4").toString().replace("node4", "node5"));
    new TurnCordon(
            api,
            FakeWorkloads.gate(api),
            new TurnAction.Cordon("node5", new TurnGoal.Upgrade("v1.36.3")))
        .act((_, _, _) -> {});
    web(2, 2);
    cordon().act((_, _, _) -> {});
    drainWeb();
    web(1, 2);

    giveBack();

    assertThatThrownBy(() ->
            new TurnCordon(
                    api,
                    FakeWorkloads.gate(api),
                    new TurnAction.Cordon("node6", new TurnGoal.Upgrade("v1.36.3")))
                .act((waiting, _, _) -> {
                  throw new IllegalStateException(waiting);
                }))
        .hasMessageContaining("2 before node4 was drained");
  }

  @Test
  void whatTheOperatorCordonsWhileWorkloadsAreWaitedForStaysCordoned() {
    web(2, 2);
    cordon().act((_, _, _) -> {});
    drainWeb();
    web(1, 2);
    assertThatThrownBy(TurnCordonTest::giveBack).hasMessageContaining("1 ready");
    api.pods().cordon("node4");
    web(2, 2);

    uncordon().act((_, _, _) -> {});

    assertThat(live().unschedulable()).isTrue();
    assertThat(uncordon().check()).isTrue();
  }

  @Test
  void theLastReadyPodStopsTheRunAndItsNodeTakesPodsAgain() {
    FakeWorkloads shop = new FakeWorkloads(fake).deployment("shop", 2);
    shop.pod("shop", "a", "node4", true).pod("shop", "b", "node4", true);
    cordon().act((_, _, _) -> {});
    TurnAction.Drain drain =
        new TurnAction.Drain(
            "node4", new TurnGoal.Upgrade("v1.36.3"), new Eviction(false, false, 1));

    StepException failure =
        catchThrowableOfType(
            StepException.class,
            () -> new TurnDrain(api, FakeWorkloads.gate(api), drain).act((_, _, _) -> {}));

    assertThat(shop.left()).containsExactly("shop-5d-b");
    assertThat(failure)
        .hasMessageContaining("Deployment default/shop has no ready pod that could take over");
    assertThat(failure.next().inWords(Operator.unknown()))
        .contains("--accept-downtime default/shop");
    assertThat(drain.setsAside(failure.code())).isFalse();
    assertThat(live().unschedulable()).isFalse();
  }

  @Test
  void aWorkloadWhoseDowntimeIsAcceptedIsNotWaitedFor() {
    web(2, 2);
    cordon().act((_, _, _) -> {});
    drainWeb();
    web(0, 2);

    new DrainedWorkloads(api, "node4", Set.of("default/web"), Duration.ZERO)
        .endTurn((_, _, _) -> {});

    assertThat(uncordon().check()).isTrue();
  }
}
