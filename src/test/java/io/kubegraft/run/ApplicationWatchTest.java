package io.kubegraft.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.kubegraft.cluster.rolling.Downtime;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.observe.EndpointFeed;
import io.kubegraft.observe.ServerProbes;
import io.kubegraft.observe.call.ClientTls;
import io.kubegraft.observe.call.OpenSsl;
import io.kubegraft.observe.etcd.EtcdGateways;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.plan.step.WorkloadTerms;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Real HTTP on loopback: two API servers that stream EndpointSlices, and an application.
@Timeout(60)
class ApplicationWatchTest {
  private static final String END = "";

  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final List<String> watches = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<HttpServer> servers = new ArrayList<>();
  private volatile int status = 200;
  private SSLContext tls;
  private ServerProbes probes;

  @BeforeEach
  void tunnels(@TempDir Path root) {
    OpenSsl openssl = new OpenSsl(root);
    openssl.ca();
    openssl.rsaKey("api");
    openssl.certificate("api");
    tls = ClientTls.of(openssl.text("ca.crt"), openssl.text("api.crt"), openssl.text("api.key"));
    probes =
        new ServerProbes(new RootedHost("plane", root), tls, tls, EtcdGateways.of(List.of(), ""));
  }

  @AfterEach
  void stop() {
    probes.close();
    threads.shutdownNow();
    servers.forEach(server -> server.stop(0));
  }

  private <T extends HttpServer> T started(T server, HttpHandler handler) {
    server.setExecutor(threads);
    server.createContext("/", handler);
    server.start();
    servers.add(server);
    return server;
  }

  private EndpointFeed apiServer() throws IOException {
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    return probes.endpoints("127.0.0.1", started(server, this::slices).getAddress().getPort());
  }

  private void slices(HttpExchange exchange) throws IOException {
    String query = exchange.getRequestURI().getQuery();
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      OutputStream body = exchange.getResponseBody();
      if (!query.contains("watch")) {
        body.write(
            "{\"metadata\": {\"resourceVersion\": \"7\"}, \"items\": [%s]}"
                .formatted(slice("{}"))
                .getBytes(StandardCharsets.UTF_8));
        return;
      }
      watches.add(query);
      for (String event = events.take(); !event.equals(END); event = events.take()) {
        body.write((event + "\n").getBytes(StandardCharsets.UTF_8));
        body.flush();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static String slice(String conditions) {
    return """
    {"metadata": {"namespace": "a", "name": "shop-x", "labels": {"kubernetes.io/service-name": "shop"}}, "endpoints": [{"conditions": %s}]}\
    """
        .formatted(conditions);
  }

  private ApplicationWatch watch(List<EndpointFeed> feeds, URI... urls) {
    ApplicationWatch watch =
        new ApplicationWatch(
            feeds,
            List.of(urls),
            WorkloadTerms.of(WorkloadPolicy.DEFAULT, List.of(), List.of()),
            host -> host);
    watch.accept(new Event.RunStarted(Instant.now(), "run", SmallPlans.of()));
    return watch;
  }

  @Test
  void aServiceIsDownWhenItsLastEndpointStopsServing() throws IOException {
    try (ApplicationWatch watch = watch(List.of(apiServer()))) {
      assertThat(watch.downtime().services()).isEqualTo(1);

      events.add(
          "{\"type\": \"MODIFIED\", \"object\": "
              + slice("{\"ready\": false, \"serving\": false}")
              + "}");

      await()
          .untilAsserted(() ->
              assertThat(watch.downtime().outages())
                  .extracting(Downtime.Interval::name)
                  .containsExactly("a/shop"));
      assertThat(watches.getFirst()).contains("resourceVersion=7");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"type\": \"ERROR\", \"object\": {\"code\": 410}}", "half of an ev"})
  void aBrokenWatchIsUnmeasuredUntilTheNextServerHasTakenOver(String event) throws IOException {
    try (ApplicationWatch watch = watch(List.of(apiServer(), apiServer()))) {
      events.addAll(List.of(event, END));

      await()
          .untilAsserted(() ->
              assertThat(watch.downtime().unmeasured())
                  .extracting(Downtime.Interval::over)
                  .contains(true));
    }
  }

  @Test
  void aConnectionThatHasGoneSilentIsUnmeasuredToo() throws IOException {
    try (ApplicationWatch watch = watch(List.of(apiServer()))) {
      await().atMost(Duration.ofSeconds(50)).until(() -> !watch.downtime().unmeasured().isEmpty());
    }
  }

  @Test
  void aProbeThatFailsIsInTheSameList() throws IOException {
    HttpServer shop =
        started(
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0),
            exchange -> {
              exchange.sendResponseHeaders(status, -1);
              exchange.close();
            });
    URI url = URI.create("http://127.0.0.1:" + shop.getAddress().getPort() + "/health");
    try (ApplicationWatch watch = watch(List.of(), url)) {
      status = 503;
      await().until(() -> !watch.downtime().outages().isEmpty());
      status = 302;

      await()
          .untilAsserted(() ->
              assertThat(watch.downtime().outages())
                  .extracting(Downtime.Interval::name, Downtime.Interval::over)
                  .contains(tuple(url.toString(), true)));
    }
  }
}
