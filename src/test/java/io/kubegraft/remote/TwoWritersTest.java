package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// After --break-lock, two runs can write one file.
class TwoWritersTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theEarlierWriterFailsAndTheFileIsNeverHalf(boolean inPlace) throws Exception {
    Path file = Files.writeString(folder.resolve("program.conf"), "old");
    FileMode mode =
        new FileMode(
            Files.getAttribute(file, "unix:uid").toString(),
            Files.getAttribute(file, "unix:gid").toString(),
            "0644");
    String script =
        inPlace
            ? Script.of("write", "graft/step/fill.sh").with("f", file.toString()).text()
            : FileScripts.write(file.toString(), 4, mode);
    Process first = begin(script, "aa");
    Process second = begin(script, "bb");

    assertThat(finish(first, "aa")).isNotZero();
    assertThat(file).hasContent("old");
    assertThat(finish(second, "bb")).isZero();
    assertThat(file).hasContent("bbbb");
    assertThat(folder.toFile().list()).containsExactly("program.conf");
  }

  @Test
  void aProgramIsReplacedWhole() throws Exception {
    String script =
        Script.of("replace", "graft/step/replace.sh")
            .then("set -e; for i in $(seq 20); do put \"$0\" program; done")
            .text();
    List<Process> runs = new ArrayList<>();
    for (String name : List.of("a", "b")) {
      Files.writeString(folder.resolve(name), name.repeat(100_000));
      runs.add(new ProcessBuilder("sh", "-c", script, name).directory(folder.toFile()).start());
    }
    for (Process run : runs) {
      assertThat(finish(run, "")).isZero();
    }
    assertThat(Files.readString(folder.resolve("program"))).matches("a{100000}|b{100000}");
  }

  @Tag("integration")
  @Test
  void runsAtOnceAgreeOnOneNewKey() throws Exception {
    assumeTrue(Files.isWritable(Path.of("/run")), "the script keeps a key in /run");
    Files.writeString(folder.resolve("ca.key"), "old");
    String script =
        Script.of("generate keys", "graft/certificates/trust.sh")
            .then("for i in $(seq 10); do key_beside \"$PWD/ca.key\" .$i -algorithm ed25519; done")
            .text();
    ProcessBuilder run = new ProcessBuilder("sh", "-c", script).directory(folder.toFile());
    List<Process> atOnce = List.of(run.start(), run.start(), run.start());
    for (Process each : atOnce) {
      assertThat(finish(each, "")).isZero();
    }

    List<String> kept = run.start().inputReader().readAllLines();
    assertThat(kept).hasSize(10).doesNotHaveDuplicates();
    for (Process each : atOnce) {
      assertThat(each.inputReader().readAllLines()).isEqualTo(kept);
    }
  }

  @Test
  void nothingIsWrittenWhenTheLockFails() throws Exception {
    Path file = Files.writeString(folder.resolve("program.conf"), "old");
    String script = Script.of("write", "graft/step/fill.sh").with("f", file.toString()).text();

    Process writer = begin("flock() { return 71; }\n" + script, "aa");

    assertThat(finish(writer, "aa")).isEqualTo(71);
    assertThat(file).hasContent("old");
  }

  /// Returns when the first half is on the disk.
  private Process begin(String script, String half) throws Exception {
    Process writer = new ProcessBuilder("sh", "-c", script).start();
    writer.outputWriter().append(half).flush();
    for (int i = 0;
        new ProcessBuilder("grep", "-rq", half, folder.toString()).start().waitFor() != 0;
        i++) {
      assertThat(i).as("looks for %s", half).isLessThan(600);
      Thread.sleep(100);
    }
    return writer;
  }

  private static int finish(Process writer, String rest) throws Exception {
    writer.outputWriter().append(rest).close();
    assertThat(writer.waitFor(Duration.ofMinutes(2))).isTrue();
    return writer.exitValue();
  }
}
