package io.kubegraft.observe.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class EtcdRefusalTest {
  /// As etcd's gateway answers once `etcdctl auth enable` was run.
  @Test
  void anEtcdWithAuthenticationIsNamedAsThatWithTheCommandThatSwitchesItOff() throws Exception {
    HttpResponse<String> answer =
        answered(
            400,
            "CommonName of client sending a request against gateway will be ignored and not used as"
                + " expected");

    assertThat(EtcdRefusal.of("https://10.0.0.1:2379/v3/cluster/member/list", answer))
        .hasMessageContainingAll(
            "authentication is enabled in this etcd", "etcdctl --user root auth disable");
  }

  private static HttpResponse<String> answered(int status, String body) throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(status, bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
    try (HttpClient http = HttpClient.newHttpClient()) {
      URI there = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
      return http.send(HttpRequest.newBuilder(there).build(), HttpResponse.BodyHandlers.ofString());
    } finally {
      server.stop(0);
    }
  }
}
