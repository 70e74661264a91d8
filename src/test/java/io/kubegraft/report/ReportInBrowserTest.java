package io.kubegraft.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.plan.PlannedStory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The page in a real browser, from a file.
@Timeout(120)
class ReportInBrowserTest {
  private static final Path CHROMIUM = Path.of("/usr/bin/chromium");

  @TempDir private Path root;

  @Tag("integration")
  @Test
  void aBrowserShowsThePageAndComplainsOfNothing() throws Exception {
    assumeTrue(Files.isExecutable(CHROMIUM), "chromium is not on this machine");
    Path page =
        Report.write(
            Played.of(PlannedStory.allAtOnce())
                .failing("join/k8s-node3", ReportTest.JOIN_FAILED)
                .in(root));
    Path shown = root.resolve("shown.html");
    Path said = root.resolve("said.txt");

    Process browser =
        new ProcessBuilder(
                CHROMIUM.toString(),
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--user-data-dir=" + root.resolve("profile"),
                "--enable-logging=stderr",
                "--dump-dom",
                page.toUri().toString())
            .redirectOutput(shown.toFile())
            .redirectError(said.toFile())
            .start();
    assertThat(browser.waitFor(100, TimeUnit.SECONDS)).isTrue();

    assertThat(browser.exitValue()).as(Files.readString(said)).isZero();
    assertThat(Files.readString(shown)).contains("✘ join", "</html>");
    // What pages log, and what their content policy refuses, has this mark.
    assertThat(Files.readString(said)).doesNotContain("CONSOLE");
  }
}
