package io.kubegraft.plan;

import static io.kubegraft.plan.Plans.action;
import static io.kubegraft.plan.Plans.assertRefused;
import static io.kubegraft.plan.Plans.before;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.host.WayToApi;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.endpoint.EndpointChange;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Operator;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// An address of the API that outlives every host: who is led to it, and in which order.
class EndpointChangeTest {
  private static final String NEW = "api.example.org:6443";
  private static final String URL = "https://" + NEW;
  private static final String FIRST = "https://10.200.70.11:6443";
  private static final String KUBELET = "/etc/kubernetes/kubelet.conf";

  private final Clusters cluster = new Clusters();
  private final ClusterSpec spec = Specs.example("1-start.ini");
  private final Map<String, OnHost> hosts = new HashMap<>();
  private final Map<String, String> silent = new HashMap<>();
  private final Set<String> own = new HashSet<>();
  private final Map<String, List<String>> images = new HashMap<>();
  private final Map<String, WayToApi> ways = new HashMap<>();
  private boolean local;
  private Set<String> sans = Set.of("kubernetes", "10.200.70.11");
  private Optional<String> kubeProxy = Optional.of(FIRST);
  private String clusterInfo = FIRST;

  EndpointChangeTest() {
    cluster.endpoint = Optional.empty();
    cluster.endpoints = List.of();
    hosts.put(
        "k8s-node1",
        files(
            Map.of(
                "/etc/kubernetes/admin.conf",
                FIRST,
                "/etc/kubernetes/scheduler.conf",
                FIRST,
                KUBELET,
                FIRST)));
    hosts.put("k8s-node4", files(Map.of(KUBELET, FIRST)));
    hosts.put("k8s-node5", files(Map.of(KUBELET, FIRST)));
  }

  private static OnHost files(Map<String, String> kubeconfigs) {
    return new OnHost.Files(List.of(), kubeconfigs, Map.of(), Map.of());
  }

  private Plan plan() {
    return plan(NEW);
  }

  private Plan plan(String endpoint) {
    Derived derived =
        new Derived(
            Map.of(
                "k8s-node1",
                new Derived.Answer(
                    Health.healthy(),
                    "v1.35.4",
                    Optional.of(new Derived.Certificate(sans, Instant.MAX)))),
            Map.of(),
            Optional.of(clusterInfo),
            hosts,
            spec.nodeNames());
    return EndpointChange.plan(
        spec,
        new EndpointChange.Found(cluster.state(), derived, kubeProxy, silent, own, images, ways),
        endpoint,
        local);
  }

  @Test
  void nobodyIsLedThereBeforeEveryCertificateNamesIt() {
    Plan plan = plan();

    assertThat(action(plan, "certificate/k8s-node1"))
        .isInstanceOf(ControlPlaneAction.NameApiServer.class);
    assertThat(plan.steps().subList(1, plan.steps().size()))
        .allSatisfy(step -> assertThat(before(plan, step.id())).contains("certificate/k8s-node1"));
  }

  /// A control plane can join as soon as it is there.
  @Test
  void kubeadmsConfigurationComesWhenAllTheRestIsDone() {
    Plan plan = plan();
    Step last = plan.steps().getLast();

    assertThat(last.id()).isEqualTo("kubeadm-config/k8s-node1");
    assertThat(before(plan, last.id())).hasSize(plan.steps().size() - 1);
  }

  @Test
  void whoAsksItsOwnHostGoesOnDoingSo() {
    hosts.put("k8s-node5", files(Map.of(KUBELET, "https://localhost:6443")));

    Plan plan = plan();

    assertThat(((ControlPlaneAction.FollowEndpoint) action(plan, "endpoint/k8s-node1")).servers())
        .isEqualTo(Map.of("/etc/kubernetes/admin.conf", URL));
    assertThat(plan.steps().stream().map(Step::id)).doesNotContain("endpoint/k8s-node5");
  }

  @Test
  void kubeconfigsOfOtherClustersStay() {
    hosts.put("k8s-node4", files(Map.of("/root/.kube/config", "https://192.0.2.7:6443")));

    assertThat(plan().steps().stream().map(Step::id)).doesNotContain("endpoint/k8s-node4");
  }

  @Test
  void anAddressAtWhichOneHostFindsNobodyChangesNothing() {
    silent.put("k8s-node5", "no response in time");

    assertRefused(plan(), "does not respond at " + NEW + " from k8s-node5: no response in time");
  }

  @Test
  void withLocalProxiesEachHostMeansItselfAndAWorkerHasAProxyBefore() {
    local = true;
    silent.put("k8s-node5", "no such name");
    own.add("k8s-node5");

    Plan plan = plan();

    assertThat(action(plan, "local-proxy/k8s-node4"))
        .isEqualTo(
            new Action.AddLocalProxy(
                List.of("10.200.70.11:6443"), "6443", "docker.io/library/nginx:1.28.2-alpine"));
    assertThat(action(plan, "own-name/k8s-node4"))
        .isEqualTo(new Action.OwnName(List.of("api.example.org"), "6443"));
    assertThat(before(plan, "endpoint/k8s-node4"))
        .contains("certificate/k8s-node1", "local-proxy/k8s-node4", "own-name/k8s-node4");
    assertThat(plan.steps().stream().map(Step::id))
        .contains("own-name/k8s-node1")
        .doesNotContain("local-proxy/k8s-node1", "local-proxy/k8s-node5", "own-name/k8s-node5");
  }

