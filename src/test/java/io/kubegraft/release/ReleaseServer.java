package io.kubegraft.release;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;

/// A site of releases on 127.0.0.1. It keeps in mind what it was asked for.
public final class ReleaseServer implements AutoCloseable {
  private final HttpServer server;
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private final Map<String, HttpHandler> faults = new ConcurrentHashMap<>();
  private final Map<String, Long> sizes = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();

  /// By the paths that it guards.
  private final Map<String, String> tokens = new ConcurrentHashMap<>();

  private final String scheme;

  public ReleaseServer() {
    this(Optional.empty());
  }

  /// @param tls speaks HTTPS with this
  ReleaseServer(Optional<SSLContext> tls) {
    InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try {
      if (tls.isPresent()) {
        HttpsServer safe = HttpsServer.create(free, 0);
        safe.setHttpsConfigurator(new HttpsConfigurator(tls.get()));
        server = safe;
      } else {
        server = HttpServer.create(free, 0);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    scheme = tls.isPresent() ? "https" : "http";
    server.setExecutor(workers);
    server.createContext("/", this::answer);
    server.start();
  }

  public String url() {
    return scheme + "://127.0.0.1:" + server.getAddress().getPort();
  }

  /// Publishes a whole release, as the newest of its minor version.
  public void publish(String version, String architecture) {
    text("/release/stable-" + version.replaceAll("v|\\.\\d+$", "") + ".txt", version);
    for (ReleaseFile file : ReleaseFile.values()) {
      byte[] content = content(version, architecture, file.fileName());
      String path = path(version, architecture, file.fileName());
      files.put(path, content);
      text(path + ".sha256", sha256(content));
    }
  }

  /// Publishes the programs that go with the newest Kubernetes, as GitHub has them. Each file's
  /// content is its path.
  public void publishCompanions(String architecture) {
    for (String version : List.of("3.5.35", "3.6.16")) {
      String file = "etcd-v%s-linux-%s.tar.gz".formatted(version, architecture);
      listed("etcd-io/etcd", version, file, "SHA256SUMS");
    }
    for (String version : List.of("2.2.9", "2.3.8")) {
      String file = "containerd-%s-linux-%s.tar.gz".formatted(version, architecture);
      listed("containerd/containerd", version, file, file + ".sha256sum");
    }
    listed("opencontainers/runc", "1.4.3", "runc." + architecture, "runc.sha256sum");
  }

  private void listed(String project, String version, String file, String list) {
    String release = "/" + project + "/releases/download/v" + version + "/";
    text(release + file, release + file);
    text(
        release + list,
        "-----BEGIN PGP SIGNED MESSAGE-----\n\n%s  another\n%s  %s\n"
            .formatted(
                "ab".repeat(32), sha256((release + file).getBytes(StandardCharsets.UTF_8)), file));
  }

  /// Publishes an image for both kinds of machines, as a registry has it.
  public void publishImage(String repository, String tag) {
    String root = "/v2/" + repository;
    List<String> manifests = new ArrayList<>();
    for (String machine : List.of("amd64", "arm64")) {
      String manifest =
          "{\"schemaVersion\": 2, \"config\": {%s}, \"layers\": [{%s}]}"
              .formatted(
                  part(root + "/blobs/", "config of " + machine),
                  part(root + "/blobs/", "layer of " + machine));
      manifests.add(
          "{%s, \"platform\": {\"os\": \"linux\", \"architecture\": \"%s\"}}"
              .formatted(part(root + "/manifests/", manifest), machine));
    }
    text(root + "/manifests/" + tag, "{\"schemaVersion\": 2, \"manifests\": " + manifests + "}");
  }

  private String part(String folder, String content) {
    String digest = "sha256:" + sha256(content.getBytes(StandardCharsets.UTF_8));
    text(folder + digest, content);
    return "\"digest\": \"%s\", \"size\": %d".formatted(digest, content.length());
  }

  /// What lies under this path is given only to who has fetched this token.
  public void wantsToken(String path, String token) {
    tokens.put(path, token);
    text("/token", "{\"token\": \"" + token + "\"}");
  }

  public static String path(String version, String architecture, String file) {
    return "/release/" + version + "/bin/linux/" + architecture + "/" + file;
  }

  /// More than one buffer of anybody on the way.
  public static byte[] content(String version, String architecture, String file) {
    return (version + architecture + file + "\n")
        .repeat(10_000)
        .getBytes(StandardCharsets.US_ASCII);
  }

  public static String sha256(byte[] content) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  public void text(String path, String text) {
    files.put(path, text.getBytes(StandardCharsets.UTF_8));
  }

  public void remove(String path) {
    files.remove(path);
  }

  /// What the site says when only a file's size is asked for.
  public void size(String path, long size) {
    sizes.put(path, size);
  }

  /// The next GET of this path is answered in another way, the one after it as usual.
  public void once(String path, HttpHandler fault) {
    faults.put(path, fault);
  }

  /// Sends a part of a file, then closes the connection.
  public void breaksOff(String path, int after) {
    once(
        path,
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, files.getOrDefault(path, new byte[0]).length);
            exchange.getResponseBody().write(files.getOrDefault(path, new byte[0]), 0, after);
            exchange.getResponseBody().flush();
          }
        });
  }

  /// Sends a part of a file, then nothing, and keeps the connection.
  public void standsStill(String path, int after) {
    once(
        path,
        exchange -> {
          exchange.sendResponseHeaders(200, files.getOrDefault(path, new byte[0]).length);
          exchange.getResponseBody().write(files.getOrDefault(path, new byte[0]), 0, after);
          exchange.getResponseBody().flush();
          try (exchange) {
            ended.await();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /// `METHOD PATH`, and ` FROM` where only the rest was asked for.
  public List<String> requests() {
    return requests;
  }

  /// The programs and images that were sent, wholly or in part.
  public List<String> downloads() {
    return requests.stream()
        .filter(request -> request.startsWith("GET ") && !request.matches(".*\\.(txt|sha256)"))
        .toList();
  }

  private void answer(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String range = exchange.getRequestHeaders().getFirst("Range");
    String from = range == null ? "" : range.replaceAll("\\D", "");
    boolean body = !exchange.getRequestMethod().equals("HEAD");
    requests.add((exchange.getRequestMethod() + " " + path + " " + from).strip());
    String shown = exchange.getRequestHeaders().getFirst("Authorization");
    if (tokens.entrySet().stream()
        .anyMatch(
            it -> path.startsWith(it.getKey()) && !("Bearer " + it.getValue()).equals(shown))) {
      try (exchange) {
        exchange
            .getResponseHeaders()
            .set("WWW-Authenticate", "Bearer realm=\"" + url() + "/token\",service=\"images\"");
        exchange.sendResponseHeaders(401, -1);
      }
      return;
    }
    HttpHandler fault = body ? faults.remove(path) : null;
    if (fault != null) {
      fault.handle(exchange);
      return;
    }
    try (exchange) {
      byte[] file = files.get(path);
      if (file == null) {
        exchange.sendResponseHeaders(404, -1);
      } else if (!body) {
        exchange
            .getResponseHeaders()
            .set("Content-Length", Long.toString(sizes.getOrDefault(path, (long) file.length)));
        exchange.sendResponseHeaders(200, -1);
      } else if (from.isEmpty()) {
        exchange.sendResponseHeaders(200, file.length);
        exchange.getResponseBody().write(file);
      } else if (Integer.parseInt(from) >= file.length) {
        exchange.sendResponseHeaders(416, -1);
      } else {
        int first = Integer.parseInt(from);
        exchange
            .getResponseHeaders()
            .set("Content-Range", "bytes " + first + "-" + (file.length - 1) + "/" + file.length);
        exchange.sendResponseHeaders(206, file.length - first);
        exchange.getResponseBody().write(file, first, file.length - first);
      }
    }
  }

  @Override
  public void close() {
    ended.countDown();
    server.stop(0);
    workers.shutdownNow();
  }
}
