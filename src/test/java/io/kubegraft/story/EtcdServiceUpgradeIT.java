package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// A cluster of an older Kubespray, whose etcd runs as a service and serves version 2 of its API.
@Story(minutes = 36, covers = "MemberUpgrade|ServiceProgram|V2|CompanionWay|release/")
class EtcdServiceUpgradeIT extends UpgradeWithEtcd {
  private static final String V2 =
      ". /etc/etcd.env; curl -fsS --cacert $ETCDCTL_CACERT --cert $ETCDCTL_CERT --key $ETCDCTL_KEY"
          + " https://127.0.0.1:2379/v2/keys/";

  @Test
  void aServiceThatDoesNotStartComesBackAndTheOldApisLogIsClearedFirst(Lab lab) {
    String inventory = "examples/4-add-etcd.ini";
    lab.ofEra(FROM, false);
    Kubegraft kubegraft = kubegraft(lab, here);
    // As Kubespray up to v2.30 has it; new members get the same.
    lab.must("k8s-node1", "echo ETCD_ENABLE_V2=true >>/etc/etcd.env");
    kubegraft.run("apply", "--yes", "-i", inventory).mustBeOk();
    // 3.5 does not know the variable, and 3.6 not the gate.
    lab.must("k8s-node1", "echo ETCD_FEATURE_GATES=Nonsense=true >>/etc/etcd.env");
    String[] upgrade = upgrade(inventory, "--limit=kube_control_plane");
    lab.spreadImages();
    acceptCgroup1(lab, "/etc/kubernetes/kubelet-config.yaml", THREE);

    try (Served _ = mirror(lab);
        Oracle _ = new Oracle(lab)) {
      lab.must("k8s-node2", V2 + "theirs -X PUT -d value=1");
      LocalProgram.Ended stopped = kubegraft.run(upgrade);
      assertThat(stopped.oneLine()).contains("has keys of version 2 of etcd's API");
      assertThat(follow(lab, stopped.advice("ETCDCTL_API=2"))).isEqualTo("/theirs\n");

      // With the API off, the keys are still in the members' data.
      for (String host : List.of("k8s-node2", "k8s-node3")) {
        lab.must(host, "sed -i /ETCD_ENABLE_V2/d /etc/etcd.env && systemctl restart etcd");
      }
      follow(lab, kubegraft.run(upgrade).advice("ETCD_ENABLE_V2=true"));
      follow(lab, kubegraft.run(upgrade).advice("ETCDCTL_API=2").replace("ls -r", "rm -r /theirs"));

      LocalProgram.Ended failed = kubegraft.run(upgrade);

      assertThat(failed.oneLine())
          .as("%s", failed)
          .contains("etcd1 on k8s-node1 did not come up as v3.6", "runs there again", "Nonsense");
      assertThat(kubegraft.journal())
          .anyMatch(line -> line.path("text").asText().contains("to shorten its log"));
      assertThat(lab.must("k8s-node1", "etcd --version")).contains("etcd Version: 3.5");

      lab.must("k8s-node1", "sed -i /ETCD_FEATURE_GATES/d /etc/etcd.env");
      lab.kubectl("create", "configmap", "stored", "--from-literal=written=before");
      Kills kills = new Kills(KillPoints.ETCD_UPGRADE, kubegraft, kubegraft(lab, there));
      kills.until(upgrade);

      assertThat(kills.kinds()).contains("new-etcd", "control-plane");
    }
    assertArrived(lab, kubegraft, inventory, "3 of 3 voters are up");
    for (String host : THREE) {
      assertThat(lab.must(host, "etcdctl version; systemctl cat etcd"))
          .contains("etcdctl version: 3.6")
          .doesNotContain("kubegraft");
    }
  }

  private static String follow(Lab lab, String advice) {
    return lab.in(Map.of(), List.of("sh", "-c", advice)).await().mustBeOk();
  }
}
