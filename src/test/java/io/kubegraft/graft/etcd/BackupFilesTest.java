package io.kubegraft.graft.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// No file is silently missing from a backup. This host's tar prints the list that it is given.
class BackupFilesTest {
  private RootedHost host;

  @BeforeEach
  void aControlPlane(@TempDir Path root) {
    host = new RootedHost("cp-1", root);
    host.file("/etc/cni/net.d/10-net.conflist", "{}");
    host.file("/etc/ssl/etcd/ca-key.pem", "key");
    host.tool("systemctl", "exit 0\n");
    host.tool("tar", "sed 's,^,/,'\n");
  }

  private Output archive() {
    return host.run(
        Script.of("read keys and settings", "graft/etcd/backup-files.sh").with("most", 1024),
        Duration.ofSeconds(30));
  }

  @ParameterizedTest
  @CsvSource({
    "'echo find: Input/output error >&2; exit 1', Input/output error",
    "exit 137, /etc/cni/net.d could not be listed"
  })
  void aDirectoryThatCannotBeListedFailsTheBackup(String failure, String message) {
    host.tool(
        "find", "case $2 in */net.d) %s ;; esac; command -p find \"$@\"\n".formatted(failure));

    Output output = archive();

    assertThat(output.ok()).isFalse();
    assertThat(output.stderr()).contains(message);
  }

  @Test
  void unitsThatCannotBeListedFailTheBackup() {
    host.tool("systemctl", "echo 'Connection timed out' >&2; exit 1\n");

    assertThat(archive().ok()).isFalse();
  }

  @Test
  void loopsAndDanglingLinksHideNoFile() throws IOException {
    Files.createSymbolicLink(host.path("/etc/ssl/etcd/here"), Path.of("."));
    Files.createSymbolicLink(host.path("/etc/ssl/etcd/itself"), Path.of("itself"));
    Files.createSymbolicLink(host.path("/etc/ssl/etcd/dangling"), Path.of("gone"));

    Output output = archive();

    assertThat(output.ok()).as(output.stderr()).isTrue();
    assertThat(output.stdout().lines())
        .containsExactly("/etc/cni/net.d/10-net.conflist", "/etc/ssl/etcd/ca-key.pem");
  }

  @Test
  void skippedFilesAreReported() {
    host.file("/etc/ssl/etcd/a\\tb", "");
    host.file("/etc/ssl/etcd/large", "x".repeat(5 << 20));

    Output output = archive();

    assertThat(output.ok()).as(output.stderr()).isTrue();
    assertThat(output.stderr().lines())
        .containsExactly("skipped /etc/ssl/etcd/a\\tb", "skipped /etc/ssl/etcd/large");
  }
}
