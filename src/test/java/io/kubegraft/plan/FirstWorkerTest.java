package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.cluster.node.NodeModel.ModelFile;
import io.kubegraft.cluster.node.Site;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.node.FirstWorker;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.MadeFile;
import io.kubegraft.plan.step.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A cluster of control planes alone, k8s-node1, gets k8s-node6.
class FirstWorkerTest {
  private static final String NGINX = "docker.io/library/nginx:1.28.2-alpine";

  private final Clusters cluster = new Clusters().read().seen("k8s-node6", 16);
  private List<String> images = List.of("k8s.gcr.io/pause:3.2", NGINX);
  private Optional<String> asked = Optional.of("https://127.0.0.1:6443");
  private ClusterSpec spec = Specs.workers("k8s-node6 ip=10.200.70.16");

  private Plan plan() {
    cluster.nodes.remove("k8s-node4");
    cluster.nodes.remove("k8s-node5");
    cluster.models.remove("k8s-node4");
    cluster.models.put("k8s-node1", model());
    return Planner.plan(spec, cluster.state(), cluster.models(), Scope.everything());
  }

  private NodeModel model() {
    return new NodeModel(
        "k8s-node1",
        "k8s-node1",
        List.of(file("/usr/local/bin/kubelet"), file("/etc/bash_completion.d/kubectl.sh")),
        Map.of(),
        "containerd.service",
        images,
        List.of("k8s.gcr.io/pause:3.2", "k8s.gcr.io/kube-apiserver:v1.20.2"),
        "https://10.200.70.11:6443",
        Optional.of("kind: JoinConfiguration"),
        "/usr/local/bin",
        List.of(),
        NodeModel.Settings.NONE,
        new NodeModel.Kubelet(
            "KUBELET_HOSTNAME=\"--hostname-override=k8s-node1\"\n",
            Clusters.KUBELET_UNIT,
            "v1.20.2",
            false),
        Optional.of(
            new NodeModel.OfControlPlane(List.of("k8s.gcr.io/kube-apiserver:v1.20.2"), asked)),
        Site.NONE);
  }

  private static ModelFile file(String path) {
    return new ModelFile(path, ModelFile.Kind.FILE, "755", "root", "root", 9, Optional.empty());
  }

  private static <T extends Action> T action(Plan plan, Class<T> kind) {
    return plan.steps().stream()
        .map(Step::action)
        .filter(kind::isInstance)
        .map(kind::cast)
        .findFirst()
        .orElseThrow(() -> new AssertionError(plan.toString()));
  }

  private static List<String> made(Plan plan) {
    return action(plan, Action.CopyNodeFiles.class).made().stream()
        .map(made -> made.file().path())
        .toList();
  }

  private static String notes(Plan plan) {
    return plan.notes().toString();
  }

  @Test
  void itGetsALocalProxyAndNothingThatOnlyAControlPlaneHas() {
    Plan plan = plan();

    assertThat(plan.leftOut()).isEmpty();
    Action.CopyNodeFiles files = action(plan, Action.CopyNodeFiles.class);
    assertThat(files.files().stream().map(file -> file.path() + " of " + file.from()))
        .containsExactly(
            "/usr/local/bin/kubelet of k8s-node1",
            "/etc/nginx/nginx.conf of kubegraft",
            "/etc/kubernetes/manifests/nginx-proxy.yml of kubegraft");
    assertThat(files.taints()).isEmpty();
    assertThat(action(plan, Action.LoadImages.class).needed())
        .containsExactlyInAnyOrder("k8s.gcr.io/pause:3.2", NGINX);
    assertThat(action(plan, Action.FollowSiblings.class).server())
        .isEqualTo("https://localhost:6443");
    assertThat(notes(plan)).doesNotContain("proxy").doesNotContain("at https");
  }

  @Test
  void anImageThatTheControlPlaneHasNotIsNamedWithWhatToDo() {
    images = List.of("k8s.gcr.io/pause:3.2", "docker.io/bitnami/nginx:2");

    Plan plan = plan();

    assertThat(action(plan, Action.LoadImages.class).notLent()).contains(NGINX);
    assertThat(notes(plan)).contains("needs the image " + NGINX).contains("crictl pull");
  }

