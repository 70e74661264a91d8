package io.kubegraft.graft.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PauseImageTest {
  private RootedHost host;

  @BeforeEach
  void noRuntimeAnswers(@TempDir Path root) {
    host = new RootedHost("node6", root);
    List.of("systemctl", "ctr", "crio", "crictl").forEach(tool -> host.tool(tool, "exit 1"));
  }

  @Test
  void containerdIsAskedByTheCtrBesideIt() {
    host.tool("systemctl", "echo ExecStart=/var/lib/runtime/containerd");
    host.tool("own", "printf 'CONTAINER IMAGE RUNTIME\\nc1 mirror.example/sandbox:1 runc\\n'");
    host.file("/var/lib/runtime/containerd", "");
    host.move("/usr/local/bin/own", "/var/lib/runtime/ctr");

    assertThat(PodPackets.pauseImage(host)).isEqualTo("mirror.example/sandbox:1");
  }

  @Test
  void anotherRuntimeIsAskedByCrictl() {
    host.tool(
        "crictl",
        """
        echo 'IMAGE                       TAG      IMAGE ID  SIZE'
        echo 'registry.k8s.io/kube-proxy  v1.35.4  1a        90MB'
        echo 'mirror.example/pause        <none>   2b        742kB'
        echo 'registry.k8s.io/pause       3.10     3c        742kB'
        """);

    assertThat(PodPackets.pauseImage(host)).isEqualTo("registry.k8s.io/pause:3.10");
  }

  @Test
  void crioNamesAnImageThatItHasNotNeededYet() {
    host.tool("crio", "echo '# pause_image = \"registry.k8s.io/pause:3.10\"'");

    assertThat(PodPackets.pauseImage(host)).isEqualTo("registry.k8s.io/pause:3.10");
  }

  @Test
  void aHostWithoutOneSaysSo() {
    assertThatThrownBy(() -> PodPackets.pauseImage(host)).hasMessageContaining("no pause image");
  }
}
