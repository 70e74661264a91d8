package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A host with `ansible_connection=local`, with no sshd running.
@Tag("integration")
class LocalConnectionTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @TempDir Path directory;

  @BeforeAll
  static void requireRoot() {
    Assumptions.assumeTrue(Sshd.isRoot(), "not root: scripts run only as root");
  }

  private SshFleet fleet() {
    return SshFleet.of(
        List.of(Access.local("here", Access.Become.no())), SshSettings.ofHome(directory));
  }

  @Test
  void aScriptReturnsItsOutputAndExitStatus() {
    try (var fleet = fleet()) {
      Output output = fleet.host("here").run("echo out; echo err >&2; exit 7", LIMIT);

      assertThat(output.exit()).isEqualTo(7);
      assertThat(output.stdout()).isEqualTo("out\n");
      assertThat(output.stderr()).isEqualTo("err\n");
    }
  }

  @Test
  void aLargeFileIsWrittenAndStreamedBackWhole() {
    byte[] data = new byte[20 << 20];
    new Random(1).nextBytes(data);
    String path = directory.resolve("file").toString();
    var received = new ByteArrayOutputStream();
    try (var fleet = fleet()) {
      fleet.host("here").write(path, data, FileMode.root("600"));

      assertThat(fleet.host("here").drain("cat " + path, received, LIMIT).ok()).isTrue();
    }
    assertThat(Arrays.mismatch(received.toByteArray(), data)).isEqualTo(-1);
  }

  /// Stopping a script kills its process group, so this test would die in a shared one.
  @Test
  void aTimeoutStopsTheScriptAndItsChildrenOnly() throws IOException {
    Path pid = directory.resolve("pid");
    try (var fleet = fleet()) {
      assertThatThrownBy(() ->
              fleet
                  .host("here")
                  .run("sleep 90 & echo $! >" + pid + "; wait", Duration.ofSeconds(3)))
          .hasMessageContaining("timed out");
    }
    long child = Long.parseLong(Files.readString(pid).strip());
    Awaitility.await()
        .atMost(LIMIT)
        .until(() -> ProcessHandle.of(child).flatMap(it -> it.info().command()).isEmpty());
  }

  @Test
  void aTunnelCarriesDataAndItsEnd() throws IOException {
    try (var fleet = fleet();
        var echo = new Echo();
        var tunnel = fleet.host("here").tunnel("127.0.0.1", echo.port());
        var socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), tunnel.localPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(new byte[] {1, 2, 3});
      socket.shutdownOutput();

      assertThat(socket.getInputStream().readAllBytes()).containsExactly(1, 2, 3);
    }
  }
}
