package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.time.TimeLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptTest {
  private static final Path RESOURCES = Path.of("src/main/resources/io/kubegraft");
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int MOST_LINES = 6;

  @ParameterizedTest
  @ValueSource(strings = {"it's", "$(exit 3) `exit 4` $HOME", "two\nlines\\", "* -n", ""})
  void valuesStayText(String value) throws IOException, InterruptedException {
    Script script =
        Script.of("print")
            .with("value", value)
            .arguments(List.of(value, value))
            .then("printf '%s|' \"$value\" \"$@\"");

    assertThat(sh(script)).isEqualTo((value + "|").repeat(3));
  }

  @Test
  void aFileIsTakenInOnceAndMessagesNameTheTitle() throws IOException, InterruptedException {
    Script script = Script.of("ask etcd", "observe/host/etcd-kind.sh", "observe/host/processes.sh");

    assertThat(script.text()).containsOnlyOnce("pod_processes() (").doesNotContain("\n. ./");
    assertThat(Launch.title(script.text())).isEqualTo("ask etcd");
    assertThat(sh(script.then("command -v pod_processes"))).isEqualTo("pod_processes\n");
  }

  @Test
  void theTimeoutFactorReachesTheShell() throws IOException, InterruptedException {
    TimeLimits.stretchBy(4);
    try {
      assertThat(
              sh(Script.of("print").with("seconds", LIMIT).then("echo $seconds $timeout_factor")))
          .isEqualTo("120 4\n");
    } finally {
      TimeLimits.stretchBy(1);
    }
  }

  /// A name that is mistyped would show only when its step runs.
  @Test
  void everyFileThatIsNamedIsThereAndEveryFileIsUsed() throws IOException {
    Set<String> named = new TreeSet<>();
    for (Path source : files(Path.of("src/main/java"), ".java")) {
      Pattern.compile("\"((?:graft|observe|remote)/[\\w/-]+\\.sh)\"")
          .matcher(Files.readString(source))
          .results()
          .forEach(found -> named.add(found.group(1)));
    }
    List<String> there = new ArrayList<>();
    for (Path script : files(RESOURCES, ".sh")) {
      Path name = RESOURCES.relativize(script);
      there.add(name.toString());
      Files.readAllLines(script).stream()
          .filter(line -> line.startsWith(". ."))
          .forEach(
              line -> named.add(name.resolveSibling(line.substring(2)).normalize().toString()));
    }

    assertThat(there).containsExactlyInAnyOrderElementsOf(named);
  }

  /// There shellcheck would not see them. `remote` has the few lines that carry every script.
  @Test
  void noLongScriptIsInAJavaString() throws IOException {
    for (Path source : files(Path.of("src/main/java/io/kubegraft"), ".java")) {
      if (source.toString().matches(".*/(graft|observe|operation|run|session)/.*")) {
        Pattern.compile("(?s)\"\"\"\n(.*?)\"\"\"")
            .matcher(Files.readString(source))
            .results()
            .map(block -> block.group(1).strip())
            .filter(block -> block.contains("$"))
            .forEach(block ->
                assertThat(block.lines()).as("%s", source).hasSizeLessThanOrEqualTo(MOST_LINES));
      }
    }
  }

  private static List<Path> files(Path root, String ending) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(file -> file.toString().endsWith(ending)).toList();
    }
  }

  private static String sh(Script script) throws IOException, InterruptedException {
    Process shell = new ProcessBuilder("sh", "-c", script.text()).redirectErrorStream(true).start();
    String said = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(said).isZero();
    return said;
  }
}
