package io.kubegraft.observe.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.core.filter.TokenFilter.Inclusion;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.time.Deadline;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// Reads a large list page by page, and parses only the wanted fields of each object. Nine tenths
/// of a pod or Deployment, such as environment variables and probes, are skipped as they arrive,
/// while the next page is already on its way.
///
/// @param path of the list, such as `/api/v1/pods`
/// @param fields those of an object that are kept
record JsonPages(KubernetesClient client, String path, TokenFilter fields) {
  private static final int SIZE = 500;
  private static final int TRIES = 3;

  /// For one page, also over a slow line.
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private static final ObjectMapper JSON = new ObjectMapper();

  /// @param kept what is kept of an object
  <R> List<R> all(Function<JsonNode, R> kept) {
    return list("", "", kept);
  }

  /// Reads the server's cache, which may be a moment behind. Without it, the server would read all
  /// objects from etcd to select a few.
  <R> List<R> cached(String fieldSelector, Function<JsonNode, R> kept) {
    return list("&fieldSelector=" + encoded(fieldSelector), "&resourceVersion=0", kept);
  }

  private <R> List<R> list(String selector, String start, Function<JsonNode, R> kept) {
    for (int attempt = 1; ; attempt++) {
      try {
        List<R> all = new ArrayList<>();
        Optional<FutureTask<byte[]>> page = Optional.of(request(selector + start));
        while (page.isPresent()) {
          page = read(Calls.get(page.get()), selector, object -> all.add(kept.apply(object)));
        }
        return all;
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_GONE || attempt == TRIES) {
          throw e;
        }
      }
    }
  }

  private FutureTask<byte[]> request(String query) {
    String url = path + "?limit=" + SIZE + query;
    FutureTask<byte[]> page = new FutureTask<>(() -> Pages.patiently(() -> fetch(url)));
    Thread.ofVirtual().start(page);
    return page;
  }

  /// Compressed, because decrypting ten times as much for TLS and SSH takes longer than the rest.
  private byte[] fetch(String url) {
    HttpClient http = client.getHttpClient();
    HttpResponse<byte[]> answer =
        Calls.get(
            http.sendAsync(
                    http.newHttpRequestBuilder()
                        .uri(client.getMasterUrl().toString().replaceFirst("/$", "") + url)
                        .header("Accept", "application/json")
                        .header("Accept-Encoding", "gzip")
                        .build(),
                    byte[].class)
                .exceptionally(this::unanswered),
            "the list of " + resource(),
            Deadline.in(LIMIT).endNanos());
    if (answer.code() != HttpURLConnection.HTTP_OK) {
      throw new KubernetesClientException(
          new StatusBuilder().withCode(answer.code()).withMessage(said(answer.body())).build());
    }
    return answer.body();
  }

  private String resource() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private String failure() {
    return "the " + resource() + " can't be listed";
  }

  private HttpResponse<byte[]> unanswered(Throwable why) {
    throw new KubernetesClientException(
        failure(), why instanceof CompletionException ? why.getCause() : why);
  }

  private String said(byte[] answer) {
    try {
      return JSON.readTree(plain(answer)).path("message").asText(failure());
    } catch (IOException e) {
      return failure();
    }
  }

  /// A server may answer in plain text all the same; JSON never begins like gzip.
  private static InputStream plain(byte[] answer) throws IOException {
    InputStream bytes = new ByteArrayInputStream(answer);
    return answer.length > 1 && answer[0] == 0x1f && answer[1] == (byte) 0x8b
        ? new GZIPInputStream(bytes, 1 << 16)
        : bytes;
  }

  /// @return the next page, which is requested as soon as this one's metadata names it
  private Optional<FutureTask<byte[]>> read(
      byte[] answer, String selector, Consumer<JsonNode> consumer) {
    Optional<FutureTask<byte[]>> next = Optional.empty();
    try (JsonParser list =
        new FilteringParserDelegate(
            JSON.createParser(plain(answer)),
            only(Map.of("metadata", TokenFilter.INCLUDE_ALL, "items", fields)),
            Inclusion.INCLUDE_ALL_AND_PATH,
            true)) {
      for (JsonToken token = list.nextToken(); token != null; token = list.nextToken()) {
        if (token != JsonToken.FIELD_NAME) {
          continue;
        }
        boolean items = list.currentName().equals("items");
        list.nextToken();
        if (!items) {
          JsonNode metadata = JSON.readTree(list);
          String more = metadata.path("continue").asText("");
          if (!more.isEmpty()) {
            next = Optional.of(request(selector + "&continue=" + encoded(more)));
          }
          continue;
        }
        while (list.nextToken() == JsonToken.START_OBJECT) {
          consumer.accept(JSON.readTree(list));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the API server's list of " + resource() + " can't be read", e);
    }
    return next;
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  /// Keeps these fields, given as `spec/nodeName`, with `~1` for a slash in a name. A path
  /// continues in each element of an array.
  static TokenFilter fields(String... paths) {
    Map<String, List<String>> children = new HashMap<>();
    for (String path : paths) {
      String[] parts = path.split("/", 2);
      children
          .computeIfAbsent(parts[0].replace("~1", "/"), _ -> new ArrayList<>())
          .addAll(List.of(parts).subList(1, parts.length));
    }
    Map<String, TokenFilter> filters = new HashMap<>();
    children.forEach((name, rest) ->
        filters.put(
            name, rest.isEmpty() ? TokenFilter.INCLUDE_ALL : fields(rest.toArray(String[]::new))));
    return only(filters);
  }

  private static TokenFilter only(Map<String, TokenFilter> fields) {
    return new TokenFilter() {
      @Override
      public @Nullable TokenFilter includeProperty(String name) {
        return fields.get(name);
      }
    };
  }
}
