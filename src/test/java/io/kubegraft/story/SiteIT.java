package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A cluster's life at a site (`lab/lab up --site`): it grows, is upgraded, has its first control
/// plane replaced, and shrinks. Every new node must be as good as the first ones. Kubernetes' own
/// tests judge before and after the growth.
@Story(
    minutes = 50,
    covers = "HostDns|PodProxies|Registries|/site.sh|^lab/.*site|^lab/.*conformance|e2e.sh")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SiteIT {
  private static final String GROWN = "examples/4-add-etcd.ini";
  private static final List<String> FIRST = List.of("k8s-node1", "k8s-node2", "k8s-node3");
  private static final List<String> LATER = List.of("k8s-node2", "k8s-node3", "k8s-node6");
  private static final List<String> WORKERS = List.of("k8s-node4", "k8s-node5");

  /// The host that is a control plane from the growth to the end.
  private static final String STAYS = "k8s-node2";

  private static final Duration SOON = Duration.ofMinutes(2);

  @TempDir static Path state;

  @BeforeAll
  static void site(Lab lab) {
    lab.site();
    lab.kubectl("create", "secret", "generic", "before", "--from-literal=word=written-before");
  }

  @Test
  @Order(1)
  void newControlPlanesAndAWorkerAreAsGoodAsTheFirstNodes(Lab lab) {
    conformance();

    String said = new Kubegraft(lab, state).apply(0, "-i", GROWN).oneLine();

    assertControlPlanes(lab, FIRST);
    for (String node : List.of("k8s-node2", "k8s-node3", "k8s-node6")) {
      assertAsGoodAsTheFirstNodes(lab, node);
    }
    // What only the site's people know the use of is named.
    assertThat(said).contains("mount.scratch", "net.core.somaxconn");
    lab.spreadImages();
    conformance();
  }

  @Test
  @Order(2)
  void anUpgradeKeepsTheSitesSettings(Lab lab, @TempDir Path releases) {
    lab.release("1.36", releases);

    try (Oracle _ = new Oracle(lab)) {
      run(
          lab,
          "upgrade",
          "--to=1.36",
          "--programs=" + releases,
          "--delete-emptydir-data",
          "--yes",
          "-i",
          GROWN);
    }

    assertThat(
            lab.kubectl("get", "nodes", "-o", "jsonpath={..nodeInfo.kubeletVersion}")
                .split(" ", -1))
        .hasSize(6)
        .allMatch(version -> version.startsWith("v1.36."));
    assertControlPlanes(lab, FIRST);
    Lab.HOSTS.forEach(node -> assertRunsWorkloadFromRegistry(lab, node));
  }

  @Test
  @Order(3)
  void aWorkerLeavesAndItsHostReplacesTheFirstControlPlane(Lab lab) {
    run(lab, "remove", "k8s-node6", "--delete-emptydir-data", "--yes", "-i", GROWN);
    assertLeft(lab, "k8s-node6");
    lab.replace("k8s-node6");
    String four = inventory(List.of("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node6"));

    try (Oracle _ = new Oracle(lab)) {
      run(lab, "replace", "k8s-node1", "k8s-node6", "--delete-emptydir-data", "--yes", "-i", four);
    }

    lab.spreadImages();
    assertLeft(lab, "k8s-node1");
    assertControlPlanes(lab, LATER);
    assertAsGoodAsTheFirstNodes(lab, "k8s-node6");
    run(lab, "plan", "--detailed-exitcode", "-i", inventory(LATER));
  }

  @Test
  @Order(4)
  void itShrinksToOneControlPlane(Lab lab) {
    run(
        lab,
        "remove",
        "k8s-node3",
        "k8s-node6",
        "--delete-emptydir-data",
        "--yes",
        "-i",
        inventory(LATER));

    assertLeft(lab, "k8s-node3");
    assertLeft(lab, "k8s-node6");
    assertControlPlanes(lab, List.of(STAYS));
    WORKERS.forEach(node -> assertRunsWorkloadFromRegistry(lab, node));
    // The proxy would let a join or a kubectl through, and nobody would notice.
    assertThat(lab.proxyLog())
        .contains("GET http://packages.site.test/")
        .doesNotContain("): CONNECT ");
  }

  private static void assertAsGoodAsTheFirstNodes(Lab lab, String node) {
    assertRunsWorkloadFromRegistry(lab, node);
    assertThat(lab.must(node, "getent hosts kubernetes.default.svc.cluster.local"))
        .startsWith("10.233.0.1 ");
    // By the host's trusted CAs and its /etc/hosts, without containerd.
    lab.must(node, "curl --fail --silent --show-error https://registry.site.test:5000/v2/");
    lab.must(node, "test -x /sbin/apparmor_parser");
  }

  /// The image is pulled, and the pod answers another node across the overlay.
  private static void assertRunsWorkloadFromRegistry(Lab lab, String node) {
    String asker = node.equals("k8s-node4") ? "k8s-node5" : "k8s-node4";
    String address =
        lab.must(
            STAYS,
            """
            set -e
            kubectl run shop --image=registry.site.test:5000/shop:1 --image-pull-policy=Always \
              --overrides='{"spec": {"nodeName": "%s", "terminationGracePeriodSeconds": 1}}' >&2
            kubectl wait --for=condition=Ready --timeout=90s pod/shop >&2 ||
              { kubectl describe pod shop; kubectl delete pod shop; exit 1; }
            kubectl get pod shop -o jsonpath={.status.podIP}
            """
                .formatted(node));
    LocalProgram.Ended answer = lab.sh(asker, "curl -sS -m 10 http://" + address + ":8080/origin");
    lab.must(STAYS, "kubectl delete pod shop --timeout=90s");
    assertThat(answer.mustBeOk()).as("the pod on %s", node).isEqualTo("from the registry\n");
  }

  private static void assertControlPlanes(Lab lab, List<String> hosts) {
    GrownCluster cluster = new GrownCluster(lab);
    cluster.assertEtcdOn(hosts.toArray(String[]::new));
    cluster.assertControlPlanesOn(hosts, hosts);
    for (String host : hosts) {
      assertThat(lab.must(host, "cat /etc/kubernetes/manifests/*"))
          .as("static pods of %s", host)
          .doesNotContainPattern("(?i)(https?|no)_proxy");
      Lab.until(
          "metrics through the API server of " + host,
          SOON,
          () ->
              cluster
                  .kubectl(
                      host,
                      host,
                      "https://127.0.0.1:6443",
                      "get --raw /apis/metrics.k8s.io/v1beta1/nodes/" + host)
                  .out()
                  .contains("\"usage\""));
      assertEncryptsAndAudits(lab, cluster, host);
    }
  }

  private static void assertEncryptsAndAudits(Lab lab, GrownCluster cluster, String host) {
    assertThat(
            cluster.kubectlOn(
                host, host, "get secret before -o 'go-template={{.data.word | base64decode}}'"))
        .isEqualTo("written-before");
    String name = "through-" + host + "-" + System.nanoTime();
    cluster.kubectlOn(host, host, "create secret generic " + name + " --from-literal=a=b");
    lab.must(
        host,
        "set -a; . /etc/etcd.env; etcdctl get /registry/secrets/default/%s | grep -a -q k8s:enc:secretbox"
            .formatted(name));
    Lab.until(
        "the Secret in the audit log of " + host,
        SOON,
        () -> lab.sh(host, "grep -rq " + name + " /var/log/kubernetes/audit").exit() == 0);
  }

  /// No pod, no key, and no question to the cluster's DNS.
  private static void assertLeft(Lab lab, String host) {
    assertThat(lab.must(STAYS, "kubectl get nodes -o name")).doesNotContain(host);
    assertThat(
            lab.must(
                host,
                "pgrep -l 'kube|etcd|flanneld|httpd|pause'; resolvectl dns | grep 10.233.;"
                    + " ls -d /etc/kubernetes /etc/ssl/etcd /var/lib/kubelet 2>/dev/null; true"))
        .as("left on %s", host)
        .isEmpty();
  }

  private static void conformance() {
    LocalProgram.start(List.of("lab/conformance"), Map.of())
        .await(Duration.ofMinutes(40))
        .mustBeOk();
  }

  private static void run(Lab lab, String... words) {
    new Kubegraft(lab, state).start(words).await(Duration.ofMinutes(25)).mustBeOk();
  }

  private static String inventory(List<String> controlPlanes) {
    Path file = state.resolve(controlPlanes.size() + ".ini");
    LocalProgram.write(file, LabInventories.grown(controlPlanes, controlPlanes, WORKERS));
    return file.toString();
  }
}
