package io.kubegraft.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.cluster.rolling.EndpointSlice;
import io.kubegraft.time.Deadline;
import io.kubegraft.time.TimeLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.zip.GZIPInputStream;

/// Lists and watches the cluster's EndpointSlices through one API server.
///
/// A connection that has died looks like a quiet cluster. So each watch lasts only a few seconds,
/// and the next continues where it ended: the server's orderly end confirms that nothing was
/// missed.
public final class EndpointFeed {
  private static final String SLICES = "/apis/discovery.k8s.io/v1/endpointslices";
  private static final Duration WATCH = Duration.ofSeconds(4);
  private static final Duration LATE = Duration.ofSeconds(3);
  private static final Duration PAGE = Duration.ofSeconds(15);

  /// Enough to tell on which nodes a Service's last endpoints were.
  private static final int KEPT_ENDPOINTS = 4;

  private static final ObjectMapper JSON = new ObjectMapper();

  /// Called from one thread at a time.
  public interface Listener {
    /// Replaces all that was known.
    void listed(List<EndpointSlice> slices);

    void changed(EndpointSlice slice);

    void deleted(EndpointSlice slice);

    /// Nothing was missed until now.
    void confirmed();
  }

  private final SingleServer server;

  EndpointFeed(SingleServer server) {
    this.server = server;
  }

  /// Ends only by an exception.
  public void follow(Listener listener) throws IOException, InterruptedException {
    String version = list(listener);
    while (true) {
      Deadline shortest = Deadline.exactly(WATCH.dividedBy(4));
      Events events = new Events(listener, version);
      try {
        server.fetch(
            "%s?watch=1&allowWatchBookmarks=true&timeoutSeconds=%d&resourceVersion=%s"
                .formatted(SLICES, WATCH.toSeconds(), encoded(version)),
            false,
            HttpResponse.BodyHandlers.fromLineSubscriber(events),
            WATCH.plus(TimeLimits.stretched(LATE)));
      } finally {
        events.close();
      }
      version = events.lastVersion();
      listener.confirmed();
      // A server that shuts down ends each watch at once.
      if (!shortest.passed()) {
        throw new IOException("the server closed the watch");
      }
    }
  }

  private String list(Listener listener) throws IOException, InterruptedException {
    List<EndpointSlice> slices = new ArrayList<>();
    String more = "";
    while (true) {
      HttpResponse<byte[]> response =
          server.fetch(
              SLICES + "?limit=500" + (more.isEmpty() ? "" : "&continue=" + encoded(more)),
              true,
              HttpResponse.BodyHandlers.ofByteArray(),
              TimeLimits.stretched(PAGE));
      InputStream body = new ByteArrayInputStream(response.body());
      JsonNode page =
          JSON.readTree(
              response.headers().allValues("Content-Encoding").contains("gzip")
                  ? new GZIPInputStream(body)
                  : body);
      page.path("items").forEach(item -> slice(item).ifPresent(slices::add));
      more = page.at("/metadata/continue").asText("");
      if (more.isEmpty()) {
        listener.listed(slices);
        return page.at("/metadata/resourceVersion").asText("");
      }
    }
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  /// kube-proxy falls back to terminating endpoints that still serve, so those count.
  private static Optional<EndpointSlice> slice(JsonNode slice) {
    String service = slice.at("/metadata/labels").path("kubernetes.io/service-name").asText("");
    List<EndpointSlice.Endpoint> serving = new ArrayList<>();
    for (JsonNode endpoint : slice.path("endpoints")) {
      if (serving.size() < KEPT_ENDPOINTS
          && (endpoint.at("/conditions/ready").asBoolean(true)
              || endpoint.at("/conditions/serving").asBoolean(false))) {
        serving.add(
            new EndpointSlice.Endpoint(
                endpoint.path("nodeName").asText(""), endpoint.at("/targetRef/name").asText("")));
      }
    }
    return Optional.of(
            new EndpointSlice(
                slice.at("/metadata/name").asText(),
                slice.at("/metadata/namespace").asText() + "/" + service,
                serving))
        .filter(_ -> !service.isEmpty());
  }

  /// The lines of one watch.
  private static final class Events implements Flow.Subscriber<String> {
    private final Listener listener;
    private String version;
    private Optional<String> error = Optional.empty();
    private boolean closed;

    Events(Listener listener, String version) {
      this.listener = listener;
      this.version = version;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public synchronized void onNext(String line) {
      if (closed || error.isPresent() || line.isBlank()) {
        return;
      }
      try {
        JsonNode event = JSON.readTree(line);
        JsonNode object = event.path("object");
        switch (event.path("type").asText()) {
          case "ADDED", "MODIFIED" -> slice(object).ifPresent(listener::changed);
          case "DELETED" -> slice(object).ifPresent(listener::deleted);
          case "BOOKMARK" -> listener.confirmed();
          default -> error = Optional.of(object.path("message").asText("an unknown event"));
        }
        version = object.at("/metadata/resourceVersion").asText(version);
      } catch (JsonProcessingException e) {
        error = Optional.of("an event is not JSON");
      }
    }

    synchronized void close() {
      closed = true;
    }

    synchronized String lastVersion() throws IOException {
      if (error.isPresent()) {
        throw new IOException(error.get());
      }
      return version;
    }

    /// The request fails with the same error.
    @Override
    public void onError(Throwable failure) {}

    @Override
    public void onComplete() {}
  }
}
