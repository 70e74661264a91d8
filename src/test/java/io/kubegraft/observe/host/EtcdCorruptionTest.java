package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.remote.Script;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `recover` discards data that this script calls corrupt, so it must not do so lightly.
class EtcdCorruptionTest {
  @TempDir Path data;

  @ParameterizedTest
  @CsvSource({
    "'fatal: walpb: crc mismatch', 0, true",
    "'panic: failed to recover v3 backend from snapshot', 0, true",
    "'fatal: walpb: crc mismatch', 3600, false",
    "'fatal: failed to recover v3 backend: too many open files', 0, false",
    "'fatal: found data inconsistency with peers', 0, false",
    "'fatal: member 1 has already been bootstrapped', 0, false"
  })
  void onlyAnErrorAboutTheCurrentFilesContentCounts(String error, long ageSeconds, boolean corrupt)
      throws IOException, InterruptedException {
    Files.createDirectories(data.resolve("member/wal"));
    Script script =
        Script.of("look for corruption", "observe/host/etcd-corruption.sh")
            .with("data", data.toString())
            .with("error", error)
            .with("age", ageSeconds)
            .then(
                """
                logged=$(($(date +%s) - age))
                etcd_is_pod() { false; }
                sleep() { :; }
                journalctl() {
                  for word; do case $word in @*) [ "$logged" -ge "${word#@}" ] || return 0 ;; esac; done
                  echo "$error"
                }
                etcd_corruption "$data"
                """);

    Process shell = new ProcessBuilder("sh", "-c", script.text()).redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(shell.waitFor()).as(output).isZero();
    assertThat(output).matches(corrupt ? "its data is corrupt: .*\n" : "");
  }
}
