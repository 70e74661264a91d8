package io.kubegraft.run;

import io.kubegraft.remote.PlainWords;
import io.kubegraft.time.TimeLimits;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/// The operator's own checks: GET requests from this machine, without a proxy. As for a kubelet's
/// probe, a status from 200 to 399 is a success.
public final class HttpProbes implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(2);

  private final HttpClient http =
      HttpClient.newBuilder()
          .proxy(HttpClient.Builder.NO_PROXY)
          .version(HttpClient.Version.HTTP_1_1)
          .build();

  /// @return why it failed
  public Optional<String> failure(URI url) throws InterruptedException {
    try {
      HttpResponse<InputStream> response =
          http.send(
              HttpRequest.newBuilder(url).timeout(TimeLimits.stretched(LIMIT)).build(),
              HttpResponse.BodyHandlers.ofInputStream());
      // The body may be large, or never end.
      response.body().close();
      return Optional.of("the status is " + response.statusCode())
          .filter(_ -> response.statusCode() >= 400);
    } catch (IOException e) {
      return Optional.of(
          e instanceof java.net.ConnectException ? "can't connect" : PlainWords.of(e));
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
