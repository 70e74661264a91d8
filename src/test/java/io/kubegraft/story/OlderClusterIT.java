package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A cluster that the Kubespray of June 2023 built, with Kubernetes 1.26.6 and etcd 3.5.6: it grows
/// by the example inventories, is backed up, restored and renewed, and is upgraded to 1.30.
@Story(minutes = 26, covers = "ManifestUpgrade|/render-manifests.sh|RenewalSlot|host-2023")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OlderClusterIT {
  private static final String GROWN = "examples/4-add-etcd.ini";
  private static final String TIMER = "/etc/systemd/system/k8s-certs-renew.timer";

  @TempDir static Path here;
  @TempDir static Path releases;

  @BeforeAll
  static void boot(Lab lab) {
    // Two of these releases are compiled on first use, which is slow beside a running cluster.
    lab.stop();
    Stream.of("1.27", "1.28", "1.29", "1.30").forEach(minor -> lab.release(minor, releases));
    lab.ofEra("1.26", false);
    // Kubespray did not install it then.
    lab.must(Lab.CONTROL_PLANE, "rm /usr/local/bin/etcdutl");
  }

  @Test
  @Order(1)
  void theExampleInventoriesApplyInOrder(Lab lab) {
    assertThat(lab.version()).isEqualTo("v1.26.6");
    lab.must(
        Lab.CONTROL_PLANE,
        """
        printf '[Timer]\\nOnCalendar=Mon *-*-1,2,3,4,5,6,7 03:00:00\\n[Install]\\nWantedBy=multi-user.target\\n' >%s
        printf '[Service]\\nType=oneshot\\nExecStart=/bin/true\\n' >/etc/systemd/system/k8s-certs-renew.service
        systemctl enable --now k8s-certs-renew.timer
        """
            .formatted(TIMER));
    for (String inventory :
        List.of("examples/2-add-worker.ini", "examples/3-add-control-plane.ini", GROWN)) {
      run(lab, "apply", "--yes", "-i", inventory);
    }
    assertHealthy(lab);
    assertThat(
            Stream.of("k8s-node1", "k8s-node2", "k8s-node3")
                .map(host -> lab.must(host, "grep OnCalendar " + TIMER)))
        .as("each control plane restarts at its own time")
        .doesNotHaveDuplicates();
  }

  @Test
  @Order(2)
  void aBackupIsRestored(Lab lab) {
    lab.kubectl("create", "configmap", "before");
    // API servers first compact etcd after ten minutes.
    lab.sh(Lab.CONTROL_PLANE, "etcdctl.sh compact --physical 100");
    String said = run(lab, "backup", "--into", here.toString(), "-o", "json", "-i", GROWN);
    String lost =
        lab.kubectl("create", "configmap", "after", "-ojsonpath={.metadata.resourceVersion}");
    String file =
        Pattern.compile("/[^ \"]+\\.tar\\.gpg")
            .matcher(said)
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    run(lab, "restore", file, "--confirm", "cluster.local", "-i", GROWN);
    assertThat(lab.kubectl("get", "configmaps")).contains("before").doesNotContain("after");
    assertThat(lab.sh(Lab.CONTROL_PLANE, "etcdctl.sh get anything --rev " + lost).said())
        .contains("has been compacted");
  }

  @Test
  @Order(3)
  void certificatesAreRenewed(Lab lab) {
    String serial =
        "openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 -noout -serial";
    String before = lab.must("k8s-node2", serial);
    run(lab, "certs", "renew", "--yes", "-i", GROWN);
    assertThat(lab.must("k8s-node2", serial)).startsWith("serial=").isNotEqualTo(before);
    assertHealthy(lab);
  }

  @Test
  @Order(4)
  void itIsUpgradedThroughFourMinorVersions(Lab lab) {
    lab.spreadImages();
    // Kubespray v2.22 still wrote this flag, which 1.27 rejects.
    lab.must(
        "k8s-node4",
        "sed -i 's/^--runtime-cgroups/--container-runtime=remote &/' /etc/kubernetes/kubelet.env; systemctl restart kubelet");
    Lab.until(
        "the cluster is healthy",
        Duration.ofMinutes(2),
        () -> new Kubegraft(lab, here).run("status", "-i", GROWN).exit() == 0);
    String dns =
        lab.kubectl("-n", "kube-system", "get", "deployment/coredns", "-ojsonpath={.spec}");
    String[] upgrade = {
      "upgrade", "--to", "1.30", "--artifacts", releases.toString(), "--yes", "-i", GROWN
    };
    try (Oracle _ = new Oracle(lab)) {
      new Kubegraft(lab, here)
          .killedAt("control-plane", "restarting kube-controller-manager", upgrade);
      run(lab, upgrade);
    }
    assertThat(lab.kubectl("get", "nodes", "-ojsonpath={..kubeletVersion}").split(" "))
        .hasSize(6)
        .allMatch(it -> it.startsWith("v1.30."));
    assertThat(lab.kubectl("-n", "kube-system", "get", "deployment/coredns", "-ojsonpath={.spec}"))
        .isEqualTo(dns);
    // The API server's new client certificate must be authorized by the kubelets.
    lab.kubectl("-n", "kube-system", "logs", "kube-scheduler-k8s-node2", "--tail=1");
    assertHealthy(lab);
  }

  private static void assertHealthy(Lab lab) {
    assertThat(run(lab, "status", "--deep", "-i", GROWN))
        .contains("3 of 3 voters are up")
        .containsPattern("Drift: +none found");
  }

  private static String run(Lab lab, String... words) {
    return new Kubegraft(lab, here)
        .with("KUBEGRAFT_BACKUP_PASSWORD", "secret")
        .start(words)
        .await(Duration.ofMinutes(60))
        .mustBeOk();
  }
}
