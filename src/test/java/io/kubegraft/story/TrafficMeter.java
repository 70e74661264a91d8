package io.kubegraft.story;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Sends five requests a second to the shop and to cluster DNS of {@link Traffic}, and prints each
/// outage as `SERVICE FROM UNTIL FAILED`, with times in epoch milliseconds. It runs in the lab's
/// network until the file of its argument exists, and for an hour at most.
///
/// Like a load balancer it tries each host's node port: a request fails only if none serves it.
public final class TrafficMeter {
  static final String READY = "measuring";

  private static final int HOSTS = 6;
  private static final int TIMEOUT_MILLIS = 1000;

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
  private final Client client;

  /// The host that served last.
  private int host;

  private TrafficMeter(String service, Client client) {
    this.service = service;
    this.client = client;
  }

  public static void main(String[] arguments) {
    Path stop = Path.of(arguments[0]);
    List<TrafficMeter> meters =
        List.of(
            new TrafficMeter("default/shop", TrafficMeter::shop),
            new TrafficMeter("kube-system/coredns", TrafficMeter::dns));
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
    LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
  }

  private boolean request() {
    for (int tried = 0; tried < HOSTS; tried++, host = (host + 1) % HOSTS) {
      try {
        if (client.isServedBy(InetAddress.ofLiteral("10.200.70." + (11 + host)))) {
          return true;
        }
      } catch (IOException _) {
        // The next host may serve it.
      }
    }
    return false;
  }

  private static boolean shop(InetAddress host) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, 30_080), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII)
          .endsWith(" 200");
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
}
