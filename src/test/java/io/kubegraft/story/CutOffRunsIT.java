package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kill it at any moment, and run it again: it goes on from what it sees.
@Story(
    minutes = 6,
    covers =
        "ClusterLock|Locking|Interruption|Runner|graft/copy/|kubegraft/run/"
            + "|kubegraft/session/|kubegraft/time/|Leases|ServerTime")
class CutOffRunsIT {
  @TempDir Path state;
  @TempDir Path folder;

  @Test
  void howeverOftenItIsCutOffTheNextApplyGoesOnAndTheLastOneEnds(Lab lab) {
    lab.blank("k8s-node6");
    String inventory = LabInventories.write(folder, "k8s-node6").toString();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Instant begin = Instant.now();

    try (Oracle _ = new Oracle(lab)) {
      LocalProgram.Running stopped = kubegraft.start("apply", "--yes", "-i", inventory);
      kubegraft.awaitEvent(stopped, "step-progress", "files", "binaries");
      stopped.signal("INT");
      LocalProgram.Ended interrupted = stopped.await();
      assertThat(interrupted.exit()).as("%s", interrupted).isEqualTo(130);
      List<JsonNode> journal = kubegraft.journal();
      assertThat(journal.getLast().path("event").asText()).isEqualTo("run-finished");
      assertThat(journal.getLast().path("outcome").asText()).isEqualTo("interrupted");
      assertThat(kinds(journal, "step-done")).containsExactly("prepare", "files");
      assertThat(kinds(journal, "step-skipped"))
          .containsExactlyInAnyOrder(
              "runtime", "images", "node-programs", "join", "kubelet", "finish", "verify");

      kubegraft.killedAfter("files", "apply", "--yes", "-i", inventory);
      kubegraft.killedAt("images", "unpacking", "apply", "--yes", "-i", inventory);
      assertThat(lab.nodes()).doesNotContain("k8s-node6");

      kubegraft.killedAt("join", "kubeadm join", "apply", "--yes", "-i", inventory);
      kubegraft.killedAfter("join", "apply", "--yes", "-i", inventory);
      assertThat(lab.taints("k8s-node6")).contains("kubegraft");

      LocalProgram.Ended last = kubegraft.run("apply", "--yes", "-i", inventory);
      assertThat(last.exit()).as("%s", last).isEqualTo(0);
    }
    assertThat(lab.openedSince(begin))
        .containsExactly("k8s-node1", "k8s-node4", "k8s-node5", "k8s-node6");
    lab.assertInService("k8s-node6");
    assertThat(lab.taints("k8s-node6")).isEmpty();
  }

  @Test
  void whileOneRunIsAtWorkAnotherIsRefusedAndTheFirstIsNotDisturbed(Lab lab) {
    lab.blank("k8s-node2", "k8s-node3");
    String one = LabInventories.write(folder, "k8s-node2").toString();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    LocalProgram.Running first = kubegraft.start("apply", "--yes", "-i", one);
    kubegraft.awaitEvent(first, "step-started", "files", "");

    LocalProgram.Ended second = kubegraft.run("apply", "--yes", "-i", one);
    boolean atWork = first.process().isAlive();

    LocalProgram.Ended ended = first.await();
    assertThat(ended.exit()).as("%s", ended).isEqualTo(0);
    assertThat(atWork).as("the first was still at work").isTrue();
    assertThat(second.exit()).as("%s", second).isEqualTo(4);
    assertThat(second.oneLine()).contains("another run is active", "Nothing was changed");
    lab.assertInService("k8s-node2");
    assertThat(lab.kubectl("-n", "kube-system", "get", "lease", "--ignore-not-found", "kubegraft"))
        .isEmpty();
  }

