package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

/// What must hold for the hosts of the site, judged by their own programs.
record SiteChecks(Lab lab) {
  /// The host that is a control plane from the growth to the end.
  static final String STAYS = "k8s-node2";

  private static final Duration SOON = Duration.ofMinutes(2);

  void assertAsGoodAsTheFirstNodes(String node) {
    assertRunsWorkloadFromRegistry(node);
    assertThat(lab.must(node, "getent hosts kubernetes.default.svc.cluster.local"))
        .startsWith("10.233.0.1 ");
    // By the host's trusted CAs and its /etc/hosts, without containerd.
    lab.must(node, "curl --fail --silent --show-error https://registry.site.test:5000/v2/");
    lab.must(node, "test -x /sbin/apparmor_parser");
  }

  /// The image is pulled, and the pod answers another node across the overlay.
  void assertRunsWorkloadFromRegistry(String node) {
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

  void assertControlPlanes(List<String> hosts) {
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
      assertEncryptsAndAudits(cluster, host);
    }
  }

  private void assertEncryptsAndAudits(GrownCluster cluster, String host) {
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
  void assertLeft(String host) {
    assertThat(lab.must(STAYS, "kubectl get nodes -o name")).doesNotContain(host);
    assertThat(
            lab.must(
                host,
                "pgrep -l 'kube|etcd|flanneld|httpd|pause'; resolvectl dns | grep 10.233.;"
                    + " ls -d /etc/kubernetes /etc/ssl/etcd /var/lib/kubelet 2>/dev/null; true"))
        .as("left on %s", host)
        .isEmpty();
  }
}
