package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Growing etcd first and control planes after it, with everything going wrong on the way.
@Story(
    minutes = 10,
    covers =
        "graft/etcd/|Guard|Watch|EtcdLane|CutOffRun.java|graft/step/|observe/etcd/|ProbedApi"
            + "|ProbedEtcd|observe/Probed|ServerProbes|SingleServer|observe/Reply|Timeouts"
            + "|RequiredServers")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GrowFaultsIT {
  private static final List<String> THREE = List.of("k8s-node1", "k8s-node2", "k8s-node3");

  @TempDir static Path state;
  @TempDir static Path folder;

  private static String etcdOnly() {
    Path file = folder.resolve("etcd-only.ini");
    LocalProgram.write(
        file, LabInventories.grown(List.of("k8s-node1"), THREE, List.of("k8s-node4", "k8s-node5")));
    return file.toString();
  }

  private static String all() {
    Path file = folder.resolve("all.ini");
    LocalProgram.write(file, LabInventories.grown(THREE, THREE, List.of("k8s-node4", "k8s-node5")));
    return file.toString();
  }

  /// The third host is at fault; the second is well, and must not be left as one of two voters.
  @Test
  @Order(1)
  void aPortThatAFirewallClosesOnTheLastMemberIsFoundBeforeTheFirstIsAdded(Lab lab) {
    lab.anew();
    String rule = "INPUT -p tcp --dport 2380 -j DROP";
    lab.must("k8s-node3", "iptables -I " + rule);
    try {
      assertNobodyIsAdded(
          lab,
          etcdOnly(),
          "10.200.70.13:2380 can't be reached from k8s-node1 (no response within 3 s)");
      assertThat(failed(lab)).containsExactly("etcd-preflight/k8s-node3");
    } finally {
      lab.must("k8s-node3", "iptables -D " + rule);
    }
  }

  @Test
  @Order(2)
  void aHostThatIsCutOffBeforeTheAddIsNotAddedAndTheReportSaysSo(Lab lab) {
    JsonNode report =
        new CutOffRun(lab, new Kubegraft(lab, state), etcdOnly())
            .at("step-started", "snapshot", "");

    assertThat(new GrownCluster(lab).members("k8s-node1")).hasSize(1);
    assertThat(report.path("memberships")).isEmpty();
  }

  private static List<String> failed(Lab lab) {
    return new Kubegraft(lab, state)
        .journal().stream()
            .filter(line -> line.path("event").asText().equals("step-failed"))
            .map(line -> line.path("step").asText())
            .toList();
  }

  private static void assertNobodyIsAdded(Lab lab, String inventory, String named) {
    Kubegraft.Watched apply = new Kubegraft(lab, state).watched("apply", "--yes", "-i", inventory);

    assertThat(apply.ended().exit()).as("%s", apply.ended()).isIn(4, 5, 6);
    assertThat(apply.oneLine()).contains("k8s-node3").contains(named);
    assertThat(new GrownCluster(lab).members("k8s-node1")).hasSize(1);
  }

  /// A firewall that refuses looks like a port on which nothing listens yet.
  @Test
  @Order(3)
  void aLearnerThatItsPeersCannotReachIsTakenBackAndQuorumStays(Lab lab) {
    String fault = "INPUT -p tcp --dport 2380 -j REJECT --reject-with tcp-reset";
    lab.must("k8s-node2", "iptables -I " + fault);
    try {
      assertNobodyIsAdded(lab, etcdOnly(), "It was removed from etcd again");
    } finally {
      lab.must("k8s-node2", "iptables -D " + fault);
    }
  }

  @Test
  @Order(4)
  void aLearnerThatIsCutOffAsItStartsIsShownAsUnfinishedAndTheNextRunResumes(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);

    new CutOffRun(lab, kubegraft, etcdOnly())
        .at(
            "step-progress",
            "learner",
            "\"host\":\"k8s-node2\",\"kind\":\"learner\",\"text\":\"starting etcd");

    assertThat(new GrownCluster(lab).members("k8s-node1")).hasSize(2);
    LocalProgram.Ended status = kubegraft.run("status", "-i", etcdOnly());
    assertThat(status.exit()).as("%s", status).isEqualTo(4);
    assertThat(status.out()).contains("Unfinished", "kubegraft apply resumes from there");
    try (Oracle _ = Oracle.ofEtcd(lab)) {
      kubegraft.run("apply", "--yes", "-i", etcdOnly()).mustBeOk();
    }
    new GrownCluster(lab).assertEtcdOn("k8s-node1", "k8s-node2", "k8s-node3");
  }

  /// systemd calls it started a moment before it answers for its clients.
  private static void startEtcd(Lab lab, String host) {
    lab.must(host, "systemctl start etcd");
    Lab.until(
        "etcd on " + host + " answers",
        Duration.ofMinutes(2),
        () ->
            lab.sh(host, "set -a; . /etc/etcd.env; ETCDCTL_API=3 etcdctl endpoint health --cluster")
                    .exit()
                == 0);
  }

  @Test
  @Order(5)
  void aMemberThatIsDownStopsTheRunBeforeAnythingChanges(Lab lab) {
    lab.must("k8s-node2", "systemctl stop etcd");
    String before = lab.must("k8s-node1", "cat /etc/kubernetes/manifests/kube-apiserver.yaml");
    try (Oracle _ = new Oracle(lab)) {
      LocalProgram.Ended apply = new Kubegraft(lab, state).run("apply", "--yes", "-i", all());

      assertThat(apply.exit()).as("%s", apply).isEqualTo(4);
      assertThat(apply.said()).contains("etcd2");
      assertThat(lab.must("k8s-node1", "cat /etc/kubernetes/manifests/kube-apiserver.yaml"))
          .isEqualTo(before);
      assertThat(lab.nodes()).doesNotContain("k8s-node2", "k8s-node3");
    } finally {
      startEtcd(lab, "k8s-node2");
    }
  }

  @Test
  @Order(6)
  void aMemberThatDiesDuringTheRunStopsItBeforeItsNextDisruptiveStep(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    try (Oracle _ = new Oracle(lab)) {
      LocalProgram.Running running = kubegraft.start("apply", "--yes", "-i", all());
      kubegraft.awaitEvent(running, "step-done", "files", "");
      lab.must("k8s-node2", "systemctl stop etcd");
      LocalProgram.Ended apply = running.await();

      assertThat(apply.exit()).as("%s", apply).isIn(5, 6);
      assertThat(apply.said()).contains("etcd2");
    } finally {
      startEtcd(lab, "k8s-node2");
    }
  }

  @Test
  @Order(7)
  void anApiServerThatDiesStopsTheRunBeforeItsNextDisruptiveStep(Lab lab) {
    String manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    String certificate = "sha256sum /etc/kubernetes/ssl/apiserver.crt";
    String before = lab.must("k8s-node1", certificate);
    Kubegraft kubegraft = new Kubegraft(lab, state);
    try (Oracle _ = new Oracle(lab)) {

      LocalProgram.Running running = kubegraft.start("apply", "--yes", "-i", all());
      kubegraft.awaitEvent(running, "step-done", "join", "k8s-node2");
      lab.must("k8s-node2", "mv " + manifest + " /root/ && pkill -9 -x kube-apiserver");

      LocalProgram.Ended apply = running.await();

      assertThat(apply.exit()).as("%s", apply).isIn(5, 6);
      assertThat(apply.said()).contains("API server", "k8s-node2", "kubegraft apply");
      assertThat(lab.must("k8s-node1", certificate)).as("nothing else was begun").isEqualTo(before);
    }
    lab.must("k8s-node2", "mv /root/kube-apiserver.yaml " + manifest);
  }

  @Test
  @Order(8)
  void theNextRunFinishesTheGrowth(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    try (Oracle _ = new Oracle(lab)) {

      LocalProgram.Ended last = kubegraft.run("apply", "--yes", "-i", all());
      assertThat(last.exit()).as("%s", last).isEqualTo(0);
    }
    GrownCluster cluster = new GrownCluster(lab);
    cluster.assertControlPlanesOn(THREE, THREE);
    cluster.assertProxiesLeadTo(THREE, "k8s-node4", "k8s-node5");
    cluster.assertEtcdOn("k8s-node1", "k8s-node2", "k8s-node3");
    assertThat(lab.tokensOfOurs()).isEmpty();
  }
}