  @Test
  void whoBreaksTheLockGoesOnFromAnotherMachineAndTheFirstRunStops(Lab lab, @TempDir Path other) {
    lab.blank("k8s-node6");
    String inventory = LabInventories.write(folder, "k8s-node6").toString();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    LocalProgram.Running first = kubegraft.start("apply", "--yes", "-i", inventory);
    kubegraft.awaitEvent(first, "step-started", "prepare", "");

    first.signal("STOP");
    Kubegraft elsewhere = new Kubegraft(lab, other);
    LocalProgram.Running breaking =
        elsewhere.start("apply", "--yes", "--break-lock", "-i", inventory);
    try {
      elsewhere.awaitEvent(breaking, "step-started", "prepare", "");
    } finally {
      first.signal("CONT");
    }

    LocalProgram.Ended second = breaking.await();
    LocalProgram.Ended stopped = first.await();
    assertThat(stopped.exit()).as("%s", stopped).isEqualTo(6);
    assertThat(stopped.oneLine()).contains("another run has taken over the cluster lock");
    assertThat(second.exit()).as("%s", second).isEqualTo(0);
    assertThat(second.oneLine()).contains("The cluster is locked by ", ", last seen ");
    lab.assertInService("k8s-node6");
  }

  @Test
  void whoBreaksTheLockDuringACopyIsToldToTryAgainAfterIt(Lab lab, @TempDir Path other) {
    lab.blank("k8s-node6");
    String inventory = LabInventories.write(folder, "k8s-node6").toString();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Kubegraft elsewhere = new Kubegraft(lab, other);
    LocalProgram.Running first =
        kubegraft.start("apply", "--yes", "--copy-limit", "1M", "-i", inventory);
    kubegraft.awaitEvent(first, "step-progress", "files", CutOffRunsIT::isSecondStream);

    LocalProgram.Ended second = elsewhere.run("apply", "--yes", "--break-lock", "-i", inventory);
    String listens = lab.must("k8s-node6", "ss -Hltnp '( sport = :10250 )'");

    assertThat(first.await().exit()).isEqualTo(6);
    assertThat(second.exit()).as("%s", second).isEqualTo(6);
    assertThat(second.oneLine()).contains("If it is openssl, another run is still copying files");
    assertThat(listens).contains("openssl");
    elsewhere.run("apply", "--yes", "-i", inventory).mustBeOk();
    lab.assertInService("k8s-node6");
  }

  @Test
  void whenTheDonorDiesMeanwhileTheNextApplyHasAnother(Lab lab) {
    lab.blank("k8s-node6");
    String inventory = LabInventories.write(folder, "k8s-node6").toString();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    LocalProgram.Running first = kubegraft.start("apply", "--yes", "-i", inventory);
    kubegraft.awaitEvent(first, "step-progress", "files", "binaries");
    lab.off("k8s-node4");
    try {
      LocalProgram.Ended failed = first.await();
      assertThat(failed.exit()).as("%s", failed).isEqualTo(6);
      assertThat(failed.oneLine()).contains("k8s-node4", "Next: ");
      lab.assertNoCopyGoesOn("k8s-node6");

      // Its Node is Ready still.
      LocalProgram.Ended second = kubegraft.run("apply", "--yes", "-i", inventory);

      assertThat(second.exit()).as("%s", second).isZero();
      assertThat(second.said()).contains("from k8s-node5");
      lab.assertInService("k8s-node6");
    } finally {
      lab.on("k8s-node4");
    }
  }

  /// The port is free between a copy's short first stream and its second. The second is compressed,
  /// and has no total, only if the hosts have a processor to spare.
  private static boolean isSecondStream(String progress) {
    Matcher bytes = Pattern.compile("doneBytes\":(\\d+),\"totalBytes\":(\\d+)").matcher(progress);
    return bytes.find() && 2 * Long.parseLong(bytes.group(1)) > Long.parseLong(bytes.group(2));
  }

  private static List<String> kinds(List<JsonNode> journal, String event) {
    return journal.stream()
        .filter(line -> line.path("event").asText().equals(event))
        .map(line -> line.path("kind").asText())
        .toList();
  }
}
