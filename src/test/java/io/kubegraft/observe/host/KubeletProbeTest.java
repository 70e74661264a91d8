package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.observe.call.ObserveException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a host tells of how its kubelet is started.
class KubeletProbeTest {
  private static KubeletSetup read(String config, String... lines) {
    return KubeletProbe.parse(
        "k8s-node4",
        "program /usr/bin/kubelet\nconfig "
            + Base64.getEncoder().encodeToString(config.getBytes(StandardCharsets.UTF_8))
            + "\n"
            + String.join("\n", lines)
            + "\nend\n");
  }

  @Test
  void flagsComeFromItsCommandLineAndGatesFromItsConfiguration() {
    KubeletSetup setup =
        read(
            """
            kind: KubeletConfiguration
            featureGates:
              NodeSwap: true
              CPUManager: false
            failCgroupV1: false
            """,
            "owner kubelet",
            "argument --config=/var/lib/kubelet/config.yaml",
            "argument --v=2",
            "cgroup 1",
            "free 52428800");

    assertThat(setup.program()).isEqualTo("/usr/bin/kubelet");
    assertThat(setup.owner()).contains("kubelet");
    assertThat(setup.arguments())
        .isEqualTo(List.of("--config=/var/lib/kubelet/config.yaml", "--v=2"));
    assertThat(setup.gates()).isEqualTo(Map.of("NodeSwap", true, "CPUManager", false));
    assertThat(setup.cgroupVersion()).isEqualTo(1);
    assertThat(setup.acceptsCgroup1()).isTrue();
    assertThat(setup.freeKib()).isEqualTo(52_428_800);
  }

  @Test
  void aConfigurationThatSaysNothingSetsNothing() {
    KubeletSetup setup = read("", "cgroup 2");

    assertThat(setup.gates()).isEmpty();
    assertThat(setup.acceptsCgroup1()).isFalse();
    assertThat(setup.owner()).isEmpty();
  }

  /// By kubeadm, or by a run that was killed before the restart.
  @Test
  void aPauseFlagThatWasTakenOutSinceTheStartDoesNotCount(@TempDir Path folder) {
    String flag = "--pod-infra-container-image=registry.k8s.io/pause:3.10";
    RootedHost host = new RootedHost("k8s-node1", folder);
    host.tool(
        "systemctl",
        "case $1 in show) echo MainPID=7 ;; cat) echo EnvironmentFile=/etc/own.env ;; esac");
    host.process(7, "kubelet", flag, "--v=2");
    host.file("/etc/own.env", "ARGS=" + flag);
    assertThat(KubeletProbe.read(host).arguments()).containsExactly(flag, "--v=2");

    host.file("/etc/own.env", "ARGS=");

    assertThat(KubeletProbe.read(host).arguments()).containsExactly("--v=2");
  }

  @Test
  void halfAnAnswerIsNone() {
    assertThatThrownBy(() -> KubeletProbe.parse("k8s-node4", "program /usr/bin/kubelet\n"))
        .isInstanceOf(ObserveException.class)
        .hasMessageContaining("k8s-node4");
  }
}
