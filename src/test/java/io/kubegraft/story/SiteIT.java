package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A cluster's life at a site (`lab/lab up --site`): it grows, is upgraded through faults and
/// kills, has its first control plane replaced, and shrinks. Kubernetes' own tests judge before and
/// after the growth.
@Story(
    minutes = 40,
    covers =
        "Upgrade|plan/upgrade/|ServiceProgram|V2|Containerd|containerd-|HostDns|PodProxies"
            + "|Registries|/site.sh|story/Site|[Ss]tag|Replac|^lab/.*site|^lab/.*conformance|e2e.sh"
            + "|graft/step/|graft/image/|operation/upgrade/|ApiUseReader|FetchFromNode|FetchCommand")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SiteIT {
  private static final String GROWN = "examples/4-add-etcd.ini";
  static final List<String> FIRST = List.of("k8s-node1", "k8s-node2", "k8s-node3");
  private static final List<String> LATER = List.of("k8s-node2", "k8s-node3", "k8s-node6");
  static final List<String> WORKERS = List.of("k8s-node4", "k8s-node5");
  private static final List<String> FOUR =
      List.of("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node6");

  @TempDir static Path state;
  @TempDir static Path other;
  @TempDir static Path releases;

  @BeforeAll
  static void site(Lab lab) {
    lab.site();
    lab.release(SiteNextMinor.MINOR, releases);
    lab.kubectl("create", "secret", "generic", "before", "--from-literal=word=written-before");
    // As Kubespray up to v2.30 has it; new members get the same.
    lab.must("k8s-node1", "echo ETCD_ENABLE_V2=true >>/etc/etcd.env");
  }

  @Test
  @Order(1)
  void newControlPlanesAndAWorkerAreAsGoodAsTheFirstNodes(Lab lab) {
    conformance(lab);

    String said = new Kubegraft(lab, state).apply(0, "-i", GROWN).oneLine();

    new SiteChecks(lab).assertControlPlanes(FIRST);
    for (String node : List.of("k8s-node2", "k8s-node3", "k8s-node6")) {
      new SiteChecks(lab).assertAsGoodAsTheFirstNodes(node);
    }
    // What only the site's people know the use of is named.
    assertThat(said).contains("mount.scratch", "net.core.somaxconn");
    lab.spreadImages();
    conformance(lab);
  }

  @Test
  @Order(2)
  void aWorkerLeavesAndItsHostIsStagedToReplaceTheFirstControlPlane(Lab lab) {
    run(lab, "remove", "k8s-node6", "--delete-emptydir-data", "--yes", "-i", GROWN);
    new SiteChecks(lab).assertLeft("k8s-node6");
    lab.replace("k8s-node6");

    run(
        lab,
        "replace",
        "k8s-node1",
        "k8s-node6",
        "--stage",
        "--delete-emptydir-data",
        "--yes",
        "-i",
        inventory(FOUR));

    assertThat(lab.nodes()).contains("k8s-node1").doesNotContain("k8s-node6");
    lab.must("k8s-node6", "kubelet --version && test ! -e /etc/kubernetes/ssl/ca.key");
  }

  @Test
  @Order(3)
  void whatStandsInTheWayIsNamedBeforeAnythingIsCopied(Lab lab) {
    nextMinor(lab).refuseWhatStandsInTheWay();
  }

  @Test
  @Order(4)
  void aSettingThatTheNewContainerdWouldIgnoreIsNamed(Lab lab, @TempDir Path binaries) {
    nextMinor(lab).nameIgnoredContainerdSettings(binaries);
  }

  @Test
  @Order(5)
  void killedStagingResumesAndDisturbsNothing(Lab lab) {
    nextMinor(lab).stageThroughKills();
  }

  @Test
  @Order(6)
  void keysOfEtcdsOldApiStopTheUpgradeAndAMemberThatDoesNotStartIsRolledBack(Lab lab) {
    nextMinor(lab).stopAtV2KeysAndRollBackAMember();
  }

  @Test
  @Order(7)
  void aKilledUpgradeResumesAndClientsAreServedThroughout(Lab lab) {
    nextMinor(lab).upgradeThroughKills();
  }

  @Test
  @Order(8)
  void whatIsNotInTheFolderIsTakenFromAControlPlane(Lab lab) {
    nextMinor(lab).takeBinariesFromAControlPlane();
  }

  @Test
  @Order(9)
  void aNodeThatABudgetHoldsTakesPodsAgain(Lab lab) {
    nextMinor(lab).giveUpADrain();
  }

  @Test
  @Order(10)
  void aWorkloadThatDoesNotComeBackIsWaitedForUntilTheOperatorSaysNo(Lab lab) {
    nextMinor(lab).waitForAWorkload();
  }

  @Test
  @Order(11)
  void everyNodeHasArrived(Lab lab) {
    nextMinor(lab).assertUpgraded();
  }

  @Test
  @Order(12)
  void theHostThatWasStagedBeforeTheUpgradeReplacesTheFirstControlPlane(Lab lab) {
    try (Oracle _ = new Oracle(lab)) {
      run(
          lab,
          "replace",
          "k8s-node1",
          "k8s-node6",
          "--delete-emptydir-data",
          // The new host has no image of it.
          "--accept-downtime=kube-system/metrics-server",
          "--yes",
          "-i",
          inventory(FOUR));
    }

    lab.spreadImages();
    SiteChecks site = new SiteChecks(lab);
    site.assertLeft("k8s-node1");
    site.assertControlPlanes(LATER);
    site.assertAsGoodAsTheFirstNodes("k8s-node6");
    assertThat(lab.must(SiteChecks.STAYS, "kubectl get node k8s-node6 -o wide"))
        .contains(" Ready ", "v1.36.", "containerd://2.3.");
    String binaries =
        "cd /usr/local/bin && cksum kubelet kubeadm kubectl containerd ctr runc etcd /opt/cni/bin/*";
    assertThat(lab.must("k8s-node6", binaries)).isEqualTo(lab.must(SiteChecks.STAYS, binaries));
    run(lab, "plan", "--detailed-exitcode", "-i", inventory(LATER));
  }

  @Test
  @Order(13)
  void itShrinksToOneControlPlane(Lab lab) {
    run(
        lab,
        "remove",
        "k8s-node3",
        "k8s-node6",
        "--delete-emptydir-data",
        "--yes",
        "-i",
        inventory(LATER));

    new SiteChecks(lab).assertLeft("k8s-node3");
    new SiteChecks(lab).assertLeft("k8s-node6");
    new SiteChecks(lab).assertControlPlanes(List.of(SiteChecks.STAYS));
    WORKERS.forEach(node -> new SiteChecks(lab).assertRunsWorkloadFromRegistry(node));
    // The proxy would let a join or a kubectl through, and nobody would notice.
    assertThat(lab.proxyLog())
        .contains("GET http://packages.site.test/")
        .doesNotContain("): CONNECT ");
  }

  private static void conformance(Lab lab) {
    LocalProgram.start(List.of("lab/conformance"), Map.of())
        .await(Duration.ofMinutes(40))
        .mustBeOk();
    // The tests don't wait for their namespaces to be deleted, and their bare pods block a drain.
    Lab.until(
        "the tests' namespaces are gone",
        Duration.ofMinutes(3),
        () -> lab.kubectl("get", "namespaces", "-le2e-run", "-oname").isEmpty());
  }

  private static SiteNextMinor nextMinor(Lab lab) {
    return new SiteNextMinor(
        lab, new Kubegraft(lab, state), new Kubegraft(lab, other), releases, inventory(FIRST));
  }

  private static void run(Lab lab, String... words) {
    new Kubegraft(lab, state).start(words).await(Duration.ofMinutes(25)).mustBeOk();
  }

  private static String inventory(List<String> controlPlanes) {
    Path file = state.resolve(controlPlanes.size() + ".ini");
    LocalProgram.write(file, LabInventories.grown(controlPlanes, controlPlanes, WORKERS));
    return file.toString();
  }
}
