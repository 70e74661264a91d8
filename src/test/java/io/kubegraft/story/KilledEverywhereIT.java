package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Control planes and etcd grow from one to three, ended without warning at many moments, and begun
/// again each time from another state folder.
@Story(
    minutes = 6,
    covers =
        "JoinControlPlaneNode|BegunJoin|ApiServerUpdate|Learner|Grafting|graft/step/"
            + "|WorkFactory|kubegraft/run/|session/Change|plan/step/")
class KilledEverywhereIT {
  private static final List<String> THREE = List.of("k8s-node1", "k8s-node2", "k8s-node3");
  private static final List<String> NEW = List.of("k8s-node2", "k8s-node3");

  @TempDir Path state;
  @TempDir Path folder;

  @Test
  void whereverItIsKilledTheNextRunGoesOnAndClientsAreServedAllTheWhile(
      Lab lab, @TempDir Path other) {
    lab.anew();
    Path inventory = folder.resolve("inventory.ini");
    LocalProgram.write(
        inventory, LabInventories.grown(THREE, THREE, List.of("k8s-node4", "k8s-node5")));
    Kills kills =
        new Kills(KillPoints.GROWTH, new Kubegraft(lab, state), new Kubegraft(lab, other));
    try (Oracle _ = new Oracle(lab)) {
      kills.until("apply", "--yes", "-i", inventory.toString());
    }

    assertThat(kills.kinds())
        .contains("etcd-files", "snapshot", "learner", "promote", "join", "proxy", "apiserver");
    GrownCluster cluster = new GrownCluster(lab);
    cluster.assertEtcdOn("k8s-node1", "k8s-node2", "k8s-node3");
    cluster.assertControlPlanesOn(THREE, THREE);
    cluster.assertProxiesLeadTo(THREE, "k8s-node4", "k8s-node5");
    for (String host : NEW) {
      assertThat(lab.ready(host)).isEqualTo("True");
      assertThat(lab.taints(host)).doesNotContain("kubegraft");
      assertThat(
              lab.must(
                  "k8s-node1",
                  "journalctl -u etcd --no-pager -o cat | grep -vE 'from store|already added' |"
                      + " grep -c 'added member.*"
                      + LabInventories.address(host)
                      + ":2380' || true"))
          .as("how often %s was added", host)
          .isEqualTo("1\n");
    }
    for (String host : Lab.HOSTS) {
      assertThat(
              lab.must(
                  host,
                  "find /run /etc /var/lib/etcd /opt/cni /usr/local/bin -xdev -name '*kubegraft*'"
                      + " ! -path /etc/sysctl.d/90-kubegraft.conf 2>/dev/null || true"))
          .as("what is left on %s", host)
          .isEmpty();
      lab.assertNoCopyGoesOn(host);
    }
    assertThat(lab.tokensOfOurs()).isEmpty();
    assertThat(lab.kubectl("-n", "kube-system", "get", "lease,configmap", "-o", "name"))
        .doesNotContain("kubegraft");
  }
}
