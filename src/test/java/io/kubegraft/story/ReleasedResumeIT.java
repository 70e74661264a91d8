package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A restore and a rotation that an earlier release began are resumed. That release is built from
/// the repository's history, so what it leaves on the hosts and in the cluster is real.
@Story(minutes = 6, covers = "Restore|restore-all|MemberData|member-data|Rotat|Rounds|trust\\.sh")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleasedResumeIT {

  private static final String RELEASE = "0d80f4eb";
  private static final String PASSWORD = "KUBEGRAFT_BACKUP_PASSWORD";

  @TempDir static Path checkout;
  @TempDir static Path then;
  @TempDir static Path now;

  @BeforeAll
  static void build(Lab lab) {
    LocalProgram.run(
            List.of(
                "bash",
                "-ec",
                "set -o pipefail; git archive \"$0\" | tar -x -C \"$1\"; \"$1/kubegraft\" --version",
                RELEASE,
                checkout.toString()))
        .mustBeOk();
    lab.resetAfterwards();
    lab.spreadImages();
  }

  @Test
  @Order(1)
  void aRestoreIsResumedAfterTheDataWasSwapped(Lab lab) throws IOException {
    Kubegraft released = new Kubegraft(lab, then).from(checkout).with(PASSWORD, "secret");
    Path backups = then.resolve("backups");
    lab.kubectl("create", "configmap", "before-backup");
    released.run(command("backup", "--into", backups.toString())).mustBeOk();
    lab.kubectl("create", "configmap", "after-backup");
    String[] restore;
    try (Stream<Path> files = Files.list(backups)) {
      restore =
          command(
              "restore", files.findFirst().orElseThrow().toString(), "--confirm", "cluster.local");
    }
    released.killedAfter("etcd-swap", restore);

    Kubegraft current = new Kubegraft(lab, now).with(PASSWORD, "secret");
    current.run(restore).mustBeOk();

    assertThat(started(current)).contains("control-plane-on").doesNotContain("restore-stage");
    assertThat(lab.kubectl("get", "configmaps"))
        .contains("before-backup")
        .doesNotContain("after-backup");
    Lab.until(
        "a healthy cluster",
        Duration.ofMinutes(3),
        () -> current.run(command("status")).exit() == 0);
  }

  @Test
  @Order(2)
  void aRotationIsFinishedWithTheCaThatItHadGenerated(Lab lab) {
    String publicKey = "openssl pkey -pubout -in /etc/kubernetes/pki/ca.key";
    String old = lab.must(Lab.CONTROL_PLANE, publicKey);
    String[] rotate = command("certs", "rotate", "ca", "--yes");
    new Kubegraft(lab, then).from(checkout).killedAfter("use", rotate);
    String generated = lab.must(Lab.CONTROL_PLANE, publicKey);

    Kubegraft current = new Kubegraft(lab, now);
    current.run(rotate).mustBeOk();
    current.run(command("certs", "rotate", "ca", "--finish", "--yes")).mustBeOk();

    assertThat(lab.must(Lab.CONTROL_PLANE, publicKey)).isEqualTo(generated).isNotEqualTo(old);
    assertThat(lab.must("k8s-node5", "grep -c BEGIN /etc/kubernetes/pki/ca.crt")).isEqualTo("1\n");
    current.run(command("verify")).mustBeOk();
  }

  private static List<String> started(Kubegraft kubegraft) {
    return kubegraft.journal().stream().map(event -> event.path("kind").asText()).toList();
  }

  private static String[] command(String... words) {
    return Kubegraft.words(List.of(words), "-i", "examples/1-start.ini");
  }
}
