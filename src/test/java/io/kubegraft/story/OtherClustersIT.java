package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clusters unlike the lab's usual one: of a single node, and of a plain `kubeadm init`.
@Story(minutes = 18, covers = "FirstWorker|Stacked|Endpoint|LocalProxy|NameProbe|InventoryCommand")
class OtherClustersIT {
  private static final String BUSYBOX = "docker.io/library/busybox:1.35";
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: first}
      spec:
        nodeName: k8s-node6
        terminationGracePeriodSeconds: 0
        containers:
        - name: first
          image: "docker.io/library/busybox:1.35"
          imagePullPolicy: IfNotPresent
          command: [sleep, "100000"]
      """;

  @TempDir Path state;
  @TempDir Path folder;

  @Test
  void theFirstWorkerIsModelledOnTheControlPlaneAndTheSecondOnTheFirst(Lab lab) {
    lab.blank("k8s-node2", "k8s-node6");
    // Kubespray brings it to control planes that are in kube_node, too.
    String proxy =
        lab.must(
                "k8s-node4",
                "sed -n 's/^ *image: *//p' /etc/kubernetes/manifests/nginx-proxy.yml | tr -d '\"'")
            .strip();
    lab.bringImage(proxy, "k8s-node4", Lab.CONTROL_PLANE);
    lab.resetAfterwards();
    for (String worker : List.of("k8s-node4", "k8s-node5")) {
      lab.off(worker);
      lab.kubectl("delete", "node", worker);
    }
    Kubegraft kubegraft = new Kubegraft(lab, state);

    Kubegraft.Watched first = kubegraft.apply(0, "-i", inventory("k8s-node6"));

    assertThat(first.opened()).containsExactly("k8s-node1", "k8s-node6");
    lab.assertInService("k8s-node6");
    assertThat(lab.must("k8s-node6", "crictl ps -q --name nginx-proxy")).isNotBlank();
    assertThat(lab.must("k8s-node6", "ls /etc/kubernetes/manifests"))
        .isEqualTo("nginx-proxy.yml\n");
    aPodReachesTheApi(lab);

    Kubegraft.Watched second = kubegraft.apply(0, "-i", inventory("k8s-node2", "k8s-node6"));

    assertThat(second.opened()).containsExactly("k8s-node1", "k8s-node2", "k8s-node6");
    lab.assertInService("k8s-node2");
    String conf = "cat /etc/nginx/nginx.conf /etc/kubernetes/manifests/nginx-proxy.yml";
    assertThat(lab.must("k8s-node2", conf)).isEqualTo(lab.must("k8s-node6", conf));
    assertThat(kubegraft.run("status", "--deep", "-i", inventory("k8s-node2", "k8s-node6")).out())
        .containsPattern("API: +healthy");
  }

  /// Its programs are from packages, and etcd runs in a pod.
  @Test
  void aWorkerJoinsAClusterOfAPlainKubeadmInitAndLeaves(Lab lab) {
    lab.ofKubeadm();
    lab.blank("k8s-node6");
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Path written = folder.resolve("written.ini");
    LocalProgram.write(written, kubegraft.run("inventory", "10.200.70.11").mustBeOk());
    LocalProgram.Ended asItIs =
        kubegraft.run("plan", "--detailed-exitcode", "-i", written.toString());
    assertThat(asItIs.exit()).as("%s", asItIs).isZero();

    for (String donor : List.of("k8s-node4", "k8s-node5")) {
      lab.must(
          donor,
          """
          sed -i 's/="/&--max-pods=77 --node-ip=%s /' /var/lib/kubelet/kubeadm-flags.env
          mkdir -p /etc/kubernetes/patches
          echo 'podPidsLimit: 4242' >/etc/kubernetes/patches/kubeletconfiguration.yaml
          """
              .formatted(LabInventories.address(donor)));
    }
    String inventory = LabInventories.write(folder, "k8s-node6").toString();
    kubegraft.run("apply", "--yes", "-i", inventory).mustBeOk();

    assertThat(lab.ready("k8s-node6")).isEqualTo("True");
    assertThat(lab.taints("k8s-node6")).isEmpty();
    assertThat(lab.must("k8s-node6", "pgrep -a kubelet; cat /var/lib/kubelet/config.yaml"))
        .contains("--max-pods=77 --node-ip=10.200.70.16", "podPidsLimit: 4242");
    assertThat(lab.must("k8s-node6", "cat /etc/kubernetes/kubelet.conf"))
        .contains("server: https://10.200.70.11:6443");
    String started =
        lab.must(
            "k8s-node6",
            "date -u -d \"$(systemctl show -P ExecMainStartTimestamp kubelet)\" +%FT%TZ");
    assertThat(Instant.parse(started.strip()))
        .as("the kubelet that registered the node was not restarted")
        .isBeforeOrEqualTo(
            lab.kubectl("get", "node", "k8s-node6", "-ojsonpath={.metadata.creationTimestamp}")
                .strip());
    LocalProgram.Ended again = kubegraft.run("plan", "--detailed-exitcode", "-i", inventory);
    assertThat(again.exit()).as("%s", again).isZero();
    LocalProgram.Ended status = kubegraft.run("status", "-i", inventory);
    assertThat(status.exit()).as("%s", status).isZero();
    assertThat(status.oneLine()).contains("`kubegraft endpoint` sets one");

    String[] endpoint = {"endpoint", "k8s-api.local:6443", "--local-proxy", "-i", inventory};
    LocalProgram.Ended led = kubegraft.run(Kubegraft.words(List.of(endpoint), "--yes"));
    assertThat(led.exit()).as("%s", led).isZero();
    LocalProgram.Ended rest =
        kubegraft.run(Kubegraft.words(List.of(endpoint), "--plan", "--detailed-exitcode"));
    assertThat(rest.exit()).as("%s", rest).isZero();

    kubegraft.run("remove", "k8s-node6", "--yes", "-i", inventory).mustBeOk();
    kubegraft.run("apply", "--yes", "-i", inventory).mustBeOk();

    assertThat(lab.ready("k8s-node6")).isEqualTo("True");
    assertThat(lab.must("k8s-node6", "getent ahostsv4 k8s-api.local")).startsWith("127.0.0.1 ");
    assertThat(lab.must("k8s-node6", "cat /etc/kubernetes/kubelet.conf"))
        .contains("server: https://k8s-api.local:6443");

    kubegraft.run("remove", "k8s-node6", "--yes", "-i", inventory).mustBeOk();

    assertThat(lab.nodes()).doesNotContain("k8s-node6");
    assertThat(lab.must("k8s-node6", "systemctl is-active kubelet || true"))
        .doesNotStartWith("active");
  }

  /// etcd runs in a pod beside each API server, and nothing stands in front of the API.
  @Test
  void aPlainKubeadmInitGrowsToThreeControlPlanesAndBackWithoutItsFirst(
      Lab lab, @TempDir Path other) {
    lab.ofKubeadm();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Kubegraft elsewhere = new Kubegraft(lab, other);
    String three = controlPlanes("k8s-node1", "k8s-node2", "k8s-node3");
    itGetsAnEndpoint(lab, kubegraft, elsewhere, three);

    try (Oracle _ = new Oracle(lab)) {
      new Kills(KillPoints.STACKED_GROWTH, kubegraft, elsewhere)
          .until("apply", "--yes", "-i", three);
    }
    assertWhole(kubegraft, three);

    String four = controlPlanes("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node6");
    String[] replace = {"replace", "k8s-node1", "k8s-node6", "--yes", "-i", four};
    assertThat(kubegraft.run(replace).oneLine())
        .contains("resolves to 10.200.70.11, which is being removed");
    nameLeadsTo(lab, "10.200.70.12");
    try (Oracle _ = new Oracle(lab)) {
      new Kills(KillPoints.STACKED_REPLACEMENT, kubegraft, elsewhere).until(replace);
    }
    assertThat(lab.must("k8s-node1", "ls -A /etc/kubernetes /var/lib/etcd 2>/dev/null || true"))
        .doesNotContain("manifests", "member");
    String others = controlPlanes("k8s-node2", "k8s-node3", "k8s-node6");
    assertWhole(kubegraft, others);

    new Kills(KillPoints.STACKED_REMOVAL, kubegraft, elsewhere)
        .until("remove", "k8s-node3", "k8s-node6", "--yes", "-i", others);
    assertThat(lab.must("k8s-node2", "kubectl get nodes -o name"))
        .isEqualTo("node/k8s-node2\nnode/k8s-node4\nnode/k8s-node5\n");

    String two = controlPlanes("k8s-node2", "k8s-node3");
    aJoinThatFailsIsTakenBackAndForeignCertificatesAreNotUsed(lab, kubegraft, two);
  }

  private static void itGetsAnEndpoint(
      Lab lab, Kubegraft kubegraft, Kubegraft elsewhere, String inventory) {
    assertThat(kubegraft.run("plan", "-i", inventory).oneLine())
        .contains("the cluster has no control plane endpoint", "kubegraft endpoint ");
    String[] endpoint = {"endpoint", "k8s-api.lab:6443", "--yes", "-i", inventory};
    nameLeadsTo(lab, "10.200.70.11");
    // As with a load balancer that leads no host back to itself.
    lab.must("k8s-node1", "sed -i 's/.* k8s-api.lab/10.200.70.14 k8s-api.lab/' /etc/hosts");
    assertThat(kubegraft.run(endpoint).oneLine()).contains("from k8s-node1", "(hairpinning)");

    nameLeadsTo(lab, "10.200.70.11");
    try (Oracle _ = new Oracle(lab)) {
      new Kills(KillPoints.ENDPOINT, kubegraft, elsewhere).until(endpoint);
    }
    assertThat(kubegraft.run(endpoint).mustBeOk()).contains("No changes.");
  }

  /// A firewall that refuses looks like a port on which nothing listens yet.
  private static void aJoinThatFailsIsTakenBackAndForeignCertificatesAreNotUsed(
      Lab lab, Kubegraft kubegraft, String inventory) {
    String[] apply = {"apply", "--accept-even", "--yes", "-i", inventory};
    String rule = "INPUT -p tcp --dport 2380 -j REJECT --reject-with tcp-reset";
    lab.must("k8s-node3", "iptables -I " + rule);
    assertThat(kubegraft.run(apply).oneLine())
        .contains("The etcd member at https://10.200.70.13:2380 was removed again");
    assertThat(kubegraft.journal())
        .anyMatch(
            line -> line.path("text").asText().contains("is a learner until it has caught up"));
    lab.must("k8s-node3", "iptables -D " + rule);

    String theirs = lab.must("k8s-node2", "tar -C /etc/kubernetes -cz pki | base64 -w0");
    lab.must("k8s-node3", "echo " + theirs + " | base64 -d | tar -C /etc/kubernetes -xz");
    kubegraft.run(apply).mustBeOk();

    assertThat(
            lab.must(
                "k8s-node3", "openssl x509 -noout -text -in /etc/kubernetes/pki/etcd/peer.crt"))
        .contains("10.200.70.13")
        .doesNotContain("10.200.70.12");
  }

  private static void assertWhole(Kubegraft kubegraft, String inventory) {
    assertThat(kubegraft.run("status", "--deep", "-i", inventory).mustBeOk())
        .contains("3 of 3 voters are up")
        .containsPattern("Drift: +none found");
    kubegraft.run("plan", "--detailed-exitcode", "-i", inventory).mustBeOk();
  }

  /// As DNS would, for every host.
  private static void nameLeadsTo(Lab lab, String address) {
    Lab.HOSTS.forEach(host ->
        lab.must(
            host,
            "sed -i '/k8s-api.lab/d' /etc/hosts; echo '" + address + " k8s-api.lab' >>/etc/hosts"));
  }

  private String controlPlanes(String... names) {
    Path file = folder.resolve(String.join("+", names) + ".ini");
    LocalProgram.write(
        file, LabInventories.grown(List.of(names), List.of(), List.of("k8s-node4", "k8s-node5")));
    return file.toString();
  }

  /// By its Service, of which the node's kube-proxy learns through the local proxy.
  private static void aPodReachesTheApi(Lab lab) {
    lab.bringImage(BUSYBOX, Lab.CONTROL_PLANE, "k8s-node6");
    lab.create(POD);
    lab.kubectl("wait", "--for=condition=Ready", "pod/first", "--timeout=60s");
    Lab.until(
        "a pod on the first worker reaches the API",
        Duration.ofSeconds(30),
        () ->
            lab.sh(
                    Lab.CONTROL_PLANE,
                    "kubectl exec first -- timeout 5 sh -c"
                        + " 'wget -qO- http://$KUBERNETES_SERVICE_HOST:443/ 2>&1'")
                .said()
                .contains("400 Bad Request"));
  }

  private String inventory(String... workers) {
    Path file = folder.resolve("inventory" + workers.length + ".ini");
    LocalProgram.write(
        file,
        LabInventories.grown(
            List.of(Lab.CONTROL_PLANE), List.of(Lab.CONTROL_PLANE), List.of(workers)));
    return file.toString();
  }
}
