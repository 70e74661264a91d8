package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.DnsClient;
import io.kubegraft.cluster.HostFacts.Resolver;
import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResolverProbeTest {
  @TempDir private Path root;

  @Test
  void whoChoosesTheDnsServersAndWhichFileHasOnlyLoopbackServersIsSeen() {
    RootedHost host = new RootedHost("k8s-node6", root);
    host.tool("systemctl", "[ \"$1\" != is-active ] || printf 'active\\ninactive\\n'\n");
    host.file("/etc/dhcp/dhclient.conf", "");
    host.file("/etc/resolv.conf", "#nameserver 10.0.0.1\nnameserver\t127.0.0.53\nnameserver ::1");
    host.file("/run/systemd/resolve/resolv.conf", "nameserver 127.0.0.1\nnameserver 10.0.0.1\n");

    Resolver resolver = new HostProbe().look(host, HostProbe.Ask.standard()).kept().resolver();

    assertThat(resolver.clients())
        .containsExactlyInAnyOrder(DnsClient.RESOLVED, DnsClient.DHCLIENT);
    assertThat(resolver.loopback())
        .isEqualTo(Map.of("/etc/resolv.conf", List.of("127.0.0.53", "::1")));
  }
}
