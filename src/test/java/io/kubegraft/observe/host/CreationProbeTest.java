package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CreationProbeTest {
  @TempDir private Path root;

  @Test
  void allFlagsOfTheCpuAreRead() {
    RootedHost host = new RootedHost("h1", root);
    String cpu =
        "processor\t: 0\nflags\t\t: " + "other ".repeat(400) + "sse4_2\nvmx flags\t: ept\n";
    host.file("/proc/cpuinfo", cpu + cpu);

    assertThat(CreationProbe.read(host).cpuFlags()).hasSize(401).endsWith("sse4_2");
  }

  @ParameterizedTest
  @CsvSource({
    "true, public, 10.233.64.0/18 10.1.0.0/16",
    "true, trusted, 0.0.0.0/0 10.233.64.0/18 10.1.0.0/16",
    "false, trusted, ''"
  })
  void firewalldTrustsOnlyTheSourcesOfZonesThatAccept(
      boolean active, String defaultZone, String trusted) {
    RootedHost host = new RootedHost("h1", root);
    host.tool("systemctl", String.valueOf(active));
    host.tool(
        "firewall-cmd",
        """
        [ "$1" = --list-all-zones ] || exec echo %s
        cat <<END
        public (active)
          target: default
          interfaces: eth0
          sources: 192.0.2.0/24
          rich rules:
        \trule family="ipv4" source address="198.51.100.0/24" drop

        trusted (active)
          target: ACCEPT
          icmp-block-inversion: no
          interfaces:
          sources: 10.233.64.0/18 10.1.0.0/16
          rich rules:

        work
          target: default
          sources: 203.0.113.0/24
        END
        """
            .formatted(defaultZone));

    assertThat(String.join(" ", CreationProbe.read(host).trustedSources())).isEqualTo(trusted);
  }
}
