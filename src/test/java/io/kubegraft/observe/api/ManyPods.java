package io.kubegraft.observe.api;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.observe.call.ClientTls;
import io.kubegraft.observe.call.OpenSsl;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

/// An API server of a cluster with many pods, which hands them out in pages of the size that is
/// asked for; and a program that reads them.
final class ManyPods implements AutoCloseable {
  static final int NODES = 100;
  private static final Pattern PAGE = Pattern.compile("limit=(\\d+)(?:&continue=(\\d+))?");

  private static final Pattern NODE = Pattern.compile("fieldSelector=spec.nodeName=node(\\d+)");

  private final OpenSsl openssl;
  private final HttpsServer server;
  private final int pods;
  private Optional<String> page = Optional.empty();
  private int pages;
  private int refusals;

  /// @param pods how many, a multiple of 500
  ManyPods(Path folder, int pods) throws IOException {
    this.pods = pods;
    openssl = new OpenSsl(folder);
    openssl.ca();
    openssl.rsaKey("api");
    openssl.certificate("api");
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(
            ClientTls.of(
                openssl.text("ca.crt"), openssl.text("api.crt"), openssl.text("api.key"))));
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  /// How many pages of the whole list were asked for.
  synchronized int pages() {
    return pages;
  }

  /// The next requests for pods are answered with 429.
  synchronized void refuse(int requests) {
    refusals = requests;
  }

  private synchronized boolean refuses(String path) {
    return path.equals("/api/v1/pods") && refusals-- > 0;
  }

  int port() {
    return server.getAddress().getPort();
  }

  String kubeconfig() {
    return """
    {"apiVersion": "v1", "kind": "Config", "current-context": "x",
     "clusters": [{"name": "c", "cluster":
       {"server": "https://127.0.0.1:1", "certificate-authority-data": "%s"}}],
     "contexts": [{"name": "x", "context": {"cluster": "c", "user": "u"}}],
     "users": [{"name": "u", "user":
       {"client-certificate-data": "%s", "client-key-data": "%s"}}]}
    """
        .formatted(base64("ca.crt"), base64("api.crt"), base64("api.key"));
  }

  private String base64(String name) {
    return Base64.getEncoder().encodeToString(openssl.text(name).getBytes(StandardCharsets.UTF_8));
  }

  private void handle(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    String path = exchange.getRequestURI().getPath();
    boolean refused = refuses(path);
    byte[] answer =
        (refused
                ? "{\"kind\":\"Status\",\"message\":\"too many requests, please try again later\"}"
                : answer(path, Optional.ofNullable(exchange.getRequestURI().getQuery()).orElse("")))
            .getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    if ("gzip".equals(exchange.getRequestHeaders().getFirst("Accept-Encoding"))) {
      exchange.getResponseHeaders().add("Content-Encoding", "gzip");
      answer = packed(answer);
    }
    exchange.sendResponseHeaders(refused ? 429 : 200, answer.length);
    exchange.getResponseBody().write(answer);
    exchange.close();
  }

