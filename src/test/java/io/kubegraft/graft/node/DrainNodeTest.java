package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kubegraft.graft.rolling.FakeWorkloads;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.api.Attachments;
import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.RemovalAction.Drain;
import io.kubegraft.problem.Operator;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrainNodeTest {
  private static final String PODS = "/api/v1/namespaces/default/pods/";

  @TempDir private static Path folder;
  private static FakeApi api;

  @BeforeAll
  static void open() {
    api = new FakeApi(folder);
  }

  @AfterAll
  static void close() {
    api.close();
  }

  @BeforeEach
  void clear() {
    api.clear();
    api.put("/version", "{\"major\":\"1\",\"minor\":\"35+\",\"gitVersion\":\"v1.35.4\"}");
  }

  @Test
  void podsOfControllersAreEvictedAndThoseOfTheNodeStay() {
    pod("web", "ReplicaSet");
    pod("proxy", "DaemonSet");

    DrainNode drain = drain(5);
    assertThat(drain.check()).isFalse();
    assertThat(drain.act((_, _, _) -> {})).isEqualTo("1 pod evicted");
    drain.verify((_, _, _) -> {});

    assertThat(api.paths(PODS)).containsExactly(PODS + "proxy");
    assertThat(api.calls()).contains("POST " + PODS + "web/eviction");
    assertThat(api.calls()).noneMatch(call -> call.startsWith("DELETE"));
  }

  @Test
  void anEvictionThatABudgetRefusesIsNeverForcedAndThePodIsNamed() {
    pod("web", "ReplicaSet");
    api.refusing(call ->
        call.endsWith("/eviction") ? Optional.of(new FakeApi.Refusal(429, 0)) : Optional.empty());

    assertThatThrownBy(() -> drain(1).act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("1 pod is not gone yet: default/web; not evicted: default/web");
    assertThat(api.paths(PODS)).containsExactly(PODS + "web");
  }

  /// 403: its namespace is being deleted. 500: two budgets cover it, or a webhook fails.
  @ParameterizedTest
  @ValueSource(ints = {403, 409, 500, 503})
  void aPodThatCannotBeEvictedHoldsUpNoOther(int status) {
    pod("a-stuck", "ReplicaSet");
    pod("b-free", "ReplicaSet");
    pod("c-free", "ReplicaSet");
    api.refusing(call ->
        call.endsWith("a-stuck/eviction")
            ? Optional.of(new FakeApi.Refusal(status, 0))
            : Optional.empty());

    assertThatThrownBy(() -> drain(1).act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("not evicted: default/a-stuck: it returns " + status);
    assertThat(api.paths(PODS)).containsExactly(PODS + "a-stuck");
  }

  @Test
  void attachedVolumesOfTheWholeClusterAreListedOnceAndThenAskedForByName() {
    api.put(
        "/apis/storage.k8s.io/v1/volumeattachments/a",
        "{\"metadata\":{\"name\":\"a\"},\"spec\":{%s,\"source\":{\"persistentVolumeName\":\"pv1\"}}}"
            .formatted(NODE));

    Attachments attachments = api.api().pods().attachments("node6");

    assertThat(attachments.left(List.of())).containsExactly("pv1");
    assertThat(attachments.left(List.of())).containsExactly("pv1");
    assertThat(api.calls())
        .containsOnlyOnce("GET /apis/storage.k8s.io/v1/volumeattachments")
        .contains("GET /apis/storage.k8s.io/v1/volumeattachments/a");
  }

  @Test
  void aPodWithoutAControllerThatCameAfterThePlanStopsItBeforeTheFirstEviction() {
    pod("web", "ReplicaSet");
    api.put(PODS + "alone", "{\"metadata\":{%s},\"spec\":{%s}}".formatted(named("alone"), NODE));

    assertThatThrownBy(() -> drain(5).act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("nothing was evicted")
        .hasMessageContaining("default/alone (--force)");
    assertThat(api.paths(PODS)).hasSize(2);
  }

  @Test
  void aVolumeThatIsStillAttachedIsWaitedFor() {
    api.put(
        "/apis/storage.k8s.io/v1/volumeattachments/a",
        "{\"metadata\":{\"name\":\"a\"},\"spec\":{%s,\"source\":{\"persistentVolumeName\":\"pv1\"}}}"
            .formatted(NODE));

    assertThat(drain(1).check()).isFalse();
    assertThatThrownBy(() -> drain(1).act((_, _, _) -> {}))
        .hasMessageContaining("volumes are still attached: pv1");
  }

  @Test
  void aVolumeOfAPodThatStaysIsNotWaitedFor() {
    api.put(
        "/apis/storage.k8s.io/v1/volumeattachments/a",
        "{\"metadata\":{\"name\":\"a\"},\"spec\":{%s,\"source\":{\"persistentVolumeName\":\"pv1\"}}}"
            .formatted(NODE));
    api.put(
        "/api/v1/namespaces/default/persistentvolumeclaims/logs",
        "{\"metadata\":{%s},\"spec\":{\"volumeName\":\"pv1\"}}".formatted(named("logs")));
    pod(
        "collector",
        "DaemonSet",
        ",\"volumes\":[{\"name\":\"v\",\"persistentVolumeClaim\":{\"claimName\":\"logs\"}}]");

    assertThat(drain(1).check()).isTrue();
  }

  @Test
  void aPodThatItsControllerPutsOnTheCordonedNodeAgainStaysThere() {
    String everywhere = ",\"tolerations\":[{\"operator\":\"Exists\"}]";
    pod("operator-1", "ReplicaSet", everywhere);
    api.refusing(call -> {
      if (call.endsWith("operator-1/eviction")) {
        pod("operator-2", "ReplicaSet", everywhere);
      }
      return Optional.empty();
    });

    DrainNode drain = drain(3);
    assertThat(drain.act((_, _, _) -> {})).isEqualTo("1 pod evicted");
    drain.verify((_, _, _) -> {});

    assertThat(api.paths(PODS)).containsExactly(PODS + "operator-2");
  }

  @Test
  void eachPodThatIsStillThereHasItsCauseAndTheAdviceFitsIt() {
    node("True");
    ending("held", "2020-01-01T00:00:00Z", 0, "\"example.org/backup\"");
    ending("slow", "2999-01-01T00:00:00Z", 3600, "");
    ending("stuck", "2020-01-01T00:00:00Z", 30, "");

    StepException failed = failedDrain();

    assertThat(failed.getMessage())
        .contains(
            "default/held: it has terminated, and is held by finalizer example.org/backup",
            "default/slow: its grace period of 3600 s lasts until 2999-01-01T00:00:00Z",
            "default/stuck: its grace period is over, and the kubelet has not terminated it");
    assertThat(failed.next().inWords(Operator.unknown()))
        .startsWith("kubectl -n default patch pod held --type=merge")
        .contains("--drain-timeout 3660", "kubectl -n default describe pod stuck")
        .doesNotContain("poddisruptionbudgets", "--offline");
  }

  @Test
  void aDeadKubeletIsNamedAndNotTheGracePeriod() {
    node("Unknown");
    ending("web", "2999-01-01T00:00:00Z", 30, "");

    StepException failed = failedDrain();

    assertThat(failed.getMessage())
        .contains("default/web: no kubelet can terminate it, the node is NotReady");
    assertThat(failed.next().inWords(Operator.unknown())).contains("--offline");
  }

  @Test
  void aNodeDoesNotLeaveWhileAnEvictedPodHasNoReadyReplacement() {
    new FakeWorkloads(api)
        .deployment("shop", 1)
        .pod("shop", "a", "node6", true)
        .pod("shop", "b", "node5", false);

    StepException failed =
        catchThrowableOfType(StepException.class, () -> drain(1).act((_, _, _) -> {}));

    assertThat(failed).hasMessageContaining("no ready replacement: default/shop");
    assertThat(failed.next().inWords(Operator.unknown()))
        .contains("uncordon node6", "--accept-downtime default/shop");
  }

  @Test
  void aReplicaThatHasNoPlaceWithOneNodeLessIsNotWaitedFor() {
    new FakeWorkloads(api)
        .deployment("shop", 2)
        .pod("shop", "a", "node6", true)
        .pod("shop", "b", "node5", true)
        .unschedulable("shop", "c");

    assertThat(drain(1).act((_, _, _) -> {})).isEqualTo("1 pod evicted");
  }

  /// The fake deletes what is evicted; the API keeps a pod that is ending.
  private static StepException failedDrain() {
    api.refusing(call ->
        call.endsWith("/eviction") ? Optional.of(new FakeApi.Refusal(404, 0)) : Optional.empty());
    return catchThrowableOfType(StepException.class, () -> drain(1).act((_, _, _) -> {}));
  }

  private static void node(String ready) {
    api.put(
        "/api/v1/nodes/node6",
        """
        {"metadata": {"name": "node6", "creationTimestamp": "2020-01-01T00:00:00Z"}, "spec": {},
         "status": {"conditions": [{"type": "Ready", "status": "%s"}]}}
        """
            .formatted(ready));
  }

  private static void ending(String name, String until, int grace, String finalizers) {
    api.put(
        PODS + name,
        """
        {"metadata": {%s, "uid": "%s", "deletionTimestamp": "%s", "deletionGracePeriodSeconds": %d,
          "finalizers": [%s], "ownerReferences": [{"kind": "Job", "name": "x", "controller": true}]},
         "spec": {%s}}
        """
            .formatted(named(name), name, until, grace, finalizers, NODE));
  }

  private static final String NODE = "\"nodeName\":\"node6\"";

  private static String named(String name) {
    return "\"name\":\"" + name + "\",\"namespace\":\"default\"";
  }

  private static void pod(String name, String owner) {
    pod(name, owner, "");
  }

  /// @param more of its spec
  private static void pod(String name, String owner, String more) {
    api.put(
        PODS + name,
        "{\"metadata\":{%s,\"uid\":\"%s\",\"ownerReferences\":[{\"kind\":\"%s\",\"name\":\"x\",\"controller\":true}]},\"spec\":{%s%s}}"
            .formatted(named(name), name, owner, NODE, more));
  }

  private static DrainNode drain(int seconds) {
    KubeApi client = api.api();
    return new DrainNode(
        client,
        FakeWorkloads.gate(client),
        new Drain("node6", new Eviction(false, false, seconds)));
  }
}
