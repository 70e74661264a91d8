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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// All pods of the cluster, page by page, as {@link Pages} reads other lists. There may be a
/// hundred thousand, and nine tenths of each is nobody's business here: who changed which field
/// when, environment variables, probes. That is skipped as it comes instead of being made into
/// objects, and the next page is on its way meanwhile.
final class PodPages {
  private static final int SIZE = 500;
  private static final int TRIES = 3;

  /// For one page, also over a slow line.
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private static final ObjectMapper JSON = new ObjectMapper();

  /// What {@link PodReader} and {@link Budgets} ask of a pod.
  private static final TokenFilter KEPT =
      only(
          Map.of(
              "metadata",
              only(
                  Map.of(
                      "name", all(),
                      "namespace", all(),
                      "uid", all(),
                      "labels", all(),
                      "annotations", only(Map.of(PodReader.MIRROR, all())),
                      "ownerReferences", all())),
              "spec",
              only(
                  Map.of(
                      "nodeName", all(),
                      "nodeSelector", all(),
                      "affinity", only(Map.of("nodeAffinity", all())),
                      "tolerations", all(),
                      "volumes",
                          only(
                              Map.of(
                                  "name", all(),
                                  "emptyDir", all(),
                                  "persistentVolumeClaim", all(),
                                  "ephemeral", all())),
                      "securityContext", only(Map.of("sysctls", all())),
                      "overhead", all(),
                      "resources", all(),
                      "initContainers",
                          only(Map.of("name", all(), "resources", all(), "restartPolicy", all())),
                      "containers", only(Map.of("name", all(), "resources", all())))),
              "status",
              only(Map.of("phase", all()))));

  private PodPages() {}

  /// @param kept what is kept of a pod, which comes as JSON with the fields above
  static <R> List<R> of(KubernetesClient client, Function<JsonNode, R> kept) {
    return of(client, "", kept);
  }

  /// Those on one node, from the server's memory, where they are sorted by node: for the plan,
  /// which may be a moment behind. From etcd it would read the pods of all nodes.
  static <R> List<R> on(KubernetesClient client, String node, Function<JsonNode, R> kept) {
    return of(
        client,
        "&resourceVersion=0&fieldSelector="
            + URLEncoder.encode("spec.nodeName=" + node, StandardCharsets.UTF_8),
        kept);
  }

  private static <R> List<R> of(KubernetesClient client, String which, Function<JsonNode, R> kept) {
    for (int attempt = 1; ; attempt++) {
      try {
        return once(client, which, kept);
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_GONE || attempt == TRIES) {
          throw e;
        }
      }
    }
  }

  private static <R> List<R> once(
      KubernetesClient client, String which, Function<JsonNode, R> kept) {
    List<R> all = new ArrayList<>();
    Optional<FutureTask<byte[]>> page = Optional.of(ask(client, which));
    while (page.isPresent()) {
      page = read(client, Calls.get(page.get()), pod -> all.add(kept.apply(pod)));
    }
    return all;
  }

  private static FutureTask<byte[]> ask(KubernetesClient client, String which) {
    String path = "/api/v1/pods?limit=" + SIZE + which;
    FutureTask<byte[]> page = new FutureTask<>(() -> Pages.patiently(() -> fetch(client, path)));
    Thread.ofVirtual().start(page);
    return page;
  }

  /// Compressed, for it passes through TLS and SSH: to decrypt ten times as much takes longer than
  /// everything else.
  private static byte[] fetch(KubernetesClient client, String path) {
    HttpClient http = client.getHttpClient();
    HttpResponse<byte[]> answer =
        Calls.get(
            http.sendAsync(
                    http.newHttpRequestBuilder()
                        .uri(client.getMasterUrl().toString().replaceFirst("/$", "") + path)
                        .header("Accept", "application/json")
                        .header("Accept-Encoding", "gzip")
                        .build(),
                    byte[].class)
                .exceptionally(PodPages::unanswered),
            "the list of pods",
            Deadline.in(LIMIT).endNanos());
    if (answer.code() != HttpURLConnection.HTTP_OK) {
      throw new KubernetesClientException(
          new StatusBuilder().withCode(answer.code()).withMessage(said(answer.body())).build());
    }
    return answer.body();
  }

  private static HttpResponse<byte[]> unanswered(Throwable why) {
    throw new KubernetesClientException(
        "the pods can't be listed", why instanceof CompletionException ? why.getCause() : why);
  }

  private static String said(byte[] answer) {
    try {
      return JSON.readTree(plain(answer)).path("message").asText("the pods can't be listed");
    } catch (IOException e) {
      return "the pods can't be listed";
    }
  }

  /// A server may answer in plain text all the same; JSON never begins like gzip.
  private static InputStream plain(byte[] answer) throws IOException {
    InputStream bytes = new ByteArrayInputStream(answer);
    return answer.length > 1 && answer[0] == 0x1f && answer[1] == (byte) 0x8b
        ? new GZIPInputStream(bytes, 1 << 16)
        : bytes;
  }

  /// @return the next page, asked for as soon as this one has said where it begins: that stands
  ///   before its pods
  private static Optional<FutureTask<byte[]>> read(
      KubernetesClient client, byte[] answer, Consumer<JsonNode> told) {
    Optional<FutureTask<byte[]>> next = Optional.empty();
    try (JsonParser list =
        new FilteringParserDelegate(
            JSON.createParser(plain(answer)),
            only(Map.of("metadata", all(), "items", KEPT)),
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
          next =
              more.isEmpty()
                  ? next
                  : Optional.of(
                      ask(client, "&continue=" + URLEncoder.encode(more, StandardCharsets.UTF_8)));
          continue;
        }
        while (list.nextToken() == JsonToken.START_OBJECT) {
          told.accept(JSON.readTree(list));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the API server's list of pods can't be read", e);
    }
    return next;
  }

  private static TokenFilter all() {
    return TokenFilter.INCLUDE_ALL;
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
