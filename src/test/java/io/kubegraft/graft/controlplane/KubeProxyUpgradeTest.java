package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.release.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class KubeProxyUpgradeTest extends AgainstFakeApi {
  private static final String SET = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy";
  private static final String IMAGE = "own.example/kube-proxy:";
  private static final String OLD = "v1.35.4";
  private static final String NEW = "v1.36.3";
  private static final String RUNS = "{\"running\": {}}";
  private static final String ENDS = "{\"waiting\": {\"reason\": \"CrashLoopBackOff\"}}";

  private static KubeProxyUpgrade upgrade(int seconds) {
    return new KubeProxyUpgrade(api, Version.parse(NEW).orElseThrow(), Duration.ofSeconds(seconds));
  }

  @BeforeEach
  void threeNodes() {
    set("RollingUpdate");
    for (String node : List.of("a", "b", "c")) {
      node(node, "True");
      pod(node, OLD, RUNS, 0);
    }
  }

  private static void set(String strategy) {
    fake.put(
        SET,
        """
        {"kind": "DaemonSet", "apiVersion": "apps/v1", "metadata": {"name": "kube-proxy"},
         "status": {"desiredNumberScheduled": 3},
         "spec": {"selector": {"matchLabels": {"k8s-app": "kube-proxy"}}, "updateStrategy": {"type": "%s"},
          "template": {"spec": {"containers": [{"image": "own.example/kube-proxy:%s"}]}}}}
        """
            .formatted(strategy, OLD));
  }

  private static void node(String name, String ready) {
    fake.put(
        "/api/v1/nodes/" + name,
        """
        {"kind": "Node", "apiVersion": "v1", "spec": {},
         "metadata": {"name": "%s", "creationTimestamp": "2026-01-01T00:00:00Z"},
         "status": {"conditions": [{"type": "Ready", "status": "%s"}]}}
        """
            .formatted(name, ready));
  }

  private static void pod(String node, String version, String state, int restarts) {
    fake.put(
        "/api/v1/namespaces/kube-system/pods/kube-proxy-" + node,
        """
        {"kind": "Pod", "apiVersion": "v1",
         "metadata": {"name": "kube-proxy-%1$s", "labels": {"k8s-app": "kube-proxy"}},
         "spec": {"nodeName": "%1$s", "containers": [{"image": "own.example/kube-proxy:%2$s"}]},
         "status": {"conditions": [{"type": "Ready", "status": "%3$s"}],
          "containerStatuses": [{"restartCount": %4$d, "state": %5$s}]}}
        """
            .formatted(node, version, state.equals(RUNS) ? "True" : "False", restarts, state));
  }

  private static boolean isNew() {
    return fake.get(SET).path("spec").toString().contains(NEW);
  }

  /// As the DaemonSet would: these nodes get the image of its template.
  private static void replacing(String state, boolean restarts, String... nodes) {
    fake.beforeAnswer(_ -> {
      for (String node : nodes) {
        pod(node, isNew() ? NEW : OLD, isNew() ? state : RUNS, restarts ? fake.calls().size() : 0);
      }
    });
  }

  private static Optional<String> roll(int seconds) {
    return upgrade(seconds).roll(IMAGE + NEW, (_, _, _) -> {});
  }

  @Test
  void twoNewPodsThatRunAreEnough() {
    replacing(RUNS, false, "a", "b");

    assertThat(roll(30)).isEmpty();
    assertThat(api.kubeProxy().image()).contains(IMAGE + NEW);
    assertThat(fake.get(SET).toString()).doesNotContain(OLD);
  }

  @Test
  void anImageOnTrialIsNotYetWhatKubeProxyHasSoTheNextRunPlansItAgain() {
    api.kubeProxy().beginTrial(IMAGE + NEW);

    assertThat(isNew()).isTrue();
    assertThat(api.kubeProxy().image()).contains(IMAGE + OLD);
  }

  @Test
  void aTrialThatWasCutOffIsEndedBeforeAnApiServerGoesOn() {
    api.kubeProxy().beginTrial(IMAGE + NEW);
    replacing(ENDS, false, "b");

    assertThatThrownBy(() ->
            new KubeProxyUpgrade(api, Version.parse("v1.37.0").orElseThrow())
                .settle((_, _, _) -> {}))
        .hasMessageContainingAll(
            "kube-proxy v1.36.3 is not running on b",
            "Rolled back to own.example/kube-proxy:" + OLD);
    assertThat(fake.get(SET).toString()).doesNotContain(NEW);
  }

  @Test
  void anImageThatSomebodyElseHasSetSinceIsNotTakenBack() {
    api.kubeProxy().beginTrial(IMAGE + NEW);
    api.kubeProxy().setImage(IMAGE + "v1.36.9");
    pod("b", NEW, ENDS, 3);

    upgrade(1).settle((_, _, _) -> {});

    assertThat(api.kubeProxy().image()).contains(IMAGE + "v1.36.9");
  }

  @Test
  void oneThatEndsAfterEachStartGetsTheOldImageBack() {
    replacing(ENDS, false, "b");

    assertThatThrownBy(() -> roll(30))
        .hasMessageContainingAll(
            "kube-proxy v1.36.3 is not running on b",
            "Rolled back to own.example/kube-proxy:" + OLD);
    assertThat(isNew()).isFalse();
  }

  @Test
  void beingReadyBetweenTwoRestartsIsNotRunning() {
    replacing(RUNS, true, "a", "b");

    assertThatThrownBy(() -> roll(2)).hasMessageContaining("0 new kube-proxy pods are ready");
    assertThat(isNew()).isFalse();
  }

  @Test
  void aNodeThatIsOffHoldsTheDaemonSetAndIsNamed() {
    node("c", "Unknown");

    assertThat(roll(30)).get().asString().contains("not tested", "the pod on c");
    assertThat(isNew()).isTrue();
  }

  @Test
  void aPodThatWasBrokenBeforeIsNotBlamedOnTheNewImage() {
    pod("a", OLD, ENDS, 9);

    assertThat(roll(30)).get().asString().contains("not tested", "the pod on a");
  }

  @Test
  void podsThatOnlyTheOperatorReplacesAreNotWaitedFor() {
    set("OnDelete");

    assertThat(roll(30)).get().asString().contains("when you delete them");
  }

  @Test
  void theRolloutIsOverWhenEveryNodeHasANewPodThatIsReady() {
    pod("a", NEW, RUNS, 0);
    pod("b", NEW, ENDS, 3);

    assertThatThrownBy(() -> upgrade(1).awaitAll((_, _, _) -> {}))
        .hasMessageContaining("kube-proxy on b, c is not running as v1.36.3");

    api.kubeProxy().setImage(IMAGE + NEW);
    replacing(RUNS, false, "b", "c");
    assertThat(upgrade(30).awaitAll((_, _, _) -> {})).isEmpty();
  }

  @Test
  void aRolloutThatANodeWhichIsOffHoldsIsNamedAndNotWaitedFor() {
    node("c", "Unknown");

    assertThat(upgrade(1).awaitAll((_, _, _) -> {})).get().asString().contains("the pod on c");
  }

  @Test
  void aRunThatContinuesWaitsForTheRolloutOfTheLastVersion() {
    pod("b", "v1.34.1", RUNS, 0);

    assertThatThrownBy(() -> upgrade(1).settle((_, _, _) -> {}))
        .hasMessageContaining("kube-proxy on b has not been replaced by " + OLD);
  }

  @Test
  void noApiServerGetsFourMinorVersionsAheadOfAKubeProxy() {
    set("OnDelete");
    pod("a", "v1.33.1", RUNS, 0);
    pod("b", "v1.32.9", RUNS, 0);

    assertThatThrownBy(() -> upgrade(1).settle((_, _, _) -> {}))
        .hasMessageContaining("kube-proxy on b is more than 3 minor versions older than v1.36.3");
  }
}
