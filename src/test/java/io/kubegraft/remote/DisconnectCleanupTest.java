package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Scripts clean up after a lost connection, which closes their output as well as their input.
@ParameterizedClass
@ValueSource(strings = {"/bin/dash", "/bin/bash --posix", "/bin/busybox sh"})
class DisconnectCleanupTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final List<String> shell;
  @TempDir Path directory;
  @TempDir Path temporaryFiles;

  DisconnectCleanupTest(String shell) {
    this.shell = List.of(shell.split(" "));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theExitTrapRunsToItsEnd(boolean withInput) throws IOException {
    assertCleansUp(
        script()
            .then(
                """
                set -eu
                first=$(mktemp) second=$(mktemp)
                trap 'rm "$first"; rm "$second"' EXIT
                trap 'exit 143' TERM HUP INT
                hang
                """),
        withInput);
  }

  @ParameterizedTest
  @ValueSource(strings = {"send.sh", "receive.sh"})
  void aCopyDeletesItsFifos(String file) throws IOException {
    assertCleansUp(
        script().with("ports", 1).then("mkfifo() { hang; }").file("graft/copy/" + file), false);
  }

  @Test
  void anImageExportDeletesItsLayout() throws IOException {
    Files.createFile(Files.createDirectories(directory.resolve("blobs/sha256")).resolve("abc"));
    assertCleansUp(
        script()
            .with("present", "")
            .file("graft/image/export.sh")
            .then(
                """
                ctr() { printf 'root %s\\npause manifest sha256:abc\\n' "$test_directory"; }
                tar() { hang; }
                # If tar fails first, the signal arrives during the cleanup.
                rm() { sh -c 'kill -TERM $$; exec rm "$@"' rm "$@"; }
                (export_blobs pause) | cat
                """),
        false);
  }

  @Test
  void aRotationDeletesItsTemporaryCopiesOfAKey() throws IOException {
    assertCleansUp(
        script()
            .with("key_file", Files.writeString(temporaryFiles.resolve("ca.key"), "old").toString())
            .with("files_locked", "yes")
            .file("graft/certificates/trust.sh")
            .then(
                """
                # Deleting the original leaves only the temporary copies in the directory.
                sync() { rm "$key_file"; hang; }
                echo new | beside "$key_file" .new
                """),
        false);
  }

  @Test
  void theVrrpCheckIgnoresAStaleRuleAndDeletesItsOwn() throws IOException {
    assertCleansUp(
        script()
            .arguments(List.of("eth0", "127.0.0.1", "1"))
            .then(
                """
                ip() { :; }
                sleep() { hang; }
                iptables() {
                  case $5 in
                    -I) inserted=$(mktemp) ;;
                    -D) rm "$inserted" ;;
                    -L) echo '  7  280  112  --  *  *  127.0.0.1  0.0.0.0/0  /* kubegraft */' ;;
                  esac
                }
                """)
            .file("graft/controlplane/vrrp-heard.sh"),
        false);
  }

  @Test
  void aTruncatedFileIsWrittenToItsEnd() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    Script script =
        script()
            .with("f", file.toString())
            .with("files_locked", "yes")
            .then(
                """
                cat() {
                  if [ -s "$f" ]; then printf new; else sh -c 'kill -TERM $$; exec cat'; fi
                }
                """)
            .file("graft/step/fill.sh");

    Process process = launch(false);
    try (var input = process.getOutputStream()) {
      input.write(Launch.line(script.text()));
      input.flush();
      await().atMost(TIMEOUT).until(() -> !process.isAlive());
    }

    assertThat(file).hasContent("new");
  }

  /// Redirects `mktemp`, and defines `hang`, which marks where the connection is lost.
  private Script script() {
    return Script.of("test")
        .with("test_directory", directory.toString())
        .with("template", temporaryFiles.resolve("XXXXXX").toString())
        .then(
            """
            mktemp() { [ "${1-}" = -d ] || set --; command mktemp ${1-} "$template"; }
            hang() { sh -c ': >"$0/hanging"; exec sleep 60' "$test_directory"; }
            """);
  }

  private Process launch(boolean withInput) throws IOException {
    assumeTrue(Files.isExecutable(Path.of(shell.getFirst())), "no " + shell);
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/setsid")), "no setsid");
    List<String> command = new ArrayList<>(List.of("/usr/bin/setsid", "--wait"));
    command.addAll(shell);
    command.addAll(List.of("-c", Launch.body(withInput)));
    return new ProcessBuilder(command).start();
  }

  private void assertCleansUp(Script script, boolean withInput) throws IOException {
    Process process = launch(withInput);
    try (var input = process.getOutputStream();
        var _ = process.getInputStream();
        var _ = process.getErrorStream()) {
      input.write(Launch.line(script.text()));
      input.flush();
      await().atMost(TIMEOUT).until(() -> Files.exists(directory.resolve("hanging")));
      assertThat(temporaryFiles).isNotEmptyDirectory();
    }

    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(temporaryFiles).isEmptyDirectory());
  }
}
