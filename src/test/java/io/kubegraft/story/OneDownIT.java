package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A worker joins while one of three control planes is down: the first, which ConfigMap
/// cluster-info names.
@Story(
    minutes = 6,
    covers =
        "CoordinatorSearch|LiveVitals|ApiSoundness|graft/join/|snapshots.sh|GrownSnapshot"
            + "|LiveCluster|OutageException")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OneDownIT {
  private static final String INVENTORY = "examples/4-add-etcd.ini";
  private static final String FIRST = "k8s-node1";
  private static final String WORKER = "k8s-node6";

  @TempDir static Path state;

  @BeforeAll
  static void grow(Lab lab) {
    GrownSnapshot.boot(lab, new Kubegraft(lab, state));
  }

  @Test
  @Order(1)
  void aWorkerJoinsWhileTheFirstApiServerIsDown(Lab lab) {
    blankWorker(lab);
    lab.must(FIRST, "mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/");
    try {
      Lab.until(
          "its API server is gone",
          Duration.ofMinutes(2),
          () -> lab.sh(FIRST, "kubectl get --raw /readyz").exit() != 0);
      join(lab);
    } finally {
      lab.must(FIRST, "mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/");
    }
    assertAllIsWell(lab);
  }

  /// And with it a member of etcd.
  @Test
  @Order(2)
  void aWorkerJoinsWhileTheFirstHostIsOff(Lab lab) {
    blankWorker(lab);
    lab.off(FIRST);
    try {
      Lab.until(
          "the two that are left have a leader",
          Duration.ofSeconds(90),
          () -> status(lab).out().contains("2 of 3 voters are up"));
      join(lab);
    } finally {
      lab.on(FIRST);
    }
    assertAllIsWell(lab);
  }

  private static void blankWorker(Lab lab) {
    assertThat(lab.kubectl("-n", "kube-public", "get", "configmap", "cluster-info", "-o", "yaml"))
        .contains("server: https://" + LabInventories.address(FIRST) + ":6443");
    lab.replace(WORKER);
    lab.kubectl("delete", "node", WORKER);
  }

  private static void join(Lab lab) {
    Kubegraft.Watched apply = new Kubegraft(lab, state).apply(0, "-i", INVENTORY);

    assertThat(apply.said()).contains("In service: " + WORKER);
  }

  private static void assertAllIsWell(Lab lab) {
    Lab.until("all is well", Duration.ofMinutes(4), () -> status(lab).exit() == 0);
    lab.assertInService(WORKER);
  }

  private static LocalProgram.Ended status(Lab lab) {
    return new Kubegraft(lab, state).run("status", "-i", INVENTORY);
  }
}
