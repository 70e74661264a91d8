package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What is done with hosts before they are anybody's.
@Story(
    minutes = 1,
    covers =
        "CheckCommand|TrustCommand|remote/|/mend.sh|operation/check/|cli/login/|HostLogins"
            + "|HostAccess")
class CheckAndTrustIT {
  @TempDir Path state;
  @TempDir Path folder;

  @Test
  void checkLooksAtSixHostsAndNeverSaysHowToWipeALiveOne(Lab lab) {
    lab.blank("k8s-node2", "k8s-node3", "k8s-node6");
    Instant begin = Instant.now();

    LocalProgram.Ended check =
        new Kubegraft(lab, state).run("check", "-i", "examples/4-add-etcd.ini");

    assertThat(check.exit()).as("%s", check).isEqualTo(2);
    assertThat(check.oneLine())
        .contains(Lab.HOSTS)
        .contains("k8s-node1: is a control plane and an etcd member of this cluster")
        .contains("k8s-node4: is a node of this cluster: nothing to check")
        .contains("3 to fix with --fix, 0 failed or unreachable, 3 in this cluster already")
        .doesNotContain("rm -rf", "kubeadm reset", "systemctl");
    assertThat(lab.openedSince(begin)).containsExactlyElementsOf(Lab.HOSTS);
  }

  @Test
  void checkFixMendsABlankHostAndTheNextCheckCallsItFit(Lab lab) {
    lab.blank("k8s-node2");
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String[] check = {"check", "-i", "examples/4-add-etcd.ini", "k8s-node2"};
    assertThat(kubegraft.run(check).exit()).isEqualTo(2);

    LocalProgram.Ended fix =
        kubegraft.run("check", "--fix", "-i", "examples/4-add-etcd.ini", "k8s-node2");

    assertThat(fix.exit()).as("%s", fix).isEqualTo(0);
    assertThat(fix.out()).contains("fixed: set net.ipv4.ip_forward=1 (from 0)");
    assertThat(lab.must("k8s-node2", "cat /proc/sys/net/ipv4/ip_forward")).isEqualTo("1\n");
    assertThat(kubegraft.run(check).exit()).isEqualTo(0);
  }

  @Test
  void trustPinsTheHostKeyAndPutsTheOperatorsKeyInPlace(Lab lab) {
    lab.blank("k8s-node3");
    lab.must("k8s-node3", "rm -f /root/.ssh/authorized_keys");
    Path known = folder.resolve("known_hosts");
    LocalProgram.write(known, "");
    String inventory =
        LabInventories.write(
                folder, "k8s-node3 ansible_ssh_common_args='-o UserKnownHostsFile=" + known + "'")
            .toString();
    Kubegraft kubegraft = new Kubegraft(lab, state).with("KUBEGRAFT_SSH_PASSWORD", "lab-root");

    LocalProgram.Ended trust = kubegraft.run("trust", "-k", "-y", "-i", inventory, "k8s-node3");

    assertThat(trust.exit()).as("%s", trust).isEqualTo(0);
    assertThat(trust.out())
        .contains(
            lab.must("k8s-node3", "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub").split(" ")[1])
        .contains("your public key is installed now");
    lab.in(
            Map.of(),
            List.of(
                "ssh",
                "-o",
                "BatchMode=yes",
                "-o",
                "StrictHostKeyChecking=yes",
                "-o",
                "UserKnownHostsFile=" + known,
                "root@" + LabInventories.address("k8s-node3"),
                "true"))
        .await()
        .mustBeOk();
    LocalProgram.Ended again = kubegraft.run("trust", "-y", "-i", inventory, "k8s-node3");
    assertThat(again.exit()).as("%s", again).isEqualTo(0);
    assertThat(again.out()).contains("is known", "was already installed");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {"ansible_become_password=amiss, rejected the password", "\"\", password"})
  void aSudoThatRefusesIsThatHostsFailure(String variable, String why, Lab lab) {
    lab.blank("k8s-node3");
    Path inventory =
        LabInventories.write(
            folder, "k8s-node3 ansible_user=operator ansible_become=true " + variable);

    LocalProgram.Ended plan = new Kubegraft(lab, state).run("plan", "-i", inventory.toString());

    assertThat(plan.exit()).as("%s", plan).isEqualTo(5);
    assertThat(plan.oneLine()).contains("k8s-node3", "sudo", why, "-K");
    assertThat(plan.said()).doesNotContain("amiss");
  }
}
