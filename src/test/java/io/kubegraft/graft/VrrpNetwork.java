package io.kubegraft.graft;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.observe.host.UnableHost;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Output;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;

/// Hosts on which the real keepalived runs. Each has its own network and process namespaces, so it
/// sees and reaches nothing of this machine; all its processes end with it.
public final class VrrpNetwork implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /// All that is asked of systemd, for keepalived alone. /run/unit-f may name another file for it.
  private static final String SYSTEMCTL =
      """
      echo "$*" >>/run/systemctl
      pid=$(cat /run/main 2>/dev/null)
      runs() { [ -n "$pid" ] && grep -qs keepalived "/./proc/$pid/cmdline"; }
      stop() { ! runs || kill "$pid"; while runs; do sleep 0.05; done; }
      case $* in
        *haproxy*) exit 3 ;;
        show*) ! runs || echo "MainPID=$pid" ;;
        is-active*) runs && echo active ;;
        disable*) stop ;;
        restart* | 'enable --now'*)
          stop
          file=$(cat /run/unit-f 2>/dev/null || echo /etc/keepalived/keepalived.conf)
          TMPDIR=/run/. /usr/sbin/keepalived -n -G -l -f "$file" \\
            -p /run/k.pid -r /run/v.pid -c /run/c.pid </dev/null >>/run/log 2>&1 &
          echo $! >/run/main ;;
      esac
      """;

  private final Path folder;
  private final List<Process> holders = new ArrayList<>();
  private final Member hub;

  public VrrpNetwork(Path folder) {
    assumeTrue(
        new LocalHost("sh", "-s")
            .run("test -x /usr/sbin/keepalived && unshare -n ip a", LIMIT)
            .ok(),
        "keepalived is not on this machine, or this user can't make namespaces");
    this.folder = folder;
    this.hub = new Member("hub");
    hub.sh("for b in br0 br1; do ip link add $b type bridge && ip link set $b up; done");
  }

  /// @param links each as `NAME ADDRESS/PREFIX`; all first ones are joined, and all second ones
  public Member host(String name, String... links) {
    Member host = new Member(name);
    host.files.tool("systemctl", SYSTEMCTL);
    for (int i = 0; i < links.length; i++) {
      String[] link = links[i].split(" ");
      String end = "v" + holders.size() + i;
      Output made =
          new LocalHost("sh", "-s")
              .run(
                  "nsenter -n -t %d ip link add %s master br%d up type veth peer name %s netns %d"
                      .formatted(hub.pid, end, i, link[0], host.pid),
                  LIMIT);
      if (!made.ok()) {
        throw made.failure(name);
      }
      host.sh("ip addr add %2$s dev %1$s && ip link set %1$s up".formatted(link[0], link[1]));
    }
    return host;
  }

  @Override
  public void close() {
    holders.forEach(holder -> holder.destroyForcibly().onExit().join());
  }

  public final class Member implements UnableHost {
    public final RootedHost files;
    private final long pid;

    private Member(String name) {
      files = new RootedHost(name, folder.resolve(name)).withProcesses();
      try {
        Process holder =
            new ProcessBuilder(
                    "unshare",
                    "-n",
                    "-p",
                    "--kill-child",
                    "--mount-proc",
                    "sh",
                    "-c",
                    "echo; read x")
                .start();
        holders.add(holder);
        if (holder.getInputStream().read() < 0) {
          throw new IllegalStateException("no namespaces for " + name);
        }
        pid = holder.children().findFirst().orElseThrow().pid();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    public String sh(String script) {
      return must(script, LIMIT);
    }

    /// Starts it anew, and waits until its instances have a state.
    public void startKeepalived() {
      sh(": >/run/log; systemctl restart keepalived.service");
      Awaitility.await("keepalived starts")
          .atMost(LIMIT)
          .until(() -> files.text("/run/log").contains("Entering"));
    }

    public boolean has(String address) {
      return !sh("ip -o addr show to " + address).isBlank();
    }

    /// Of each instance its name, virtual addresses and peers, in keepalived's own words.
    public String loaded() {
      return sh(
          """
          f=/run/keepalived.data; rm -f $f; kill -USR1 "$(cat /run/main)"
          until grep -qs 'Interfaces >' $f; do sleep 0.05; done
          sed -n -e '/< Interfaces/q' -e 's/^ VRRP Instance = /instance /p' \\
            -e 's/^     \\([^ /]*\\)[^ ]* dev .*/address \\1/p' -e 's/^     \\([^ ]*\\) min_ttl.*/peer \\1/p' $f
          """);
    }

    private String inside(String script) {
      return "exec nsenter -n -p -m -t " + pid + " sh -c " + Shell.quote(script);
    }

    @Override
    public String name() {
      return files.name();
    }

    @Override
    public Output run(String script, Duration deadline) {
      return files.run(inside(script), deadline);
    }

    @Override
    public Output feed(String script, InputStream input, Duration deadline) {
      return files.feed(inside(script), input, deadline);
    }

    @Override
    public Optional<byte[]> read(String path) {
      return files.read(path);
    }

    @Override
    public void write(String path, byte[] content, FileMode mode) {
      files.write(path, content, mode);
    }

    @Override
    public Tunnel tunnel(String address, int port) {
      return files.tunnel(address, port);
    }
  }
}
