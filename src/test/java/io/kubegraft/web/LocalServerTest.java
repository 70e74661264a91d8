package io.kubegraft.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.plan.PlannedStory;
import java.io.IOException;
import java.net.BindException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Iterator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LocalServerTest {
  @TempDir private Path root;

  private LocalServer server;
  private HttpClient browser;

  @BeforeEach
  void start() throws IOException {
    server = LocalServer.start(0, new Routes(root));
    browser =
        HttpClient.newBuilder()
            .cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();
  }

  @AfterEach
  void end() {
    server.close();
    browser.close();
  }

  @Test
  void aRunIsShownAndEachChangeIsToldUntilItsEnd() throws Exception {
    try (GoingOn run = new GoingOn(root, PlannedStory.workers(1))) {
      run.until("run-started");
      HttpResponse<String> page = get(server.address(Routes.of(run.id())));
      assertThat(page.statusCode()).isEqualTo(200);
      assertThat(page.body()).contains("badge running", "data-host=\"k8s-node20\"");

      Iterator<String> news = news(run.id());
      passTo(news, "machine planned");
      run.until("step-started", "/k8s-node20");
      passTo(news, "machine working");
      run.end();
      passTo(news, "badge done");
      passTo(news, "event: end");
    }
  }

  @Test
  void whoeverLooksWhenTheProgramEndsGetsTheLastOfIt() throws Exception {
    try (GoingOn run = new GoingOn(root, PlannedStory.workers(1))) {
      run.until("run-started");
      get(server.address("/"));
      Iterator<String> news = news(run.id());
      passTo(news, "badge running");

      run.toTheEnd();
      server.close();

      passTo(news, "badge done");
      passTo(news, "event: end");
    }
  }

  @Test
  void theFirstPageListsTheRuns() throws Exception {
    assertThat(get(server.address("/")).body()).contains("There are no runs yet");

    try (GoingOn run = new GoingOn(root, PlannedStory.workers(1))) {
      run.until("run-started");
      assertThat(get(server.address("/")).body()).contains("href=\"/runs/" + run.id() + "\"");
    }
  }

  @Test
  void anAddressThatIsNoPageIsNotFoundAndNoFileIsRead() throws Exception {
    get(server.address("/"));

    for (String path : new String[] {"/runs/20200101-000000-0000", "/runs/", "/runs/..", "/etc"}) {
      assertThat(get(at(path)).statusCode()).as(path).isEqualTo(404);
    }
  }

  @Test
  void withoutTheTokenThereIsNothingButTheReason() throws Exception {
    HttpResponse<String> answer = get(at("/"));

    assertThat(answer.statusCode()).isEqualTo(403);
    assertThat(answer.body()).contains("Open the full URL");
    assertThat(answer.headers().map()).doesNotContainKey("set-cookie");
  }

  @Test
  void pagesMayLoadAndRunOnlyWhatTheServerItselfHas() throws Exception {
    assertThat(get(server.address("/")).headers().firstValue("Content-Security-Policy"))
        .get()
        .asString()
        .startsWith("default-src 'none'")
        .contains("script-src 'self'", "frame-ancestors 'none'");
  }

  @Test
  void aPortThatIsInUseIsNotTaken() {
    assertThatThrownBy(() -> LocalServer.start(server.port(), new Routes(root)))
        .isInstanceOf(BindException.class);
  }

  private URI at(String path) {
    return URI.create("http://127.0.0.1:" + server.port() + path);
  }

  private HttpResponse<String> get(URI address) throws IOException, InterruptedException {
    return browser.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
  }

  private Iterator<String> news(String run) throws IOException, InterruptedException {
    return browser
        .send(HttpRequest.newBuilder(at(Routes.of(run) + "?news")).build(), BodyHandlers.ofLines())
        .body()
        .iterator();
  }

  private static void passTo(Iterator<String> news, String words) {
    while (!news.next().contains(words)) {
      // What comes before is of no interest; without those words the stream ends, or the time.
    }
  }
}
