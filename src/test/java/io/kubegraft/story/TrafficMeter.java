package io.kubegraft.story;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/// Sends five requests a second each to the shop, cluster DNS and the control plane endpoint, and
/// prints each outage as `SERVICE FROM UNTIL FAILED`, with times in epoch milliseconds. Its
/// arguments are a file and the endpoint. It runs in the lab's network until that file exists, and
/// for an hour at most.
///
/// For the shop and DNS it tries each host's node port, like a load balancer: a request fails only
/// if none serves it. For the endpoint it makes one attempt on a new connection, like kubectl.
public final class TrafficMeter {
  static final String READY = "measuring";
  static final String ENDPOINT = "control-plane/endpoint";

  private static final int HOSTS = 6;

  /// Multiplies the timeouts, and the time between requests.
  private static final int SLOWDOWN = Integer.getInteger("slowdown", 1);

  private static final int TIMEOUT_MILLIS = 1000 * SLOWDOWN;

  /// kubectl waits for a slow API server too.
  private static final int API_TIMEOUT_MILLIS = 10 * TIMEOUT_MILLIS;

  /// Anyone may read it, and it comes from etcd.
  private static final String API_PATH = "/api/v1/namespaces/kube-public/configmaps/cluster-info";

  /// An A query for kubernetes.default.svc.cluster.local.
  private static final byte[] QUERY =
      HexFormat.of()
          .parseHex(
              "000101000001000000000000"
                  + "0a6b756265726e657465730764656661756c740373766307636c7573746572056c6f63616c00"
                  + "00010001");

  private interface Client {
    boolean isServedBy(InetAddress host) throws IOException;
  }

  private final String service;
  private final BooleanSupplier request;

  private TrafficMeter(String service, BooleanSupplier request) {
    this.service = service;
    this.request = request;
  }

  public static void main(String[] arguments) throws GeneralSecurityException {
    URI endpoint = URI.create("https://" + arguments[1]);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, new TrustManager[] {new AnyCertificate()}, null);
    Path stop = Path.of(arguments[0]);
    List<TrafficMeter> meters =
        List.of(
            new TrafficMeter("default/shop", withFailover(TrafficMeter::shop)),
            new TrafficMeter("kube-system/coredns", withFailover(TrafficMeter::dns)),
            new TrafficMeter(ENDPOINT, () -> api(tls, endpoint)));
    long end = System.nanoTime() + Duration.ofHours(1).toNanos();
    BooleanSupplier running = () -> !Files.exists(stop) && System.nanoTime() < end;
    while (running.getAsBoolean() && !meters.stream().allMatch(TrafficMeter::request)) {
      pause();
    }
    System.out.println(READY);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      meters.forEach(meter -> threads.execute(() -> meter.measure(running)));
    }
  }

  private void measure(BooleanSupplier running) {
    while (running.getAsBoolean()) {
      long from = System.currentTimeMillis();
      int failed = 0;
      while (!request() && running.getAsBoolean()) {
        failed++;
        pause();
      }
      if (failed > 0) {
        System.out.printf("%s %d %d %d%n", service, from, System.currentTimeMillis(), failed);
      }
      pause();
    }
  }

  private static void pause() {
    LockSupport.parkNanos(Duration.ofMillis(200L * SLOWDOWN).toNanos());
  }

  private boolean request() {
    return request.getAsBoolean();
  }

  /// Starts with the host that served last.
  private static BooleanSupplier withFailover(Client client) {
    AtomicInteger host = new AtomicInteger();
    return () -> {
      for (int tried = 0; tried < HOSTS; tried++, host.incrementAndGet()) {
        try {
          if (client.isServedBy(InetAddress.ofLiteral("10.200.70." + (11 + host.get() % HOSTS)))) {
            return true;
          }
        } catch (IOException _) {
          // The next host may serve it.
        }
      }
      return false;
    };
  }

  /// A 403 counts as served: a story may revoke anonymous access, which an operator doesn't need.
  private static boolean api(SSLContext tls, URI endpoint) {
    try (Socket socket = tls.getSocketFactory().createSocket()) {
      socket.connect(new InetSocketAddress(endpoint.getHost(), endpoint.getPort()), TIMEOUT_MILLIS);
      socket.setSoTimeout(API_TIMEOUT_MILLIS);
      return status(socket, API_PATH).matches(".* (200|403)");
    } catch (IOException _) {
      return false;
    }
  }

  private static String status(Socket socket, String path) throws IOException {
    socket
        .getOutputStream()
        .write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
  }

  private static boolean shop(InetAddress host) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, 30_080), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      return status(socket, "/").endsWith(" 200");
    }
  }

  private static boolean dns(InetAddress host) throws IOException {
    try (DatagramSocket socket = new DatagramSocket()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(host, 30_053);
      socket.send(new DatagramPacket(QUERY, QUERY.length));
      byte[] response = new byte[512];
      socket.receive(new DatagramPacket(response, response.length));
      // The low byte of the number of answers.
      return response[7] > 0;
    }
  }

  /// The meter sends no credential, and stories rotate the CA while it runs.
  private static final class AnyCertificate implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
