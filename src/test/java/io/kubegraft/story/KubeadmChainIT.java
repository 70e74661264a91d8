package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The life of a cluster of a plain `kubeadm init`, with packages and etcd in pods: each command
/// once. It is upgraded while it has one control plane, as most such clusters do, and then grows to
/// two: a third would show nothing more.
@Story(minutes = 19)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmChainIT {
  private static final String ENDPOINT = "k8s-api.local:6443";

  /// It needs 5 s to stop. Its log shows an instance that was killed, or two that overlapped.
  private static final String DATABASE =
      """
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            volumes: [{name: data, hostPath: {path: /var/tmp}}]
            containers:
            - name: db
              image: docker.io/library/busybox:1.35
              volumeMounts: [{name: data, mountPath: /data}]
              command: [sh, -c, 'exec >>/data/db.log; trap "sleep 5; echo stop; exit" TERM; echo start; sleep 86400 & wait']
      """;

  @TempDir static Path state;

  @Test
  @Order(1)
  void itsInventoryIsWrittenFromItAndAWorkerLeaves(Lab lab) {
    lab.ofKubeadmWithOldEtcd();
    Traffic.deploy(lab, "k8s-node5");
    lab.kubectl("create", "configmap", "stored", "--from-literal=written=before");
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Path written = state.resolve("written.ini");
    LocalProgram.write(written, kubegraft.run("inventory", "10.200.70.11").mustBeOk());

    try (Traffic _ = new Traffic(lab, state)) {
      kubegraft.run("remove", "k8s-node5", "--yes", "-i", written.toString()).mustBeOk();
    }

    assertThat(lab.nodes()).containsExactly("k8s-node1", "k8s-node4");
    lab.must("k8s-node5", "! pgrep -x kubelet && test ! -e /etc/kubernetes/kubelet.conf");
  }

  @Test
  @Order(2)
  void aFlagAndAKubeletSettingChange(Lab lab) {
    new Kubegraft(lab, state)
        .run("reconfigure", ChangedSettings.VARIABLES, "--yes", "-i", inventory("k8s-node1"))
        .mustBeOk();
    ChangedSettings.assertKept(lab, "k8s-node1", "k8s-node4");
  }

  @Test
  @Order(3)
  void itGetsAnEndpoint(Lab lab) {
    try (Traffic _ = new Traffic(lab, state)) {
      new Kubegraft(lab, state)
          .run("endpoint", ENDPOINT, "--local-proxy", "--yes", "-i", inventory("k8s-node1"))
          .mustBeOk();
    }

    // curl judges the certificate, and the kubelet's own file says where it asks.
    assertThat(
            lab.must(
                "k8s-node4",
                "curl -fsS --cacert /etc/kubernetes/pki/ca.crt https://%s/livez"
                    .formatted(ENDPOINT)))
        .isEqualTo("ok");
    assertThat(lab.must("k8s-node4", "grep server: /etc/kubernetes/kubelet.conf"))
        .contains(ENDPOINT);
    assertThat(lab.must("k8s-node4", "cat /proc/$(pgrep -x kube-proxy)/root/var/lib/kube-proxy/*"))
        .contains("server: https://" + ENDPOINT);
  }

  @Test
  @Order(4)
  void itGoesBackToABackupAndIsDefragmented(Lab lab, @TempDir Path backups) {
    Kubegraft kubegraft = new Kubegraft(lab, state).with("KUBEGRAFT_BACKUP_PASSWORD", "secret");
    String inventory = inventory("k8s-node1");
    lab.create(DATABASE);
    awaitDatabase(lab, "start");
    kubegraft.run("backup", "--into", backups.toString(), "-i", inventory).mustBeOk();
    lab.kubectl("delete", "configmap", "stored");
    lab.kubectl("delete", "pod", "db-0", "--wait=false");
    awaitDatabase(lab, "start stop start");
    String backup = backups.toFile().listFiles()[0].toString();
    String saved = state.resolve("restore.json").toString();

    assertThat(
            kubegraft.run("restore", backup, "--plan", "--out", saved, "-i", inventory).mustBeOk())
        .contains("default/db: their pods that are newer");
    try (Traffic _ = new Traffic(lab, state)) {
      kubegraft.run("apply", saved).mustBeOk();
    }

    awaitDatabase(lab, "start stop start stop start");
    lab.kubectl("delete", "statefulset", "db");
    lab.must(
        "k8s-node1",
        "export KUBECONFIG=/etc/kubernetes/admin.conf; head -c 900000 /dev/zero >/run/large; kubectl create configmap large --from-file /run/large && kubectl delete configmap large");
    String size = "stat -c %s /var/lib/etcd/member/snap/db";
    long before = Long.parseLong(lab.must("k8s-node1", size).strip());
    kubegraft.run("defrag", "--yes", "-i", inventory).mustBeOk();

    lab.kubectl("get", "configmap", "stored");
    assertThat(Long.parseLong(lab.must("k8s-node1", size).strip())).isLessThan(before);
  }

  private static void awaitDatabase(Lab lab, String log) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(lab.sh("k8s-node4", "xargs </var/tmp/db.log").out().strip()).isEqualTo(log));
  }

  @Test
  @Order(5)
  void itsOnlyControlPlaneReboots(Lab lab) {
    String boot = "cat /proc/sys/kernel/random/boot_id";
    String before = lab.must("k8s-node1", boot);

    try (Traffic _ = new Traffic(lab, state)) {
      new Kubegraft(lab, state)
          .run("reboot", "k8s-node1", "--accept-outage", "--yes", "-i", inventory("k8s-node1"))
          .mustBeOk();
    }

    assertThat(lab.must("k8s-node1", boot)).isNotEqualTo(before);
  }

  @Test
  @Order(6)
  void itsCaIsRotatedAndTheOldCredentialIsRefused(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String inventory = inventory("k8s-node1");
    lab.must(
        "k8s-node1",
        """
        for part in certificate key; do sed -n "s/.*client-$part-data: //p" /etc/kubernetes/admin.conf | base64 -d; done >/root/old.pem
        cp /etc/kubernetes/pki/ca.crt /root/old-ca.crt
        """);
    String withOldCredential =
        "curl -sk -o /dev/null -w %{http_code} --cert /root/old.pem https://127.0.0.1:6443/api";

    try (Traffic _ = new Traffic(lab, state)) {
      kubegraft.run("certs", "rotate", "ca", "--yes", "-i", inventory).mustBeOk();
    }
    assertThat(lab.must("k8s-node1", withOldCredential)).isEqualTo("200");
    try (Traffic _ = new Traffic(lab, state)) {
      kubegraft.run("certs", "rotate", "ca", "--finish", "--yes", "-i", inventory).mustBeOk();
    }

    assertThat(lab.must("k8s-node1", withOldCredential)).isEqualTo("401");
    assertThat(lab.must("k8s-node4", "cat /etc/kubernetes/pki/ca.crt"))
        .doesNotContain(lab.must("k8s-node1", "cat /root/old-ca.crt"));
    assertThat(lab.kubectl("get", "--raw", "/api/v1/nodes/k8s-node4/proxy/healthz"))
        .isEqualTo("ok");
  }

  @Test
  @Order(7)
  void aSecondControlPlaneIsStaged(Lab lab) {
    new Kubegraft(lab, state)
        .run(
            "apply", "--stage", "--yes", "--accept-even", "-i", inventory("k8s-node1", "k8s-node2"))
        .mustBeOk();

    assertThat(lab.nodes()).containsExactly("k8s-node1", "k8s-node4");
    lab.must("k8s-node2", "kubelet --version && test ! -e /etc/kubernetes/pki/ca.key");
  }

  /// No oracle: the only member and the only API server are down while they restart.
  @Test
  @Order(8)
  void aStagedUpgradeDisturbsNothingAndThenCopiesNothingMore(
      Lab lab, @TempDir Path releases, @TempDir Path other) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String all = inventory("k8s-node1", "k8s-node2");
    NextMinor upgrade = new NextMinor(lab, kubegraft, "1.36", releases, inventory("k8s-node1"));
    editByHand(lab);
    String before = Staging.whatRuns(lab);

    String advised =
        kubegraft
            .run(upgrade.command("--stage"))
            .mustBeOk()
            .lines()
            .filter(line -> line.contains("kubegraft upgrade"))
            .toList()
            .getLast()
            .replaceAll(".*kubegraft | +#.*", "");
    assertThat(Staging.whatRuns(lab)).isEqualTo(before);
    assertThat(Staging.hosts(kubegraft, all)).contains("k8s-node1");
    Kills kills = new Kills(KillPoints.SINGLE_UPGRADE, kubegraft, new Kubegraft(lab, other));
    try (Traffic _ = new Traffic(lab, state)) {
      kills.until((advised + " --yes").split(" "));
    }

    assertThat(kills.done())
        .filteredOn(event -> event.path("kind").asText().matches("release|programs|images"))
        .allMatch(event -> event.required("detail").asText().matches("no change needed|0 .*"))
        .extracting(event -> event.path("kind").asText() + " " + event.path("host").asText())
        .contains("release k8s-node1", "programs k8s-node4", "images k8s-node4");
    assertThat(Staging.hosts(kubegraft, all)).containsExactly("k8s-node2");
    upgrade.assertUpgraded("k8s-node1", "1.35");
    ChangedSettings.assertKept(lab, "k8s-node1", "k8s-node4");
    Upgrades.assertEtcdUpgraded(kubegraft, inventory("k8s-node1"), "the only voter is up");
    assertThat(lab.kubectl("-n", "kube-system", "get", "pods", "-ojsonpath={..spec..image}"))
        .contains("coredns:v1.14.");
    assertThat(lab.kubectl("get", "nodes", "-ojsonpath={..containerRuntimeVersion}"))
        .as("containerd from a package stays; k8s-node4 has a copy")
        .matches("\\S+/2\\.2\\S+ \\S+/2\\.3\\S+");
    assertThat(new KubeadmPlan(lab, "kubeadm").said()).contains("Cluster version: 1.36.");
    assertThat(lab.kubectl("get", "node", "k8s-node1", "-ojsonpath={.status.capacity.pods}"))
        .isEqualTo("77");
    assertThat(lab.kubectl("get", "rolebindings,clusterrolebindings", "-A", "-oname"))
        .doesNotContain("bootstrap-signer-clusterinfo", "node-autoapprove-bootstrap");
    new HandEdits(lab).revert();
    theOnlyApiServerIsWaitedFor(lab, upgrade);
  }

  /// kubeadm would undo the first three edits, and a killed run must not let it. The last one turns
  /// the worker's containerd into a copy that no package owns.
  private static void editByHand(Lab lab) {
    lab.kubectl(
        "-n", "kube-public", "delete", "rolebinding", "kubeadm:bootstrap-signer-clusterinfo");
    lab.kubectl("delete", "clusterrolebinding", "kubeadm:node-autoapprove-bootstrap");
    lab.must("k8s-node1", "echo 'maxPods: 77' >>/var/lib/kubelet/config.yaml");
    lab.must(
        "k8s-node4", "sed -i -E '/bin.(containerd|ctr)/d' /var/lib/dpkg/info/containerd*.list");
  }

  /// As after a run that was killed when it had just stopped that server.
  private static void theOnlyApiServerIsWaitedFor(Lab lab, NextMinor upgrade) {
    lab.must(Lab.CONTROL_PLANE, "systemctl stop kubelet && kill -KILL $(pgrep -x kube-apiserver)");
    LocalProgram.Running next = new Kubegraft(lab, state).start(upgrade.command());
    Lab.until("its note", Duration.ofMinutes(1), () -> next.said().contains("may be restarting"));
    lab.must(Lab.CONTROL_PLANE, "systemctl start kubelet");

    assertThat(next.await().mustBeOk()).contains("Kubernetes v1.36");
  }

  @Test
  @Order(9)
  void theHostThatWasStagedBeforeTheUpgradeJoinsWithTheNewVersion(Lab lab) {
    new Kubegraft(lab, state).apply(0, "--accept-even", "-i", inventory("k8s-node1", "k8s-node2"));

    assertThat(lab.kubectl("get", "node", "k8s-node2")).contains(" Ready ", "v1.36.");
    ChangedSettings.assertKept(lab, "k8s-node2", "k8s-node4");
    String binaries =
        "cd /usr/bin && cksum kubelet kubeadm kubectl containerd ctr runc /opt/cni/bin/*";
    assertThat(lab.must("k8s-node2", binaries)).isEqualTo(lab.must("k8s-node1", binaries));
  }

  @Test
  @Order(10)
  void theSecondControlPlaneIsReplaced(Lab lab) {
    String all = inventory("k8s-node1", "k8s-node2", "k8s-node3");

    try (Traffic _ = new Traffic(lab, state)) {
      new Kubegraft(lab, state)
          .watched("replace", "k8s-node2", "k8s-node3", "--yes", "-i", all)
          .ended()
          .mustBeOk();
    }

    assertThat(lab.nodes()).containsExactly("k8s-node1", "k8s-node3", "k8s-node4");
    assertThat(members(lab)).hasLineCount(2).contains("k8s-node1", "k8s-node3");
    lab.must("k8s-node2", "! pgrep -x 'etcd|kube-apiserver' && test ! -e /var/lib/etcd/member");
    assertThat(lab.must("k8s-node4", "cat /etc/nginx/nginx.conf"))
        .contains("10.200.70.13:6443")
        .doesNotContain("10.200.70.12");
  }

  @Test
  @Order(11)
  void itsCertificatesAreRenewed(Lab lab) {
    String serial =
        "openssl s_client -connect 10.200.70.13:2380 </dev/null 2>&1 | openssl x509 -noout -serial";
    String before = lab.must("k8s-node1", serial);

    try (Traffic _ = new Traffic(lab, state)) {
      new Kubegraft(lab, state)
          .watched("certs", "renew", "--yes", "-i", inventory("k8s-node1", "k8s-node3"))
          .ended()
          .mustBeOk();
    }

    assertThat(lab.must("k8s-node1", serial)).isNotEqualTo(before);
    assertThat(members(lab)).hasLineCount(2);
  }

  @Test
  @Order(12)
  void oneOfTwoMembersIsLostAndTheOtherGoesOn(Lab lab) {
    lab.off("k8s-node3");

    new Kubegraft(lab, state).recover("k8s-node1", inventory("k8s-node1", "k8s-node3"));

    assertThat(members(lab)).hasLineCount(1).contains("k8s-node1");
    assertThat(lab.kubectl("get", "configmap", "stored", "-o", "jsonpath={.data.written}"))
        .isEqualTo("before");
    lab.kubectl("create", "configmap", "afterwards");
  }

  @Test
  @Order(13)
  void itIssuesAKubeconfigAndIsReset(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String inventory = inventory("k8s-node1");
    Teardown.aNewKubeconfigWorks(lab, kubegraft, "k8s-node1", inventory);
    Teardown.aKilledResetResumes(
        lab, kubegraft, "kubernetes", List.of("k8s-node1", "k8s-node4"), inventory);
  }

  private static String members(Lab lab) {
    return lab.must(
        "k8s-node1",
        """
        cd /etc/kubernetes/pki/etcd
        /proc/$(pgrep -x etcd)/root/usr/local/bin/etcdctl --cacert ca.crt \\
          --cert healthcheck-client.crt --key healthcheck-client.key member list
        """);
  }

  private static String inventory(String... controlPlanes) {
    Path file = state.resolve(String.join("+", controlPlanes) + ".ini");
    LocalProgram.write(
        file, LabInventories.grown(List.of(controlPlanes), List.of(), List.of("k8s-node4")));
    return file.toString();
  }
}
