package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The life of a cluster that kubegraft creates, with Flannel and encrypted Secrets.
@Story(
    minutes = 28,
    covers =
        "/create/|/layout/|/Setting|Artifact|Creat|Installation|lab/lib/artifacts"
            + "|lab/make/addons|/creation.sh|operation/fetch/|/reset/|ResetCommand"
            + "|observe/api/Releases|SnapshotSourceProbe|/etcd-source.sh|/env-file.sh")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CreatedChainIT {
  private static final String START = "examples/1-start.ini";
  private static final String SETTINGS =
      "{kube_encrypt_secret_data: true, kubernetes_audit: true, metrics_server_enabled: true}";
  private static final String KEYS =
      "cd /etc/kubernetes/ssl && cat ca.crt front-proxy-ca.crt sa.pub secrets_encryption.yaml /etc/ssl/etcd/ssl/ca.pem | sha256sum";

  @TempDir static Path state;
  @TempDir static Path elsewhere;
  private static List<String> artifacts = List.of();

  private static Kubegraft kubegraft(Lab lab) {
    return new Kubegraft(lab, state).with("KUBEGRAFT_BACKUP_PASSWORD", "a password");
  }

  private static Kills kills(Lab lab, KillPoints points) {
    return new Kills(
        points,
        kubegraft(lab),
        new Kubegraft(lab, elsewhere).with("KUBEGRAFT_BACKUP_PASSWORD", "a password"));
  }

  private static String[] create(String inventory, String... more) {
    return Kubegraft.words(
        Stream.concat(Stream.of("create", "--yes", "-i", inventory), artifacts.stream()).toList(),
        more);
  }

  /// Each digit is a host.
  private static String inventory(String controlPlanes, String etcd, String workers) {
    Function<String, List<String>> hosts =
        digits -> digits.chars().mapToObj(digit -> "k8s-node" + (char) digit).toList();
    Path file = state.resolve(controlPlanes + "-" + etcd + ".ini");
    LocalProgram.write(
        file,
        LabInventories.grown(hosts.apply(controlPlanes), hosts.apply(etcd), hosts.apply(workers)));
    return file.toString();
  }

  @Test
  @Order(0)
  void applyNeverCreatesAndAClosedPortChangesNothing(Lab lab) {
    lab.withoutCluster();
    artifacts = lab.artifacts("1.35", state.resolve("1.35"), "--addons");
    assertThat(kubegraft(lab).run("apply", "--yes", "-i", START).oneLine())
        .contains("kubegraft create");

    lab.must("k8s-node5", "iptables -A OUTPUT -p tcp --dport 6443 -j DROP");
    assertThat(kubegraft(lab).run(create(START)).oneLine())
        .contains("10.200.70.11:6443 can't be reached from k8s-node5");
    lab.must("k8s-node5", "iptables -F OUTPUT");

    lab.onAll("test ! -e /etc/kubernetes && test ! -e /var/lib/kubegraft");
  }

  @Test
  @Order(1)
  void aSecondOperatorIsLockedOutAndKillsNeverMakeASecondCa(Lab lab) {
    String[] create = create(START, "-e", SETTINGS);
    Kills kills = kills(lab, KillPoints.CREATION);
    LocalProgram.Running running = kills.upTo("init", create);
    String keys = lab.must("k8s-node1", KEYS);
    assertThat(kubegraft(lab).run(create).oneLine()).contains("KG-LOCKED");
    running.signal("KILL");
    running.await();

    kills.until(create);

    assertThat(lab.must("k8s-node1", KEYS)).isEqualTo(keys);
    lab.assertInService("k8s-node4");
    lab.assertInService("k8s-node5");
    assertThat(kubegraft(lab).run(create).mustBeOk()).contains("No changes");
    kubegraft(lab).run("plan", "--detailed-exitcode", "-i", START).mustBeOk();
  }

  @Test
  @Order(2)
  void itsSettingsTakeEffectAndItIsConformant(Lab lab) {
    lab.kubectl("create", "secret", "generic", "stored", "--from-literal=written=before");

    assertThat(
            lab.must(
                "k8s-node1",
                "set -a; . /etc/etcd.env; etcdctl get /registry/secrets/default/stored | tr -cd '[:print:]'"))
        .contains("k8s:enc:secretbox")
        .doesNotContain("before");
    lab.must("k8s-node1", "grep -q '\"name\":\"stored\"' /var/log/kubernetes/audit/*.log");
    assertThat(
            lab.kubectl(
                    "-n",
                    "kube-system",
                    "get",
                    "pods",
                    "-l",
                    "k8s-app=kube-dns",
                    "-o",
                    "jsonpath={..nodeName}")
                .split(" ", -1))
        .hasSize(2)
        .doesNotHaveDuplicates();
    LocalProgram.start(List.of("lab/conformance"), Map.of())
        .await(Duration.ofMinutes(45))
        .mustBeOk();
    assertThat(lab.kubectl("top", "node", "k8s-node5")).containsPattern("\\d+Mi");
  }

  @Test
  @Order(3)
  void itIsGrownAndUpgraded(Lab lab) {
    String grown = inventory("12", "1", "45");
    kubegraft(lab).run("apply", "--yes", "-i", grown).mustBeOk();
    assertThat(lab.must("k8s-node2", KEYS)).isEqualTo(lab.must("k8s-node1", KEYS));

    NextMinor upgrade = new NextMinor(lab, kubegraft(lab), "1.36", state.resolve("1.36"), grown);
    kubegraft(lab)
        .start(upgrade.command("--timeout-factor=3", "--delete-emptydir-data"))
        .await(Duration.ofMinutes(30))
        .mustBeOk();
    upgrade.assertUpgraded("k8s-node2", "1.35");
  }

  @Test
  @Order(4)
  void itIsRebuiltOnOtherHostsWhileItsPodsKeepRunning(Lab lab, @TempDir Path backups)
      throws IOException {
    artifacts = lab.artifacts("1.36", state.resolve("1.36"), "--addons");
    Traffic.deploy(lab, "k8s-node4");
    String containers = "crictl ps --quiet --label io.kubernetes.pod.namespace=default | sort";
    String running = lab.must("k8s-node4", containers);
    String keys = lab.must("k8s-node1", KEYS);
    kubegraft(lab)
        .run("backup", "--into", backups.toString(), "-i", inventory("12", "1", "45"))
        .mustBeOk();
    String rebuilt = inventory("3", "6", "45");
    String[] create;
    try (Stream<Path> files = Files.list(backups)) {
      create =
          create(
              rebuilt,
              "-e",
              SETTINGS,
              "--from-backup",
              files
                  .filter(file -> file.toString().endsWith(".gpg"))
                  .findFirst()
                  .orElseThrow()
                  .toString());
    }
    assertThat(kubegraft(lab).run(create).oneLine()).contains("still responds");
    lab.replace("k8s-node1");
    lab.replace("k8s-node2");

    kills(lab, KillPoints.CREATION_FROM_BACKUP).until(create);

    assertThat(lab.must("k8s-node3", KEYS)).isEqualTo(keys);
    assertThat(
            lab.must(
                "k8s-node3", "kubectl get secret stored -o jsonpath={.data.written} | base64 -d"))
        .isEqualTo("before");
    assertThat(lab.must("k8s-node3", "kubectl get nodes -o name").lines())
        .containsExactly("node/k8s-node3", "node/k8s-node4", "node/k8s-node5");
    assertThat(lab.must("k8s-node4", containers)).isNotEmpty().isEqualTo(running);
    lab.shell("curl -fs --noproxy '*' -m 10 http://10.200.70.13:30080/");
    kubegraft(lab).run("plan", "--detailed-exitcode", "-i", rebuilt).mustBeOk();
  }

  @Test
  @Order(5)
  void itIsResetAndSoIsAnInterruptedCreate(Lab lab) {
    String inventory = inventory("3", "6", "45");
    List<String> hosts = List.of("k8s-node3", "k8s-node4", "k8s-node5", "k8s-node6");
    Teardown.aKilledResetResumes(lab, kubegraft(lab), "cluster.local", hosts, inventory);

    kubegraft(lab).killedAfter("etcd-bootstrap", create(inventory));
    assertThat(kubegraft(lab).run(create(inventory, "-e", "dns_domain=other.test")).oneLine())
        .contains("an interrupted create", "kubegraft reset");
    kubegraft(lab).run("reset", "--confirm", "cluster.local", "-i", inventory).mustBeOk();
    lab.onAll("! pgrep -x etcd && test ! -e /var/lib/etcd/member");
  }

  @Test
  @Order(6)
  void threeCombinedHostsGetAChartAndFinishWithoutAFailedWorker(Lab lab) {
    String[] create =
        create(
            inventory("123", "123", "1234"),
            "--timeout-factor=3",
            "-e",
            """
            {kube_network_plugin: custom_cni, custom_cni_chart_repository_url: 'http://127.0.0.1', custom_cni_chart_ref: flannel/flannel,
             custom_cni_chart_version: v0.28.4, custom_cni_chart_namespace: kube-flannel, custom_cni_chart_values: {podCidr: 10.233.64.0/18},
             kubegraft_extra_images: ['ghcr.io/flannel-io/flannel:v0.28.4', 'ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel1']}\
            """);
    String fault = "/run/systemd/system/containerd.service.d";
    lab.must(
        "k8s-node4",
        "systemctl stop containerd; mkdir -p %1$s; printf '[Service]\\nExecStartPre=/bin/false\\n' >%1$s/fault.conf"
            .formatted(fault));

    LocalProgram.Ended partial =
        kills(lab, KillPoints.CREATION_BY_CHART).upTo("join", create).await();

    assertThat(partial.exit()).as("%s", partial).isEqualTo(5);
    List<String> three = List.of("k8s-node1", "k8s-node2", "k8s-node3");
    assertThat(lab.nodes()).isEqualTo(three);
    three.forEach(node -> assertThat(lab.taints(node)).isEmpty());
    assertThat(
            lab.kubectl(
                "-n",
                "kube-system",
                "get",
                "pods",
                "-l",
                "component=kube-apiserver",
                "-o",
                "jsonpath={..restartCount}"))
        .isEqualTo("0 0 0");
    assertThat(partial.out()).doesNotContain("Existing API servers");
    assertThat(lab.must("k8s-node1", "helm -n kube-flannel status flannel"))
        .contains("STATUS: deployed");

    lab.must("k8s-node4", "rm -r " + fault);
    kubegraft(lab).run(create).mustBeOk();
    lab.assertInService("k8s-node4");
  }
}
