package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.call.TlsDoor;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.step.Action.AddLocalProxy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalProxyStartTest {
  private static final String CONF = "/etc/nginx/nginx.conf";

  @TempDir private Path folder;
  @TempDir private Path keys;
  private RootedHost host;

  @BeforeEach
  void aWorker() {
    host = new RootedHost("k8s-node4", folder);
  }

  private LocalProxyStart start() {
    return new LocalProxyStart(
        host, new AddLocalProxy(List.of("10.0.0.1:6443"), "6443", "reg.local/library/nginx:1"));
  }

  @Test
  void anNginxOfTheHostsOwnIsNotReplaced() {
    host.file(CONF, "http { server { listen 80; } }\n");

    assertThatThrownBy(() -> start().act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("it already runs an nginx ");
    assertThat(host.text(CONF)).isEqualTo("http { server { listen 80; } }\n");
  }

  /// The door stands for the pod that the kubelet would start.
  @Test
  void itIsDoneWhenTheApiServersAnswerThroughIt() {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    try (TlsDoor doors = new TlsDoor(keys)) {
      doors.pair("api", "IP:127.0.0.1");
      int door = doors.open("api");
      host.port("10.0.0.1", 6443, door);
      host.port("127.0.0.1", 6443, door);
      assertThat(start().check()).isFalse();

      start().act((_, _, _) -> {});
      start().verify((_, _, _) -> {});

      assertThat(start().check()).isTrue();
    }
    assertThat(host.text(CONF)).contains("server 10.0.0.1:6443;", "listen 127.0.0.1:6443;");
    assertThat(host.text("/etc/kubernetes/manifests/nginx-proxy.yml"))
        .contains("image: reg.local/library/nginx:1");
  }
}
