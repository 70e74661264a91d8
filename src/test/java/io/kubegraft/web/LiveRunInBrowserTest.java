package io.kubegraft.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.plan.PlannedStory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A run in a real browser, while it goes on.
@Timeout(180)
@Tag("integration")
class LiveRunInBrowserTest {
  private static final String NODE =
      "document.querySelector('figure:last-of-type [data-host=k8s-node20]').getAttribute('class')";

  @TempDir private Path root;
  @TempDir private Path profile;

  @Test
  void aNodeTurnsFromPlannedToHealthyAndTheBrowserComplainsOfNothing() throws Exception {
    assumeTrue(Chromium.isThere(), "chromium is not on this machine");
    try (GoingOn run = new GoingOn(root, PlannedStory.workers(1));
        LocalServer server = LocalServer.start(0, new Routes(root));
        Chromium browser = new Chromium(List.of(), profile)) {
      run.until("run-started");
      browser.open(server.address(Routes.of(run.id())).toString());
      sees(browser, NODE, "machine planned");
      sees(browser, "location.search", "");
      browser.see("document.querySelectorAll('details').forEach(details => details.open = true)");

      run.until("step-started", "/k8s-node20");
      sees(browser, NODE, "machine working");
      assertThat(browser.see("document.querySelector('details').open")).isEqualTo("true");

      run.end();
      sees(browser, NODE, "machine serving");
      sees(browser, "document.getElementById('live').className", "note");
      assertThat(browser.see("document.title")).contains("done");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  private static void sees(Chromium browser, String expression, String wanted) {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(browser.see(expression)).isEqualTo(wanted));
  }
}
