package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Hosts that are away while the cluster changes: one comes back and catches up, one never does.
@Story(
    minutes = 9,
    covers =
        "Repairs|Drifts|Outdated|Followers|/disk.sh|DerivedReader|StatusReading|StatusCommand"
            + "|SurroundingsReader")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AbsentHostsIT {
  private static final String INVENTORY = "examples/4-add-etcd.ini";
  private static final List<String> THREE = List.of("k8s-node1", "k8s-node2", "k8s-node3");

  @TempDir static Path state;

  @Test
  @Order(1)
  void aWorkerThatWasOffWhileControlPlanesCameIsNamedAndCatchesUpByTheNextApply(Lab lab) {
    lab.anew();
    lab.off("k8s-node5");
    awaitReady(lab, "k8s-node5", "Unknown");
    Kubegraft kubegraft = new Kubegraft(lab, state);

    Kubegraft.Watched growing = kubegraft.apply(0, "-i", INVENTORY);
    assertThat(growing.oneLine()).contains("mark k8s-node5 as outdated");

    lab.on("k8s-node5");
    awaitReady(lab, "k8s-node5", "True");
    LocalProgram.Ended status = kubegraft.run("status", "-i", INVENTORY);
    assertThat(status.oneLine())
        .contains("files on k8s-node5: it was not updated for new or removed control planes")
        .contains("Next: kubegraft apply -i " + INVENTORY);

    kubegraft.apply(0, "-i", INVENTORY);

    new GrownCluster(lab).assertProxiesLeadTo(THREE, "k8s-node4", "k8s-node5", "k8s-node6");
    assertThat(lab.labels("k8s-node5")).doesNotContain("kubegraft");
    assertNothingToDo(lab);
  }

  @Test
  @Order(2)
  void whatSomebodyHasChangedOnHostsByHandIsPutRight(Lab lab) {
    lab.must("k8s-node4", "sed -i '/server 10.200.70.12:/d' /etc/nginx/nginx.conf");
    lab.must("k8s-node5", "systemctl disable --now kubelet 2>&1");
    lab.must("k8s-node2", "sed -i 's/,etcd3=[^,]*//' /etc/etcd.env");
    Kubegraft kubegraft = new Kubegraft(lab, state);
    assertThat(kubegraft.run("status", "--deep", "-i", INVENTORY).oneLine())
        .contains("Drift: in 3 places")
        .contains("local proxy of k8s-node4: it does not list 10.200.70.12")
        .contains("kubelet.service on k8s-node5: it is stopped")
        .contains("/etc/etcd.env on k8s-node2: its member list lacks");

    kubegraft.apply(0, "-i", INVENTORY);

    GrownCluster cluster = new GrownCluster(lab);
    cluster.assertProxiesLeadTo(THREE, "k8s-node4");
    cluster.assertEtcdOn(THREE.toArray(String[]::new));
    lab.must("k8s-node5", "systemctl is-active kubelet; systemctl is-enabled kubelet");
    awaitReady(lab, "k8s-node5", "True");
    assertNothingToDo(lab);
  }

  @Test
  @Order(3)
  void oneDeadControlPlaneOfThreeLeaves(Lab lab) {
    lab.off("k8s-node3");
    awaitReady(lab, "k8s-node3", "Unknown");
    Kubegraft kubegraft = new Kubegraft(lab, state);

    Kubegraft.Watched removal =
        kubegraft.watched("remove", "k8s-node3", "--offline", "--yes", "-i", INVENTORY);
    assertThat(removal.ended().exit()).as("%s", removal.ended()).isEqualTo(0);
    new GrownCluster(lab).assertEtcdOn("k8s-node1", "k8s-node2");
  }

  private static void assertNothingToDo(Lab lab) {
    assertThat(new Kubegraft(lab, state).run("plan", "-i", INVENTORY).out())
        .contains("No changes. The cluster matches the inventory.");
  }

  private static void awaitReady(Lab lab, String node, String status) {
    Lab.until(
        node + " is Ready: " + status, Duration.ofMinutes(3), () -> lab.ready(node).equals(status));
  }
}
