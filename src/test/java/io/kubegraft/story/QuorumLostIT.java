package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Two of three hosts are switched off, and with them etcd's quorum: what is said then, that it
/// goes on when one of them is back, and that the third goes on alone when they are lost for good.
@Story(
    minutes = 15,
    covers =
        "plan/recovery/|OutageAdvice|LoneMember|ApiServerFollow|operation/recover/"
            + "|observe/etcd/|HostLocks|HostLeaseStore")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QuorumLostIT {
  private static final String INVENTORY = "examples/4-add-etcd.ini";

  /// Of a library or of Java.
  private static final String NO_WORDS = "Exception|handshake|sshd\\.|java\\.|127\\.0\\.0\\.1:\\d";

  @TempDir static Path state;

  @BeforeAll
  static void grow(Lab lab) {
    GrownSnapshot.boot(lab, new Kubegraft(lab, state));
  }

  @Test
  @Order(1)
  void threeMembersAreUpAndOneMayFail(Lab lab) {
    LocalProgram.Ended status = status(lab);

    assertThat(status.exit()).as("%s", status).isEqualTo(0);
    assertThat(status.out()).contains("3 of 3 voters are up (quorum: 2), 1 may fail");
  }

  @Test
  @Order(2)
  void withOneHostOffTheOthersServeAndNoFurtherOneMayFail(Lab lab) {
    lab.off("k8s-node1");

    Lab.until(
        "the two that are left have a leader",
        Duration.ofSeconds(90),
        () -> status(lab).out().contains("2 of 3 voters are up"));
    LocalProgram.Ended status = status(lab);

    assertThat(status.exit()).as("%s", status).isEqualTo(4);
    assertThat(status.out())
        .contains("read through k8s-node2", "none may fail", "k8s-node1 did not respond");
    assertThat(status.said()).doesNotContainPattern(NO_WORDS);
  }

  @Test
  @Order(3)
  void withTwoOffTheQuorumIsLostAndEveryCommandSaysSoAndWhatBringsItBack(Lab lab) {
    lab.off("k8s-node3");

    for (List<String> words :
        List.of(List.of("status"), List.of("plan"), List.of("apply", "--yes"))) {
      List<String> all = new java.util.ArrayList<>(words);
      all.addAll(List.of("-i", INVENTORY));
      Lab.until(
          words + " sees the host that is left",
          Duration.ofSeconds(90),
          () -> new Kubegraft(lab, state).run(all.toArray(String[]::new)).err().contains("1 of 3"));
      LocalProgram.Ended ended = new Kubegraft(lab, state).run(all.toArray(String[]::new));

      assertThat(ended.exit()).as("%s", ended).isEqualTo(4);
      assertThat(ended.oneLine())
          .as("%s", ended)
          .contains(
              "etcd has lost quorum",
              "1 of 3 voters is up (quorum: 2)",
              "k8s-node2: up",
              "power on k8s-node1, k8s-node3",
              "etcd needs 1 more member for quorum")
          .doesNotContainPattern(NO_WORDS);
    }
    Lab.until(
        "programs are told of it, too",
        Duration.ofSeconds(90),
        () -> !asJson(lab).at("/etcd/quorum/kept").asBoolean(true));
    JsonNode json = asJson(lab);
    assertThat(json.at("/etcd/quorum/kept").asBoolean(true)).isFalse();
    assertThat(json.at("/etcd/quorum/up").asInt()).isEqualTo(1);
    assertThat(json.at("/outage/hosts/k8s-node2/login/state").asText()).isEqualTo("healthy");
    assertThat(json.at("/outage/hosts/k8s-node1/login/state").asText()).isEqualTo("unhealthy");
  }

  @Test
  @Order(4)
  void withAllOffEveryHostIsNamed(Lab lab) {
    lab.off("k8s-node2");

    LocalProgram.Ended status = status(lab);

    assertThat(status.exit()).as("%s", status).isEqualTo(4);
    assertThat(status.oneLine())
        .contains("can't be reached", "k8s-node1:", "k8s-node2:", "k8s-node3:", "power on")
        .doesNotContainPattern(NO_WORDS);
  }

  @Test
  @Order(5)
  void withOneOfThemBackTheClusterIsReadAgainAndWithAllThereIsNothingToDo(Lab lab) {
    lab.on("k8s-node2");
    lab.on("k8s-node1");
    Lab.until(
        "the quorum is back",
        Duration.ofMinutes(4),
        () -> status(lab).out().contains("2 of 3 voters are up (quorum: 2)"));

    lab.on("k8s-node3");
    Lab.until("all is well", Duration.ofMinutes(4), () -> status(lab).exit() == 0);

    Kubegraft.Watched again = new Kubegraft(lab, state).apply(0, "-i", INVENTORY);
    assertThat(again.ended().out()).contains("No changes");
  }

  @Test
  @Order(6)
  void whileThereIsAQuorumThereIsNothingToRecover(Lab lab) {
    LocalProgram.Ended refused =
        new Kubegraft(lab, state).run("recover", "--confirm", "k8s-node1", "-i", INVENTORY);

    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    assertThat(refused.out()).contains("etcd has quorum, so there is nothing to recover");
  }

  @Test
  @Order(7)
  void withTwoLostForGoodTheOneThatIsLeftGoesOnWithAllItsData(Lab lab) {
    lab.must("k8s-node1", "kubectl create configmap kept --from-literal=data=here");
    lab.off("k8s-node2");
    lab.off("k8s-node3");
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Lab.until(
        "the way is open",
        Duration.ofSeconds(90),
        () -> kubegraft.run("recover", "--plan", "-i", INVENTORY).exit() == 0);

    LocalProgram.Ended other = kubegraft.run("recover", "--confirm", "k8s-node2", "-i", INVENTORY);
    LocalProgram.Ended unconfirmed = kubegraft.run("recover", "-i", INVENTORY);
    LocalProgram.Ended recovered =
        kubegraft.run("recover", "--confirm", "k8s-node1", "-i", INVENTORY);

    assertThat(other.exit()).as("%s", other).isEqualTo(4);
    assertThat(unconfirmed.exit()).as("%s", unconfirmed).isEqualTo(4);
    assertThat(recovered.exit()).as("%s", recovered).isEqualTo(0);
    assertThat(recovered.out().replaceAll("\\s+", " "))
        .contains(
            "k8s-node2, k8s-node3 must stay off permanently",
            "etcd1 is the only member",
            "kubegraft remove k8s-node2 k8s-node3 --offline",
            "kubegraft apply")
        .doesNotContainPattern(NO_WORDS);
    assertThat(new GrownCluster(lab).members("k8s-node1")).hasSize(1);
    assertThat(lab.kubectl("get", "configmap", "kept", "-o", "jsonpath={.data.data}"))
        .isEqualTo("here");
    assertThat(lab.must("k8s-node1", "ls -d /var/lib/etcd.before-recovery-*/member/wal"))
        .hasLineCount(1);
  }

  @Test
  @Order(8)
  void andItGrowsBackToThree(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Lab.until(
        "the cluster has noticed that they are gone",
        Duration.ofMinutes(4),
        () -> !lab.ready("k8s-node2").equals("True") && !lab.ready("k8s-node3").equals("True"));
    LocalProgram.Ended removed =
        kubegraft.run("remove", "k8s-node2", "k8s-node3", "--offline", "--yes", "-i", INVENTORY);
    assertThat(removed.exit()).as("%s", removed).isEqualTo(0);
    lab.replace("k8s-node2");
    lab.replace("k8s-node3");

    kubegraft.apply(0, "-i", INVENTORY);

    GrownCluster cluster = new GrownCluster(lab);
    List<String> three = List.of("k8s-node1", "k8s-node2", "k8s-node3");
    cluster.assertEtcdOn("k8s-node1", "k8s-node2", "k8s-node3");
    cluster.assertControlPlanesOn(three, three);
    assertThat(lab.kubectl("get", "configmap", "kept", "-o", "jsonpath={.data.data}"))
        .isEqualTo("here");
  }

  private static JsonNode asJson(Lab lab) {
    return Kubegraft.json(
        new Kubegraft(lab, state).run("status", "-o", "json", "-i", INVENTORY).out());
  }

  private static LocalProgram.Ended status(Lab lab) {
    return new Kubegraft(lab, state).run("status", "-i", INVENTORY);
  }
}