  @Test
  void theImageOfALocalProxyComesFromAWorkerThatHasOne() {
    local = true;
    String image = "reg.local/library/nginx:1.27-alpine";
    images.put("k8s-node4", List.of("a/b:1"));
    images.put("k8s-node5", List.of("a/b:1", image));

    Plan plan = plan();

    assertThat(action(plan, "images/k8s-node4"))
        .isEqualTo(
            new Action.LoadImages(
                "k8s-node5", "linux/amd64", List.of(image), List.of(), List.of()));
    assertThat(before(plan, "local-proxy/k8s-node4")).contains("images/k8s-node4");
    assertThat(((Action.AddLocalProxy) action(plan, "local-proxy/k8s-node5")).image())
        .isEqualTo(image);
    assertThat(plan.steps().stream().map(Step::id)).doesNotContain("images/k8s-node5");
  }

  @Test
  void withLocalProxiesEveryNodeMustBeReached() {
    local = true;
    hosts.put("k8s-node5", new OnHost.NotSeen("no route to host"));

    assertRefused(plan(), "k8s-node5 is not in the inventory, or can't be read");
  }

  @Test
  void localProxiesNeedANameOfTheirOwnAndThePortOfTheApiServers() {
    local = true;

    assertRefused(plan("api.example.org:8443"), "can't be the address of local proxies");
    assertRefused(plan("localhost:6443"), "can't be the address of local proxies");
    assertRefused(plan("10.200.70.99:6443"), "can't be the address of local proxies");
  }

  @Test
  void theAddressOfOneNodeIsNoneThatOutlivesIt() {
    assertRefused(plan("10.200.70.11:6443"), "is node k8s-node1 itself");
  }

  @Test
  void aHostThatCantBeReadIsNamedAndTheOthersGoOn() {
    hosts.put("k8s-node4", new OnHost.NotSeen("no route to host"));

    Plan plan = plan();

    assertThat(plan.leftOut()).singleElement().matches(out -> out.host().equals("k8s-node4"));
    assertThat(plan.steps().stream().map(Step::id)).contains("endpoint/k8s-node5");
  }

  @Test
  void kubeProxyIsLookedAtOnceMoreUntilAllIsDone() {
    kubeProxy = Optional.of(URL);
    assertThat(plan().steps().stream().map(Step::id)).contains("kube-proxy/k8s-node1");

    kubeProxy = Optional.of("https://127.0.0.1:6443");
    assertThat(plan().steps().stream().map(Step::id)).doesNotContain("kube-proxy/k8s-node1");
  }

  @Test
  void aSecondTimeThereIsNothingToDo() {
    cluster.endpoint = Optional.of(NEW);
    cluster.certSans.add("api.example.org");
    sans = Set.of("kubernetes", "api.example.org");
    clusterInfo = URL;
    kubeProxy = Optional.of(URL);
    hosts.replaceAll(
        (host, _) -> files(host.equals("k8s-node1") ? Map.of() : Map.of(KUBELET, URL)));

    assertThat(plan().nothingToDo()).isTrue();
  }

  @Test
  void aConfigMapThatKubeProxyLeftBehindIsNobodysBusiness() {
    cluster.daemonSets.clear();

    assertThat(plan().steps().stream().map(Step::id)).doesNotContain("kube-proxy/k8s-node1");
  }

  private void proxied(String program, String exceptions) {
    ways.put(
        "k8s-node4",
        new WayToApi(
            List.of(new WayToApi.Proxied(program, "no_proxy", exceptions)), Optional.empty()));
  }

  @Test
  void nobodyIsLedToAnEndpointThatItWouldAskAProxyFor() {
    proxied("kubelet", "10.0.0.0/8");
    assertRefused(plan(), "kubelet on k8s-node4 runs with HTTPS_PROXY, and its no_proxy does not");

    local = true;
    proxied("kube-proxy", "127.0.0.1, $(x)");
    assertRefused(plan(), "Services would no longer follow their pods");
    assertThat(plan().refusals().getFirst().next().inWords(Operator.unknown()))
        .contains("no_proxy=127.0.0.1, $(x),api.example.org'");

    proxied("kube-proxy", ".example.org");
    assertThat(plan().refusals()).isEmpty();
  }

  @Test
  void aNameThatTheNextBootTakesAwayIsRefusedOrWrittenForGood() {
    ways.put("k8s-node5", new WayToApi(List.of(), Optional.of("/etc/cloud/templates/h.tmpl")));
    assertRefused(plan(), "on k8s-node5, cloud-init regenerates /etc/hosts");

    local = true;
    own.add("k8s-node5");
    assertThat(plan().steps().stream().map(Step::id)).contains("own-name/k8s-node5");
  }
}
