package io.kubegraft.graft.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.observe.etcd.EtcdGateways;
import io.kubegraft.plan.step.RemovalAction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A fake gateway stands in for etcd, because a real leader is stale only for an instant.
class MemberCleaningTest {
  private static final String DATA = "/var/lib/etcd/member/snap/db";

  private HttpServer gateway;
  private RootedHost host;

  /// While true, the member claims to lead and omits member 2, but can't serve a linearizable read.
  private volatile boolean stale = true;

  @BeforeEach
  void aMarkedMemberAndAStaleLeader(@TempDir Path root) throws IOException {
    host = new RootedHost("cp-2", root);
    host.file("/etc/etcd.env", "ETCD_DATA_DIR=/var/lib/etcd\n");
    host.file(DATA, "data");
    host.file("/var/lib/etcd/.kubegraft-removing", "2\n");
    host.tool(
        "systemctl", "case $1 in is-active) exit 3 ;; show) echo ActiveState=inactive ;; esac\n");
    gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    gateway.createContext(
        "/v3/cluster/member/list",
        it ->
            respond(
                it, 200, "{\"members\": [" + member(1) + (stale ? "" : "," + member(2)) + "]}"));
    gateway.createContext(
        "/v3/maintenance/status",
        it ->
            respond(
                it,
                200,
                """
                {"header": {"cluster_id": "7", "member_id": "1"}, "leader": "1", "version": "3.4.23"}
                """));
    gateway.createContext(
        "/v3/kv/range",
        it -> respond(it, stale ? 503 : 200, stale ? "{\"error\": \"request timed out\"}" : "{}"));
    gateway.start();
  }

  @AfterEach
  void stopTheGateway() {
    gateway.stop(0);
  }

  private String url() {
    return "http://127.0.0.1:" + gateway.getAddress().getPort();
  }

  private String member(int id) {
    return """
    {"ID": "%1$d", "name": "etcd%1$d", "peerURLs": ["http://127.0.0.%1$d:2380"], "clientURLs": ["%2$s"]}
    """
        .formatted(id, url());
  }

  private static void respond(HttpExchange exchange, int status, String json) throws IOException {
    try (exchange) {
      byte[] body = json.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Test
  void aListThatNoMajorityConfirmsDeletesNoData() throws Exception {
    List<String> progress = new ArrayList<>();
    try (EtcdApi etcd =
        EtcdApi.through(
            host, SSLContext.getDefault(), List.of(url()), EtcdGateways.atClientUrls())) {
      MemberCleaning cleaning =
          new MemberCleaning(host, etcd, new RemovalAction.CleanMember(false));

      assertThatThrownBy(() ->
              cleaning.act((text, _, _) -> {
                progress.add(text);
                stale = false;
              }))
          .hasMessageContaining("etcd2 is still a member");
    }
    assertThat(progress).singleElement().asString().startsWith("waiting");
    assertThat(host.has(DATA)).isTrue();
  }
}
