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

/// Hosts take the place of others: of the first control plane while it is well, and of one that is
/// dead, under its old name.
@Story(minutes = 9, covers = "Replac[ei]|JoinedPlans|PredictedState")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplaceIT {
  private static final List<String> WORKERS = List.of("k8s-node4", "k8s-node5");

  @TempDir static Path state;

  @Test
  @Order(1)
  void theFirstControlPlaneIsReplacedThoughRunsAreKilledOnTheWay(Lab lab, @TempDir Path other) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    GrownSnapshot.bootWithSpareHost(lab, kubegraft);

    String four =
        inventory("four.ini", List.of("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node6"));
    Kills kills = new Kills(KillPoints.REPLACEMENT, kubegraft, new Kubegraft(lab, other));
    try (Oracle _ = new Oracle(lab)) {
      kills.until("replace", "k8s-node1", "k8s-node6", "--yes", "-i", four);
    }

    assertThat(kills.kinds()).contains("join", "learner", "drain", "etcd-remove", "delete");
    assertServing(lab, "k8s-node2", "k8s-node3", "k8s-node6");
    String left = inventory("left.ini", List.of("k8s-node2", "k8s-node3", "k8s-node6"));
    assertThat(kubegraft.run("plan", "--detailed-exitcode", "-i", left).exit()).isEqualTo(0);
  }

  @Test
  @Order(2)
  void theFirstControlPlaneDiedWasInstalledAnewAndTakesItsOwnPlace(Lab lab, @TempDir Path other) {
    lab.replace("k8s-node2");
    Lab.until(
        "the cluster has noticed",
        Duration.ofMinutes(3),
        () ->
            !lab.must("k8s-node3", "kubectl get node k8s-node2 --no-headers").contains(" Ready "));
    String left = inventory("left.ini", List.of("k8s-node2", "k8s-node3", "k8s-node6"));

    String[] replace = {"replace", "k8s-node2", "k8s-node2", "--offline", "--yes", "-i", left};
    new Kubegraft(lab, other).killedAt("learner", "", replace);
    new Kubegraft(lab, state).killedAfter("join", replace);
    Kubegraft.Watched replaced = new Kubegraft(lab, other).watched(replace);

    assertThat(replaced.ended().exit()).as("%s", replaced.ended()).isEqualTo(0);
    assertServing(lab, "k8s-node2", "k8s-node3", "k8s-node6");
    assertThat(new Kubegraft(lab, state).run("plan", "--detailed-exitcode", "-i", left).exit())
        .isEqualTo(0);
  }

  private static void assertServing(Lab lab, String... hosts) {
    GrownCluster cluster = new GrownCluster(lab);
    cluster.assertEtcdOn(hosts);
    cluster.assertControlPlanesOn(List.of(hosts), List.of(hosts));
    cluster.assertProxiesLeadTo(List.of(hosts), WORKERS.toArray(String[]::new));
  }

  private static String inventory(String name, List<String> controlPlanes) {
    Path file = state.resolve(name);
    LocalProgram.write(file, LabInventories.grown(controlPlanes, controlPlanes, WORKERS));
    return file.toString();
  }
}
