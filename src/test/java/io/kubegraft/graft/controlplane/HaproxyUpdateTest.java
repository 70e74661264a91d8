package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.call.TlsDoor;
import io.kubegraft.observe.front.HaproxyConfig;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.step.ControlPlaneAction.HaproxyServers;
import io.kubegraft.plan.step.ControlPlaneAction.ShareAddress;
import io.kubegraft.plan.step.Identity;
import io.kubegraft.problem.Operator;
import io.kubegraft.remote.FreePort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A real haproxy before two real TLS servers.
@Tag("integration")
class HaproxyUpdateTest {
  @TempDir private Path keys;
  @TempDir private Path folder;
  private TlsDoor doors;
  private RootedHost host;
  private Process haproxy;
  private String first = "";
  private String second = "";

  @BeforeEach
  void aHaproxyThatLeadsToTheFirst() throws IOException {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    assumeTrue(Files.exists(Path.of("/usr/sbin/haproxy")), "haproxy is not on this machine");
    doors = new TlsDoor(keys);
    doors.pair("s1", "IP:127.0.0.1");
    doors.pair("s2", "IP:127.0.0.1");
    first = "127.0.0.1:" + doors.open("s1");
    second = "127.0.0.1:" + doors.open("s2");
    host = new RootedHost("k8s-node1", folder).withProcesses();
    int port = FreePort.next();
    host.file(
        HaproxyConfig.PATH,
        """
        defaults
          mode tcp
          timeout connect 2s
          timeout client 20s
          timeout server 20s
        listen api
          bind 127.0.0.1:%d
          balance roundrobin
          server k8s-node1 %s
        """
            .formatted(port, first));
    host.file("/etc/haproxy/conf.d/notes.txt", "not read");
    haproxy =
        new ProcessBuilder(
                "/usr/sbin/haproxy",
                "-W",
                "-db",
                "-f",
                host.path(HaproxyConfig.PATH).toString(),
                "-f",
                host.path("/etc/haproxy/conf.d").toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    host.tool("systemctl", "[ \"$4\" != haproxy.service ] || echo MainPID=" + haproxy.pid());
    Awaitility.await("haproxy answers")
        .atMost(Duration.ofSeconds(10))
        .until(() -> update(Map.of("k8s-node1", first)).check());
  }

  @AfterEach
  void end() throws InterruptedException {
    if (haproxy != null) {
      haproxy.destroy();
      if (!haproxy.waitFor(10, TimeUnit.SECONDS)) {
        haproxy.destroyForcibly();
      }
    }
    if (doors != null) {
      doors.close();
    }
  }

  private HaproxyUpdate update(Map<String, String> servers) {
    return new HaproxyUpdate(host, new HaproxyServers(servers));
  }

  @Test
  void aNewServerIsReachedThroughTheHaproxyThatGoesOn() {
    HaproxyUpdate both = update(Map.of("k8s-node1", first, "k8s-node2", second));
    assertThat(both.check()).isFalse();

    assertThat(both.act((_, _, _) -> {})).isEqualTo("haproxy uses k8s-node1, k8s-node2");
    both.verify((_, _, _) -> {});

    assertThat(haproxy.isAlive()).isTrue();
  }

  @Test
  void aBackendInAFurtherFileIsChangedThere() {
    String[] halves = host.text(HaproxyConfig.PATH).split("(?=  balance)");
    String main = halves[0] + "  default_backend servers\n";
    host.file(HaproxyConfig.PATH, main.replace("listen", "frontend"));
    host.file("/etc/haproxy/conf.d/api.cfg", "backend servers\n" + halves[1]);
    HaproxyUpdate both = update(Map.of("k8s-node1", first, "k8s-node2", second));

    both.act((_, _, _) -> {});

    assertThat(both.check()).isTrue();
    assertThat(host.text("/etc/haproxy/conf.d/api.cfg")).contains(second);
  }

  @Test
  void aServerThatOnlyStandsByNeedNotBeReached() {
    host.file(
        HaproxyConfig.PATH, host.text(HaproxyConfig.PATH) + "  server old 127.0.0.1:1 backup\n");
    HaproxyUpdate both = update(Map.of("k8s-node1", first, "k8s-node2", second));

    both.act((_, _, _) -> {});
    both.verify((_, _, _) -> {});

    assertThat(host.text(HaproxyConfig.PATH)).endsWith(second + " backup\n");
  }

  @Test
  void aReloadThatAKilledRunHasLeftIsSeenByTheNextPlan() {
    host.file("/etc/kubernetes/manifests/haproxy.yml", "");
    HaproxyUpdate both = update(Map.of("k8s-node1", first, "k8s-node2", second));
    assertThatThrownBy(() -> both.act(KubeconfigServersTest.killedAt("reloading")))
        .hasMessage("killed");

    assertThat(host.text(HaproxyConfig.PATH)).contains(second);
    assertThat(KubeconfigServersTest.probed(host).upstreams()).containsExactly(first);

    both.act((_, _, _) -> {});
    assertThat(KubeconfigServersTest.probed(host).upstreams()).containsExactly(first, second);
  }

  @Test
  void aFileThatHaproxyRefusesIsPutBack() {
    String broken = host.text(HaproxyConfig.PATH) + "  no-such-word\n";
    host.file(HaproxyConfig.PATH, broken);

    assertThatThrownBy(
            () -> update(Map.of("k8s-node1", first, "k8s-node2", second)).act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("no-such-word")
        .hasMessageContaining("Rolled back to the old file");
    assertThat(host.text(HaproxyConfig.PATH)).isEqualTo(broken);
    assertThat(haproxy.isAlive()).isTrue();
  }

  /// OTHER is the address of the second server, and ~ ends a line.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          .if defined(PATH)~server b OTHER~.endif | outside of any .if | server b OTHER
          server-template b 1 OTHER               | plain line         | server b1 OTHER
          server b "${B-OTHER}"                   | plain line         | server b OTHER
          server b OTHER track seen/b             | check instead of | server b OTHER check
          use-server k8s-node1 if { src 10.0.0.9 } | delete it         | ''
          """)
  void aBackendThatIsNotUnderstoodIsNotTouchedUntilTheAdviceIsFollowed(
      String lines, String advice, String followed) {
    String plain = host.text(HaproxyConfig.PATH);
    String text = plain + lines.replace('~', '\n').replace("OTHER", second) + "\n";
    host.file("/etc/haproxy/conf.d/seen.cfg", "backend seen\n  server b " + second + " check\n");
    host.file(HaproxyConfig.PATH, text);
    host.must(
        "/usr/sbin/haproxy -c -f /etc/haproxy/haproxy.cfg -f /etc/haproxy/conf.d",
        Duration.ofSeconds(60));
    HaproxyUpdate both = update(Map.of("k8s-node1", first, "k8s-node2", second));

    assertThatThrownBy(() -> both.act((_, _, _) -> {}))
        .isInstanceOfSatisfying(StepException.class, e -> assertThat(advice(e)).contains(advice));
    assertThat(host.text(HaproxyConfig.PATH)).isEqualTo(text);

    host.file(HaproxyConfig.PATH, plain + followed.replace("OTHER", second) + "\n");
    both.act((_, _, _) -> {});

    assertThat(both.check()).isTrue();
  }

  private static String advice(StepException failure) {
    return failure.next().inWords(Operator.unknown());
  }

  /// The new host's unit is a script that starts the real haproxy with the options of a file.
  @Test
  void aNewHostWhoseHaproxyReadsFewerFilesIsSetUpOnceItHasTheDonorsOptions(@TempDir Path other) {
    String[] halves = host.text(HaproxyConfig.PATH).split("(?=listen api)");
    host.file(
        HaproxyConfig.PATH,
        halves[0] + "frontend idle\n  bind 127.0.0.1:" + FreePort.next() + "\n");
    // The donor's own goes on at its old port, on the same loopback.
    host.file(
        "/etc/haproxy/conf.d/api.cfg",
        halves[1].replaceFirst("bind .*", "bind 127.0.0.1:" + FreePort.next()));
    RootedHost newcomer = new RootedHost("k8s-node2", other).withProcesses();
    newcomer.tool(
        "systemctl",
        """
        pid=$(cat /run/main 2>/dev/null)
        stop() {
          [ -z "$pid" ] || kill "$pid"
          while [ -n "$pid" ] && grep -qs haproxy "/proc/$pid/cmdline"; do sleep 0.05; done
        }
        case $1 in
          show) echo "MainPID=$pid" ;;
          stop) stop ;;
          restart)
            stop
            /usr/sbin/haproxy -W -D -p /run/main -f /etc/haproxy/haproxy.cfg $(cat /run/options) >/run/log 2>&1 ;;
        esac
        """);
    AddressSharing sharing =
        new AddressSharing(
            host,
            newcomer,
            List.of(),
            new ShareAddress(
                "k8s-node1",
                new Identity(List.of("k8s-node1"), List.of("10.0.0.1")),
                new Identity(List.of("k8s-node2"), List.of("10.0.0.2")),
                List.of("haproxy"),
                List.of(),
                Map.of("k8s-node1", first, "k8s-node2", second),
                List.of(),
                List.of()));
    try {
      assertThatThrownBy(() -> sharing.act((_, _, _) -> {}))
          .isInstanceOfSatisfying(
              StepException.class, e -> assertThat(advice(e)).contains("-f options"));

      newcomer.must("echo -f /etc/haproxy/conf.d >/run/options", Duration.ofSeconds(60));
      sharing.act((_, _, _) -> {});

      assertThat(
              new HaproxyUpdate(
                      newcomer, new HaproxyServers(Map.of("k8s-node1", first, "k8s-node2", second)))
                  .check())
          .isTrue();
    } finally {
      newcomer.must("systemctl stop", Duration.ofSeconds(60));
    }
  }
}