  private static byte[] packed(byte[] text) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(text);
    }
    return packed.toByteArray();
  }

  private synchronized String answer(String path, String query) {
    return switch (path) {
      case "/version" -> "{\"major\":\"1\",\"minor\":\"35\",\"gitVersion\":\"v1.35.4\"}";
      case "/apis/policy/v1" ->
          """
          {"kind": "APIResourceList", "groupVersion": "policy/v1", "resources": [
           {"name": "poddisruptionbudgets", "singularName": "poddisruptionbudget",
            "namespaced": true, "kind": "PodDisruptionBudget", "verbs": ["list"]}]}
          """;
      case "/apis/policy/v1/poddisruptionbudgets" ->
          list(
              "",
              """
              {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
               "metadata": {"name": "web", "namespace": "shop"},
               "spec": {"selector": {"matchLabels": {"app": "web"}}},
               "status": {"disruptionsAllowed": 0, "desiredHealthy": 3, "currentHealthy": 3}},
              {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
               "metadata": {"name": "other", "namespace": "shop"},
               "spec": {"selector": {"matchLabels": {"app": "other"}}}}
              """);
      case "/api/v1/nodes" ->
          list(
              "",
              IntStream.range(0, NODES)
                  .mapToObj(
                      """
                      {"metadata": {"name": "node%d"},
                       "status": {"allocatable": {"cpu": "64", "memory": "256Gi", "pods": "250"}}}
                      """
                          ::formatted)
                  .collect(Collectors.joining(",")));
      case "/api/v1/pods" -> pods(query);
      default -> "{}";
    };
  }

  private String pods(String query) {
    Matcher node = NODE.matcher(query);
    if (node.find()) {
      int number = Integer.parseInt(node.group(1));
      return list(
          "",
          IntStream.range(0, pods / NODES)
              .mapToObj(each -> pod(number + each * NODES))
              .collect(Collectors.joining(",")));
    }
    pages++;
    Matcher asked = PAGE.matcher(query);
    int size = asked.find() ? Integer.parseInt(asked.group(1)) : pods;
    int from = size == pods || asked.group(2) == null ? 0 : Integer.parseInt(asked.group(2));
    String items = page.filter(_ -> size == 500).orElseGet(() -> items(size));
    page = size == 500 ? Optional.of(items) : page;
    return list(from + size < pods ? Integer.toString(from + size) : "", items);
  }

  private static String items(int size) {
    return IntStream.range(0, size).mapToObj(ManyPods::pod).collect(Collectors.joining(","));
  }

  /// 5 KB, as pods are: most of it says who changed which field when.
  private static String pod(int number) {
    String fields =
        IntStream.range(0, 60)
            .mapToObj(each ->
                "\"k:{\\\"name\\\":\\\"VARIABLE_%d\\\"}\":{\".\":{},\"f:name\":{}}".formatted(each))
            .collect(Collectors.joining(","));
    return """
    {"metadata": {"name": "web-%1$d", "namespace": "shop", "uid": "u%1$d",
      "labels": {"app": "web"},
      "ownerReferences": [{"kind": "ReplicaSet", "name": "web-1", "controller": true}],
      "managedFields": [{"manager": "kubelet", "operation": "Update", "fieldsV1": {"f:env":{%3$s}}}]},
     "spec": {"nodeName": "node%2$d", "containers": [{"name": "web", "image": "web:1",
      "env": [%4$s],
      "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}}}]},
     "status": {"phase": "Running"}}
    """
        .formatted(
            number,
            number % NODES,
            fields,
            IntStream.range(0, 40)
                .mapToObj("{\"name\":\"VARIABLE_%d\",\"value\":\"some value\"}"::formatted)
                .collect(Collectors.joining(",")));
  }

  private static String list(String more, String items) {
    return "{\"kind\":\"List\",\"apiVersion\":\"v1\",\"metadata\":{\"continue\":\"%s\"},\"items\":["
            .formatted(more)
        + items
        + "]}";
  }

  @Override
  public void close() {
    server.stop(0);
  }

  /// Reads them for `node7`, and says what it has found.
  static final class Reader {
    private Reader() {}

    public static void main(String[] arguments) throws IOException {
      long begin = System.nanoTime();
      try (KubeApi api =
          KubeApi.through(
              Files.readString(Path.of(arguments[0])), Integer.parseInt(arguments[1]))) {
        Occupancy found = api.pods().read(List.of("node7"), _ -> false);
        System.out.printf(
            "pods %d, room %s, budgets %s%n",
            found.pods().size(),
            found.room().get("node8"),
            found.budgets().stream().map(each -> each.fullName() + each.pods().size()).toList());
      }
      System.out.printf("%d ms%n", (System.nanoTime() - begin) / 1_000_000);
      System.exit(0);
    }
  }
}
