package io.kubegraft.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.etcd.FewHosts;
import io.kubegraft.graft.node.UpgradePause;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.PastTimes;
import io.kubegraft.run.SmallPlans;
import io.kubegraft.view.run.Views;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A run with two pauses on a real terminal.
@Timeout(180)
class PausesTest {
  @TempDir private Path folder;

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    // the terminal, the keys at the second question, the exit code
    "xterm, yes, 0",
    "xterm, ^C, 130",
    "dumb, no, 7",
    "xterm, ^D, 7"
  })
  void onlyYesGoesOnAndAStrayKeyIsNoAnswer(String terminal, String keys, int exit)
      throws Exception {
    assumeTrue(LocalHost.has("script"), "no script on this machine");
    Path screen = folder.resolve("screen");
    String java =
        Shell.words(
            List.of(
                "env",
                "--default-signal=INT",
                "--unset=CI",
                "TERM=" + terminal,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                TwoPauses.class.getName(),
                folder.toString()));
    Process run =
        new ProcessBuilder("script", "-qec", "exec " + java, "/dev/null")
            .redirectErrorStream(true)
            .redirectOutput(screen.toFile())
            .start();
    try {
      answer(run, screen, "v1.36.3", "\nyes\n");
      answer(
          run,
          screen,
          "v1.37.1",
          keys.startsWith("^") ? "" + (char) (keys.charAt(1) - '@') : keys + "\n");

      assertThat(run.waitFor()).as(Files.readString(screen)).isEqualTo(exit);
      assertThat(Files.readString(screen).split("confirmed", -1)).hasSize(exit == 0 ? 3 : 2);
    } finally {
      run.descendants().forEach(ProcessHandle::destroyForcibly);
      run.destroyForcibly();
    }
  }

  /// When the question is the last thing on the screen.
  private static void answer(Process run, Path screen, String version, String keys)
      throws IOException {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() ->
            assertThat(Files.readString(screen)).endsWith(version + ", or no to stop here: "));
    run.getOutputStream().write(keys.getBytes(UTF_8));
    run.getOutputStream().flush();
  }

  static final class TwoPauses {
    private TwoPauses() {}

    public static void main(String[] arguments) {
      StepList.Section section = new StepList().in(Phase.PAUSE);
      Step first = section.add("cp-1", new UpgradeAction.Pause("v1.36.3"), "", List.of());
      Plan plan =
          SmallPlans.of(
              first, section.add("cp-1", new UpgradeAction.Pause("v1.37.1"), "", List.of(first)));
      int exit;
      try (RecordedRun run =
          new RecordedRun(Path.of(arguments[0]), () -> Views.Format.TEXT, Operator.unknown())) {
        RecordedRun.Means means =
            new RecordedRun.Means(
                new FewHosts(List.of()),
                1,
                _ -> new UpgradePause(),
                new Lanes(() -> Duration.ZERO),
                Optional::empty,
                _ -> {},
                Optional.empty(),
                Optional.empty());
        exit = Results.exitCode(run.carryOut(plan, PastTimes.none(), means, Stops.NONE));
      }
      System.exit(exit);
    }
  }
}
