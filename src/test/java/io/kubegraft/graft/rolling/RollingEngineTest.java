package io.kubegraft.graft.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.WorkloadPolicy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Steps whose own work succeeds, on a host and a cluster that the test then changes.
@Timeout(60)
class RollingEngineTest extends AgainstFakeApi {
  private static final Work.Progress QUIET = (_, _, _) -> {};

  /// Ends a wait of the host's components at its first look.
  private static final Work.Progress IMPATIENT =
      (text, _, _) -> {
        throw new IllegalStateException(text);
      };

  private final List<String> down = new ArrayList<>();
  private RootedHost host;
  private FakeWorkloads cluster;
  private RollingEngine engine;

  @BeforeEach
  void aWorker(@TempDir Path root) {
    host = new RootedHost("w1", root);
    host.tool("systemctl", "case $1 in " + RootedHost.MAIN_PID + " esac");
    host.service("kubelet", 700, 900);
    host.service("containerd", 600, 900);
    node("v1.35.4");
    cluster = new FakeWorkloads(fake).deployment("shop", 2).pod("shop", "a", "w1", true);
    engine =
        new RollingEngine(
            api,
            FakeWorkloads.terms(new WorkloadPolicy(false, Set.of(), 1)),
            name -> name,
            _ -> down);
  }

  private static void node(String version) {
    fake.put(
        "/api/v1/nodes/w1",
        """
        {"metadata": {"name": "w1", "creationTimestamp": "2020-01-01T00:00:00Z"}, "spec": {},
         "status": {"nodeInfo": {"kubeletVersion": "%s"}, "conditions": [{"type": "Ready", "status": "True"}]}}
        """
            .formatted(version));
  }

  private Work restart(Runnable effect) {
    Step step =
        new StepList()
            .in(Phase.NODE_CERTIFICATES)
            .add(
                "w1",
                new CertificateAction.RestartApiServer(),
                new Disruption.Restarts("kubelet", "w1"),
                "",
                List.of());
    return engine.around(
        step,
        host,
        Work.of(_ -> {
          effect.run();
          return "restarted";
        }));
  }

  @ParameterizedTest
  @ValueSource(strings = {"kubelet", "containerd"})
  void aComponentThatHasOnlyJustStartedDoesNotPass(String name) {
    Work work = restart(() -> host.service(name, 701, 4));

    assertThatThrownBy(() -> work.act(IMPATIENT))
        .hasMessage("waiting: w1: %s has not stayed up for 5 s", name);

    assertThat(work.act((_, _, _) -> host.service(name, 701, 5))).isEqualTo("restarted");
  }

  @Test
  void aKubeletThatHasRestartedSinceItsStepMustStayUpForLongerAtTheEnd() {
    restart(() -> host.service("kubelet", 701, 6)).act(IMPATIENT);
    engine.recheck(host).act(IMPATIENT);

    host.service("kubelet", 702, 9);

    assertThatThrownBy(() -> engine.recheck(host).act(IMPATIENT))
        .hasMessageContaining("not stayed up for 30 s");
  }

  @Test
  void theStepEndsOnlyWhenThePodsAreReadyAgain() {
    assertThatThrownBy(() -> restart(() -> cluster.pod("shop", "a", "w1", false)).act(QUIET))
        .hasMessageContaining("pod default/shop-5d-a is not ready again");
  }

  @Test
  void onlyAKubeletBefore135WaitsForASecondReadyPod() {
    Work work = restart(() -> {});
    assertThat(work.awaitTurn(QUIET)).isFalse();

    node("v1.34.3");

    assertThatThrownBy(() -> work.awaitTurn(QUIET))
        .hasMessageContaining("Deployment default/shop has no ready pod");
  }

  @Test
  void anUnannouncedOutageHoldsTheNextNodeUnlessTheServiceWasScaledToZero() {
    for (String name : List.of("shop", "scaled")) {
      fake.put(
          "/api/v1/namespaces/default/services/" + name,
          "{\"spec\": {\"selector\": {\"app\": \"%s\"}}}".formatted(name));
    }
    down.add("default/scaled");
    assertThat(restart(() -> {}).awaitTurn(QUIET)).isFalse();

    down.add("default/shop");

    assertThat(restart(() -> {}).awaitTurn((_, _, _) -> down.clear())).isTrue();
  }

  @Test
  void noRunSucceedsWhileClusterDnsIsDown() {
    dns(true);
    restart(() -> {}).awaitTurn(QUIET);

    dns(false);

    assertThatThrownBy(() -> engine.recheck(host).act(QUIET))
        .hasMessageContaining("cluster DNS has no ready pod");
  }

  private static void dns(boolean ready) {
    fake.put(
        "/api/v1/namespaces/kube-system/pods/coredns",
        """
        {"metadata": {"namespace": "kube-system", "name": "coredns", "labels": {"k8s-app": "kube-dns"}},
         "spec": {}, "status": {"conditions": [%s]}}
        """
            .formatted(FakeWorkloads.ready(ready)));
  }

  @Test
  void noRunSucceedsWhileADaemonSetThatWasReadyOnItsNodeIsDown() {
    fake.put(
        FakeWorkloads.APPS + "daemonsets/agent",
        """
        {"metadata": {"namespace": "default", "name": "agent"}, "spec": {"template": {"spec": {}}}, "status": {}}
        """);
    cluster.pod("agent", "DaemonSet", "agent", "x", "w1", FakeWorkloads.ready(true));
    restart(() -> {}).awaitTurn(QUIET);

    cluster.pod("agent", "DaemonSet", "agent", "x", "w1", FakeWorkloads.ready(false));

    assertThatThrownBy(() -> engine.recheck(host).act(QUIET))
        .hasMessageContaining("DaemonSet default/agent has no ready pod on w1");
  }
}
