package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.controlplane.Derived.Service;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.plan.grow.HostsToRead;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Outdated;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What `status` calls drift, `apply` mends.
class RepairsTest {
  private static final List<Service> RUNS = List.of(new Service("kubelet.service", true, true));

  private final Clusters cluster = new Clusters().read();
  private final Map<String, OnHost> hosts = new HashMap<>();
  private String clusterInfo = "https://10.200.70.11:6443";
  private Scope scope = Scope.everything();

  RepairsTest() {
    for (String worker : List.of("k8s-node4", "k8s-node5")) {
      worker(worker, List.of("10.200.70.11:6443"), "https://localhost:6443", RUNS);
    }
  }

  @Test
  void aClusterInWhichAllFollowsNeedsNothing() {
    assertThat(plan().nothingToDo()).isTrue();
    assertThat(plan().notes()).isEmpty();
  }

  @Test
  void aLocalProxyThatLacksAControlPlaneOrNamesAnotherIsPutRight() {
    worker("k8s-node5", List.of("10.200.70.19:6443"), "https://localhost:6443", RUNS);

    assertThat(plan().steps())
        .singleElement()
        .satisfies(step -> {
          assertThat(step.id()).isEqualTo("proxy/k8s-node5");
          assertThat(step.action())
              .isEqualTo(new ControlPlaneAction.UpdateProxy(List.of("10.200.70.11:6443")));
          assertThat(step.why())
              .contains("it does not list 10.200.70.11")
              .contains("it points to 10.200.70.19:6443");
        });
  }

  @Test
  void aKubeletThatIsStoppedIsStartedAndOneThatWouldNotStartAtBootIsEnabled() {
    worker(
        "k8s-node4",
        List.of("10.200.70.11:6443"),
        "https://localhost:6443",
        List.of(new Service("kubelet.service", false, true)));
    worker(
        "k8s-node5",
        List.of("10.200.70.11:6443"),
        "https://localhost:6443",
        List.of(new Service("kubelet.service", true, false)));

    assertThat(plan().steps())
        .extracting(Step::host, Step::action)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple(
                "k8s-node4", new Action.EnableService("kubelet.service", false)),
            org.assertj.core.groups.Tuple.tuple(
                "k8s-node5", new Action.EnableService("kubelet.service", true)));
  }

  @Test
  void aKubeletThatAsksAServerThatIsGoneIsPointedToTheApi() {
    cluster.node("k8s-node5", 15, Map.of(), List.of(), new Health.Unhealthy("NotReady"));
    worker("k8s-node5", List.of(), "https://10.200.70.19:6443", RUNS);

    assertThat(plan().steps())
        .extracting(Step::action)
        .containsExactly(
            new ControlPlaneAction.Kubeconfigs(
                Map.of("/etc/kubernetes/kubelet.conf", "https://10.200.70.11:6443")));
  }

  @Test
  void clusterInfoThatLeadsNowhereLeadsToTheApi() {
    clusterInfo = "https://10.200.70.19:6443";

    assertThat(plan().steps())
        .extracting(Step::action)
        .containsExactly(new ControlPlaneAction.ClusterInfo("https://10.200.70.11:6443"));
  }

  @Test
  void anApiServerThatAsksAMemberThatIsGoneIsTold() {
    cluster.server(
        "k8s-node1", 11, List.of("https://10.200.70.11:2379", "https://10.200.70.19:2379"));

    assertThat(plan().steps())
        .extracting(Step::id, Step::why)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple(
                "apiserver/k8s-node1",
                "it lists an etcd member that is gone; it is the only API server: the API is down for"
                    + " a few seconds while it restarts"));
  }

  @Test
  void aNodeThatWasMarkedIsLookedAtAndUnmarkedWhenItsFilesAreRight() {
    cluster.node("k8s-node5", 15, Map.of(Outdated.LABEL, ""), List.of());
    worker("k8s-node5", List.of("10.200.70.19:6443"), "https://localhost:6443", RUNS);

    assertThat(plan().steps())
        .extracting(Step::id)
        .containsExactly("proxy/k8s-node5", "unmark/k8s-node1");
    assertThat(plan().steps().getLast().after()).containsExactly("proxy/k8s-node5");
  }

  @Test
  void whereSomebodyIsNewOnlyMarkedNodesAreLookedAt() {
    assertThat(inService("1-start.ini")).containsExactly("k8s-node1", "k8s-node4", "k8s-node5");
    assertThat(inService("2-add-worker.ini")).isEmpty();

    cluster.node("k8s-node5", 15, Map.of(Outdated.LABEL, ""), List.of());
    assertThat(inService("2-add-worker.ini")).containsExactly("k8s-node5");
  }

  @Test
  void aLimitIsKept() {
    worker("k8s-node4", List.of("10.200.70.19:6443"), "https://localhost:6443", RUNS);
    scope = new Scope(Optional.of(Set.of("k8s-node5")), Optional.empty());

    assertThat(inService("1-start.ini")).containsExactly("k8s-node5");
  }

  @Test
  void aWorkerThatIsDownWhileControlPlanesComeIsMarkedBeforeTheyAreProven() {
    cluster.seen("k8s-node2", 12).seen("k8s-node3", 13);
    cluster.node("k8s-node5", 15, Map.of(), List.of(), new Health.Unhealthy("NotReady"));

    Plan plan =
        Planner.plan(
            Specs.example("3-add-control-plane.ini"), cluster.state(), cluster.models(), scope);

    Step mark =
        plan.steps().stream()
            .filter(step -> step.id().equals("mark/k8s-node1"))
            .findFirst()
            .orElseThrow();
    assertThat(mark.action())
        .isEqualTo(new ControlPlaneAction.MarkOutdated(List.of("k8s-node5"), true));
    assertThat(plan.steps())
        .filteredOn(step -> step.id().startsWith("verify/"))
        .hasSize(2)
        .allMatch(step -> step.after().contains(mark.id()));
  }

  @Test
  void whatCanNotBeReadOrChangedIsNamedAndNotCalledUpToDate() {
    hosts.put("k8s-node4", new OnHost.NotSeen("no route to host"));
    hosts.put(
        "k8s-node5",
        new OnHost.Files(
            List.of("10.200.70.11:6443", "10.200.70.19:6443"), Map.of(), Map.of(), Map.of(), true));

    assertThat(plan().steps())
        .extracting(Step::action)
        .containsExactly(
            new ControlPlaneAction.HaproxyServers(Map.of("k8s-node1", "10.200.70.11:6443")));
    assertThat(plan().notes())
        .extracting(Note::text)
        .containsExactly(
            "the files of k8s-node4 were not checked: no route to host. Run kubegraft apply again"
                + " when it can be reached");
  }

  private void worker(String host, List<String> upstreams, String kubelet, List<Service> services) {
    hosts.put(
        host,
        new OnHost.Files(
            upstreams,
            Map.of("/etc/kubernetes/kubelet.conf", kubelet),
            Map.of(),
            Map.of(),
            false,
            services,
            ApiFront.NONE));
  }

  private Set<String> inService(String example) {
    return HostsToRead.inService(Specs.example(example), cluster.state(), scope);
  }

  private Plan plan() {
    return Planner.plan(
        Specs.example("1-start.ini"),
        cluster.state(),
        cluster.models(),
        scope,
        new HostReferences(Optional.of(clusterInfo), Optional.empty(), hosts, List.of()));
  }
}
