package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Three control planes with etcd and three workers reboot. The kubeadm chain reboots a single
/// control plane with etcd in its pod.
@Story(
    minutes = 6,
    covers =
        "[rR]eboot|/rolling/|RollingSurvey|BootProbe|/boot.sh|UptimeProbe|/uptimes.sh"
            + "|ApiPodsReader|OwnMaps|DetachedScript|detached.sh")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RebootIT {
  @TempDir static Path here;
  @TempDir static Path there;

  @BeforeAll
  static void grow(Lab lab) {
    GrownSnapshot.boot(lab, new Kubegraft(lab, here));
    lab.spreadImages();
  }

  @Test
  @Order(1)
  void allSixRebootAndNoClientNotices(Lab lab) {
    List<String> boots = lab.onAll("cat /proc/sys/kernel/random/boot_id");
    String said;
    try (Oracle _ = new Oracle(lab)) {
      said =
          run(lab, "reboot", "--yes", "--max-unavailable", "2", "--run", "echo patched $(hostname)")
              .mustBeOk();
    }

    assertThat(lab.onAll("cat /proc/sys/kernel/random/boot_id")).doesNotContainAnyElementsOf(boots);
    assertThat(lab.must("k8s-node5", "cat /var/log/kubegraft/run-*.log"))
        .isEqualTo("patched k8s-node5\n");
    for (String client : List.of("API", "etcd")) {
      assertThat(said.replaceAll("\\s+", " "))
          .containsPattern(client + " client with failover: 0 of [1-9]\\d* failed");
    }
    assertThat(lab.kubectl("get", "nodes,configmaps", "-n", "kube-system"))
        .doesNotContain("SchedulingDisabled", "kubegraft");
  }

  @Test
  @Order(2)
  void aHostThatFailsStopsTheRunAndNoneRebootsTwice(Lab lab) {
    List<String> two = List.of("k8s-node2", "k8s-node5");
    two.forEach(host ->
        lab.must(
            host,
            "touch /run/reboot-required /root/boots; printf '[Service]\\nExecStart=sh -c \"echo >>/root/boots\"\\n[Install]\\nWantedBy=multi-user.target\\n' >/etc/systemd/system/count.service; systemctl enable count"));
    assertThat(
            run(lab, "reboot", "k8s-node5", "--yes", "--run", "echo no mirror; exit 9").oneLine())
        .contains("exited with status 9", "no mirror");
    LocalProgram.Ended hanging =
        run(lab, "reboot", "k8s-node5", "--yes", "--run", "sleep 600", "--run-timeout", "2");
    assertThat(hanging.oneLine()).contains("is still running");
    lab.follow(hanging, "systemctl stop kubegraft-run");
    lab.must("k8s-node5", "systemctl disable kubelet");
    lab.follow(run(lab, "reboot", "--if-required", "--yes"), "systemctl enable kubelet");
    // No look can foresee this: the kubelet needs a file that a boot deletes.
    lab.must(
        "k8s-node5",
        "d=/etc/systemd/system/kubelet.service.d; mkdir -p $d; printf '[Unit]\\nConditionPathExists=/run/fine\\n' >$d/story.conf");

    LocalProgram.Ended stopped = run(lab, "reboot", "--if-required", "--yes");

    assertThat(stopped.oneLine()).contains("its kubelet has not started");
    assertThat(lab.must("k8s-node2", "cat /root/boots")).isEmpty();
    lab.must("k8s-node5", "touch /run/fine");
    lab.follow(stopped, "systemctl start kubelet");
    String[] again = command("reboot", "--if-required", "--yes");
    new Kubegraft(lab, here).killedAt("reboot", "waiting: it", again);
    new Kubegraft(lab, there).run(again).mustBeOk();
    two.forEach(host -> assertThat(lab.must(host, "cat /root/boots")).isEqualTo("\n"));
    assertThat(lab.kubectl("get", "nodes")).doesNotContain("SchedulingDisabled");
  }

  private static String[] command(String... words) {
    return Kubegraft.onSixHosts("examples/4-add-etcd.ini", words);
  }

  private static LocalProgram.Ended run(Lab lab, String... words) {
    return new Kubegraft(lab, here).start(command(words)).await(Duration.ofMinutes(20));
  }
}
