package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A pod network that keeps its data in etcd follows a new worker, new members and removed members.
@Story(minutes = 2, covers = "NetworkStore|EndpointLists|/network-certificate.sh")
class NetworkInEtcdIT {
  private static final String TEMPLATE = "/etc/cni/net.d/calico.conflist.template";
  private static final List<String> THREE = List.of("k8s-node1", "k8s-node4", "k8s-node5");
  private static final List<String> WORKERS = List.of("k8s-node4", "k8s-node5", "k8s-node6");

  @TempDir Path here;

  @Test
  void newNodesGetACertificateAndTheListsFollowTheMembers(Lab lab) {
    lab.anew();
    for (String host : THREE) {
      lab.must(
          host,
          "mkdir -p /etc/calico/certs; echo key >/etc/calico/certs/key.pem; echo '\"etcd_endpoints\": \"https://10.200.70.11:2379\"' >"
              + TEMPLATE);
    }
    lab.create(LocalProgram.read(Path.of("src/test/resources/etcd-network.yaml")));
    lab.kubectl("-n", "kube-system", "rollout", "status", "daemonset/calico-node", "--timeout=2m");
    Kubegraft kubegraft = new Kubegraft(lab, here);
    kubegraft.run("apply", "--yes", "-i", "examples/2-add-worker.ini").mustBeOk();
    assertThat(
            lab.must(
                "k8s-node6",
                """
                cd /etc/calico/certs
                printf 'GET /health HTTP/1.0\\r\\n\\r\\n' | openssl s_client -quiet -connect 10.200.70.11:2379 -CAfile ca_cert.crt -cert cert.crt -key key.pem 2>&1 || true
                """))
        .contains("\"health\":\"true\"");

    Path inventory = here.resolve("inventory.ini");
    LocalProgram.write(inventory, LabInventories.grown(List.of("k8s-node1"), THREE, WORKERS));
    kubegraft.killedAt("network-etcd", "", "apply", "--yes", "-i", inventory.toString());
    kubegraft.run("apply", "--yes", "-i", inventory.toString()).mustBeOk();
    assertLists(
        lab, "https://10.200.70.11:2379,https://10.200.70.14:2379,https://10.200.70.15:2379");

    kubegraft
        .run(
            "remove",
            "k8s-node4",
            "k8s-node5",
            "--role",
            "etcd",
            "--yes",
            "-i",
            inventory.toString())
        .mustBeOk();
    assertLists(lab, "https://10.200.70.11:2379");
  }

  private static void assertLists(Lab lab, String urls) {
    assertThat(
            lab.kubectl(
                    "-n",
                    "kube-system",
                    "exec",
                    "daemonset/calico-node",
                    "--",
                    "sh",
                    "-c",
                    "echo $ETCD_ENDPOINTS")
                .strip())
        .isEqualTo(urls);
    assertThat(
            lab.kubectl(
                    "-n",
                    "kube-system",
                    "get",
                    "deployment/calico-kube-controllers",
                    "-ojsonpath={..env[0].value}")
                .strip())
        .isEqualTo(urls);
    assertThat(lab.must("k8s-node4", "cat " + TEMPLATE)).contains('"' + urls + '"');
  }
}
