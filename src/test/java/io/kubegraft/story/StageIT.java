package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Hosts that are staged, and what happens to them and to the cluster while they wait.
@Story(minutes = 4, covers = "[Ss]tage|[Ss]taging")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StageIT {
  private static final String ALL = "examples/4-add-etcd.ini";
  private static final String WORKER = "examples/2-add-worker.ini";
  private static final String DROP_IN = "/etc/systemd/system/containerd.service.d/old.conf";
  private static final String PROGRAMS =
      "cd /usr/local/bin && cksum kubelet kubeadm containerd ctr runc /opt/cni/bin/*";

  @TempDir static Path state;

  @Test
  @Order(1)
  void aHostWhoseStagingWasKilledIsShownAndCleaned(Lab lab) {
    lab.anew();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    kubegraft.killedAt("files", "binaries", "apply", "--stage", "--yes", "-i", WORKER);

    assertThat(kubegraft.run("status", "-i", WORKER).oneLine())
        .contains("k8s-node6: partly staged for " + lab.version());
    kubegraft.run("remove", "k8s-node6", "--yes", "-i", WORKER).mustBeOk();
    assertBlank(lab, "k8s-node6");
  }

  @Test
  @Order(2)
  void stagingGoesOnAfterAKillBringsNoKeyAndIsNotNoticed(Lab lab) {
    lab.must(
        "k8s-node4",
        """
        mkdir -p /etc/systemd/system/containerd.service.d /etc/containerd/certs.d/r.example
        printf '[Service]\\nEnvironment=OLD_PROXY=1\\n' >%s
        printf '[host."https://r.example".header]\\nauthorization = "Basic hunter2"\\n' >/etc/containerd/certs.d/r.example/hosts.toml
        printf '[plugins."io.containerd.cri.v1.images".registry.configs."r.example".auth]\\nusername = "u"\\npassword = "hunter2"\\n' >>/etc/containerd/config.toml
        echo '{"auths":{"r.example":{"password":"hunter2"}}}' >/var/lib/kubelet/config.json
        echo '10.200.70.15 r.example' >>/etc/hosts
        systemctl daemon-reload
        """
            .formatted(DROP_IN));
    String before = Staging.whatRuns(lab);
    Kubegraft kubegraft = new Kubegraft(lab, state);
    kubegraft.killedAt("images", "", "apply", "--stage", "--yes", "-i", ALL);
    String saved = state.resolve("plan.json").toString();
    kubegraft.run("plan", "--stage", "-i", ALL, "--out", saved).mustBeOk();

    assertThat(kubegraft.run("apply", saved).mustBeOk()).contains("kubegraft apply -i " + ALL);

    assertThat(Staging.whatRuns(lab)).isEqualTo(before);
    for (String host : List.of("k8s-node2", "k8s-node3", "k8s-node6")) {
      assertThat(
              lab.sh(
                      host,
                      "grep -rlsI -e 'PRIVATE KEY' -e hunter2 --exclude-dir=ssh --exclude-dir=containerd /etc /var/lib; grep -rl hunter2 /etc/containerd; ls /etc/kubernetes")
                  .out())
          .as(host)
          .isEmpty();
      assertThat(lab.must(host, "crictl images")).contains("kube-proxy", "pause");
    }
    lab.must("k8s-node2", "etcd --version && kubectl version --client && kubelet --version");
    assertThat(kubegraft.run("plan", "-i", ALL).oneLine())
        .contains("k8s-node6: staged for " + lab.version());
    assertThat(Staging.hosts(kubegraft, ALL))
        .containsExactly("k8s-node2", "k8s-node3", "k8s-node6");
  }

  @Test
  @Order(3)
  void oneThatNeverJoinsIsCleaned(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    lab.must(
        "k8s-node3",
        "iptables -t nat -N CNI-OTHERS; mkdir -p /var/lib/cni; touch /var/lib/cni/others");
    kubegraft.run("remove", "k8s-node3", "--yes", "-i", ALL).mustBeOk();

    assertBlank(lab, "k8s-node3");
    lab.must("k8s-node3", "iptables -t nat -L CNI-OTHERS && ls /var/lib/cni/others");
    assertThat(Staging.hosts(kubegraft, ALL)).containsExactly("k8s-node2", "k8s-node6");
  }

  @Test
  @Order(4)
  void afterARebootAndChangesOnBothHostsItJoinsLikeItsDonor(Lab lab) {
    lab.must(
        "k8s-node6",
        """
        set -e
        cp -p /usr/local/bin/kubelet /run/was
        printf x | dd of=/usr/local/bin/kubelet bs=1 seek=1 conv=notrunc
        touch -r /run/was /usr/local/bin/kubelet
        crictl rmi $(ctr -n k8s.io images ls -q | grep kube-proxy:)
        sync
        """);
    lab.off("k8s-node6");
    Kubegraft kubegraft = new Kubegraft(lab, state);
    assertThat(Staging.hosts(kubegraft, ALL))
        .as("a spare that is off fails no status")
        .containsExactly("k8s-node2");
    lab.on("k8s-node6");
    lab.must("k8s-node6", "grep r.example /etc/hosts && test -f " + DROP_IN);
    lab.must(
        "k8s-node4", "rm " + DROP_IN + "; sed -i /r.example/d /etc/hosts; systemctl daemon-reload");

    String said = kubegraft.apply(0, "-i", WORKER).oneLine();

    assertThat(said).contains("node-programs done: binaries: 1 ", "done: 1 image,");
    lab.assertInService("k8s-node6");
    assertThat(lab.must("k8s-node6", PROGRAMS)).isEqualTo(lab.must("k8s-node4", PROGRAMS));
    assertThat(lab.must("k8s-node6", "cat /proc/$(pgrep -x containerd)/environ /etc/hosts"))
        .doesNotContain("r.example", "OLD_PROXY");
    assertThat(
            lab.must("k8s-node6", "grep -rl hunter2 /etc/containerd /var/lib/kubelet/config.json"))
        .hasLineCount(3);
    assertThat(Staging.hosts(kubegraft, ALL)).containsExactly("k8s-node2");
  }

  private static void assertBlank(Lab lab, String host) {
    assertThat(
            lab.sh(
                    host,
                    "pgrep -x containerd; find /usr/local/bin /opt/cni /etc/containerd /var/lib/kubegraft /var/lib/containerd/*content*/blobs -type f")
                .out())
        .isEmpty();
  }
}
