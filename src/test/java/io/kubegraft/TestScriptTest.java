package io.kubegraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `./test` and the demo as an ordinary user, in a copy whose `mvn` only writes a report.
class TestScriptTest {
  /// Fixtures with daemons, and conditions that a fresh machine or an ordinary user does not meet.
  private static final Pattern NEEDS_MORE =
      Pattern.compile(
          "\\b(Sshd|EtcdMembers|IsolatedHost|Chromium|CloudInit)\\b|new VrrpNetwork|Ansible\\.start"
              + "|assumeTrue\\([^;]*(\"root\"|haproxy|unshare|nsible|busybox|gpg|CHROMIUM|/run|obstacle|mounts|ssh|has\\((?!\"(openssl|git|bash)\"))");

  @TempDir private Path copy;

  @BeforeEach
  void copyTheScripts() throws Exception {
    assertThat(
            sh(
                """
                tar -C "$CHECKOUT" -c test kubegraft dist/start lab/demo lab/lab lab/lib | tar -x
                mkdir bin
                echo 'echo 1000' >bin/id
                cat >bin/mvn <<'END'
                mkdir -p target/surefire-reports
                printf '  %s\\n' '<testcase a/>' '<testcase b/>' '<testcase c>' "<$RESULT />" >target/surefire-reports/TEST-new.xml
                [ "$RESULT" = skipped ]
                END
                chmod +x bin/*
                mkdir -p target/surefire-reports; echo '<testcase old/>' >target/surefire-reports/TEST-old.xml
                """))
        .isEqualTo("exit 0");
  }

  @Test
  void theFirstTierEndsWithWhatItLeftAndWithItsTotals() throws Exception {
    assertThat(sh("RESULT=skipped ./test"))
        .contains("Left to ./test --cluster", "Left to ./test --all")
        .endsWith("\n2 passed, 0 failed, 1 skipped\nexit 0");
    assertThat(sh("RESULT=failure ./test"))
        .contains("FAILED")
        .endsWith("\n2 passed, 1 failed, 0 skipped\nexit 1");
  }

  @Test
  void eachStageIsListedWithItsTime() throws Exception {
    assertThat(sh("RESULT=skipped ./test"))
        .containsPattern("0 min +\\d+ s  the formatter.*\n +0 min +\\d+ s  unit tests");
  }

  @Test
  void aRunWithAStoryThatCouldNotRunIsNoPass() throws Exception {
    assertThat(
            sh(
                """
                sed -i '1i mkdir -p target/failsafe-reports; echo OneIT >target/failsafe-reports/not-run' bin/mvn
                RESULT=skipped ./test
                """))
        .contains("./test is INCOMPLETE", "Not run: OneIT")
        .endsWith("exit 3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ./test --cluster                               | 1 | needs root        | sudo ./test --cluster
          ./test --all --shard=2/3                       | 1 | needs root        | sudo ./test --all --shard=2/3
          ./test --all --shard 4/3                       | 2 | found: '4/3'      | ./test --all --shard 1/6
          ./test --all --shard                           | 2 | needs K/N         | ./test --all --shard 1/6
          ./test --shard 1/3                             | 2 | need --all        | ./test --help
          ./test --commit                                | 2 | needs --all       | ./test --help
          ./test --all --cluster                         | 2 | can't be combined | ./test --help
          ./test --story NoSuchIT                        | 2 | no story NoSuchIT | ./test --list
          echo 'is_25() { false; }' >>dist/start; ./test | 1 | no JDK 25         | sudo apt-get install openjdk-25
          ./kubegraft demo --download                    | 3 | needs root        | sudo ./kubegraft demo --download
          ./kubegraft demo --source ftp                  | 3 | found: 'ftp'      | ./kubegraft demo --help
          """)
  void badInputGetsItsCauseAndTheNextCommand(String command, int exit, String cause, String next)
      throws Exception {
    assertThat(sh(command)).contains(cause, "\nNext: " + next).endsWith("exit " + exit);
  }

  @ParameterizedTest
  @CsvSource({
    "--etcd 9.9, the lab has no etcd 9.9",
    "--etcd, which etcd?",
    "--kubernetes 1.36 --made-by kubeadm --etcd 3.5, use --kubernetes 1.35"
  })
  void theLabRefusesAnEtcdThatItCannotRun(String options, String why) throws Exception {
    assertThat(sh("cp -r \"$CHECKOUT/lab/programs\" lab; lab/lab up " + options))
        .contains(why)
        .endsWith("exit 1");
  }

  /// Maven writes the jar before it has copied all libraries.
  @Test
  void theLauncherRepeatsABuildThatWasInterrupted() throws Exception {
    assertThat(
            sh(
                """
                mkdir -p src/main; echo '  <version>1</version>' >pom.xml
                echo 'mkdir -p target/lib; touch target/kubegraft-1.jar; echo mvn >>builds; exit $CODE' >bin/mvn
                for code in 130 0 0; do CODE=$code KUBEGRAFT_BUILD_ONLY=1 ./kubegraft 2>/dev/null || echo failed; done
                cat builds
                """))
        .isEqualTo("failed\nmvn\nmvn\nexit 0");
  }

  /// The first tier installs nothing, so it would skip such a test, and no tier would run it.
  @Test
  void aTestThatNeedsADaemonAPackageOrRootIsTaggedForTheClusterTier() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file :
          files.filter(it -> it.toString().matches(".*(?<!/TestScript)Test\\.java")).toList()) {
        String source = Files.readString(file);
        assertThat(NEEDS_MORE.matcher(source).find() && !source.contains("@Tag(\"integration\")"))
            .as("%s lacks @Tag(\"integration\")", file)
            .isFalse();
      }
    }
  }

  private String sh(String script) throws Exception {
    Process process =
        new ProcessBuilder(
                "env",
                "-i",
                "HOME=" + copy,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PATH=" + copy + "/bin:" + System.getenv("PATH"),
                "CHECKOUT=" + Path.of("").toAbsolutePath(),
                "bash",
                "-ec",
                script)
            .directory(copy.toFile())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        + "exit "
        + process.waitFor();
  }
}
