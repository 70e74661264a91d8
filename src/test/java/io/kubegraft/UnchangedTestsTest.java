package io.kubegraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnchangedTestsTest {
  private static final String TAGGED = "Lorg/junit/jupiter/api/Tag; integration ";
  private static final String MAIN = "target/classes/io/kubegraft/";
  private static final String TESTS = "target/test-classes/io/kubegraft/";

  @TempDir Path root;

  @BeforeEach
  void twoIntegrationTests() throws IOException {
    append(TESTS + "SshTest.class", TAGGED + "Lio/kubegraft/Ssh; docs/%s.md lab/lab");
    append(TESTS + "CliTest.class", TAGGED + "io.kubegraft.Main dist/release");
    append(TESTS + "UnitTest.class", "io/kubegraft/Ssh");
    append(MAIN + "Main.class", "io/kubegraft/Ssh");
    append(MAIN + "Ssh.class", "io/kubegraft/Ssh$Key");
    append(MAIN + "Ssh$Key.class", "io/kubegraft/Ssh");
    append("dist/release", "");
    append("docs/old.md", "");
    append("lab/lab", "");
  }

  @Test
  void nothingIsSkippedBeforeAPass() throws IOException {
    assertThat(tests().unchanged()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    MAIN + "Unused.class, CliTest SshTest",
    "dist/make, CliTest SshTest",
    MAIN + "Main.class, SshTest",
    TESTS + "CliTest.class, SshTest",
    "dist/release, SshTest",
    "docs/new.md, CliTest",
    "lab/lib/import.sh, CliTest",
    "examples/new.ini, ''",
    MAIN + "Ssh$Key.class, ''",
    "src/main/resources/probe.sh, ''",
    "pom.xml, ''"
  })
  void aTestIsSkippedUntilAFileThatItReachesChanges(String changed, String skipped)
      throws IOException {
    tests().writeNewPasses(root.resolve("passes"));
    append(changed, " changed");

    List<String> names =
        tests().unchanged().stream().map(name -> name.replaceAll(".*/|\\.java", "")).toList();

    assertThat(String.join(" ", names)).isEqualTo(skipped);
  }

  private UnchangedTests tests() {
    return new UnchangedTests(root, root.resolve("passes"));
  }

  private void append(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(
        root.resolve(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }
}