  /// Kubespray's `loadbalancer_apiserver_localhost: false`.
  @Test
  void whereKubeProxyAsksOneControlPlaneSoDoesTheKubeletAndTheOperatorIsTold() {
    asked = Optional.of("https://10.200.70.11:6443");

    Plan plan = plan();

    assertThat(made(plan)).isEmpty();
    assertThat(action(plan, Action.FollowSiblings.class).server())
        .isEqualTo("https://10.200.70.11:6443");
    assertThat(notes(plan)).contains("only at https://10.200.70.11:6443");
  }

  @Test
  void aLoadBalancerTakesThePlaceOfTheProxy() {
    cluster.endpoint = Optional.of("10.200.70.9:8443");
    cluster.seen("k8s-node6", 16, facts -> facts.reaches.put("10.200.70.9:8443", Reach.OPEN));
    asked = Optional.empty();

    Plan plan = plan();

    assertThat(made(plan)).isEmpty();
    assertThat(action(plan, Action.FollowSiblings.class).server())
        .isEqualTo("https://10.200.70.9:8443");
    assertThat(notes(plan)).doesNotContain("only at");
  }

  /// The control plane's own API server listens there, which is no reason to keep a host out that
  /// needs no proxy.
  @ParameterizedTest
  @CsvSource({"https://127.0.0.1:6443,false", "https://10.200.70.11:6443,true"})
  void thePortOfTheProxyMustBeFreeWhereThereIsOne(String server, boolean fit) {
    asked = Optional.of(server);
    cluster
        .seen("k8s-node1", 11, facts -> facts.listening = java.util.Set.of(22, 6443, 8081))
        .seen("k8s-node6", 16, facts -> facts.listening = java.util.Set.of(22, 6443, 8081));

    assertThat(plan().leftOut().isEmpty()).isEqualTo(fit);
  }

  @Test
  void itsProxyLearnsOfControlPlanesThatJoinInTheSameRun() {
    spec =
        Specs.of(
            """
            [kube_control_plane]
            k8s-node1 ip=10.200.70.11
            k8s-node2 ip=10.200.70.12
            [etcd]
            k8s-node1
            [kube_node]
            k8s-node6 ip=10.200.70.16
            """);
    cluster.seen("k8s-node2", 12);

    Plan plan = plan();

    assertThat(plan.leftOut()).isEmpty();
    assertThat(
            plan.steps().stream()
                .filter(step -> step.action() instanceof Action.CopyNodeFiles)
                .filter(step -> step.host().equals("k8s-node6"))
                .flatMap(step -> ((Action.CopyNodeFiles) step.action()).made().stream())
                .map(MadeFile::text))
        .anyMatch(text -> text.contains("server 10.200.70.11:6443;"));
    assertThat(plan.steps())
        .filteredOn(step -> step.action() instanceof ControlPlaneAction.UpdateProxy)
        .singleElement()
        .satisfies(step -> {
          assertThat(step.host()).isEqualTo("k8s-node6");
          assertThat(((ControlPlaneAction.UpdateProxy) step.action()).servers())
              .containsExactly("10.200.70.11:6443", "10.200.70.12:6443");
        });
  }

  @Test
  void whatKubesprayUpTo226HadControlPlanesReserveBecomesWhatItHadWorkersReserve() {
    String others = "maxPods: 110\n%sresolvConf: \"/etc/resolv.conf\"\n";

    assertThat(
            FirstWorker.reserving(
                others.formatted(
                    """
                    kubeReserved:
                      cpu: 200m
                      memory: 512Mi
                    systemReserved:
                      cpu: "250m"
                      memory: 256Mi
                    """)))
        .isEqualTo(
            others.formatted(
                """
                kubeReserved:
                  cpu: 100m
                  memory: 256Mi
                systemReserved:
                  cpu: "500m"
                  memory: 512Mi
                """));
    for (String same :
        List.of(
            "kubeReserved:\n  cpu: 300m\n  memory: 512Mi\n",
            "kubeReserved:\n  cpu: 200m\n  memory: 512Mi\n  pid: \"1000\"\n")) {
      assertThat(FirstWorker.reserving(others.formatted(same))).isEqualTo(others.formatted(same));
    }
  }
}
