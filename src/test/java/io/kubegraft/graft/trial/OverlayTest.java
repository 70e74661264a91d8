package io.kubegraft.graft.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// overlay.sh, on links as iproute2 shows them.
class OverlayTest {
  @ParameterizedTest
  @CsvSource({
    "vxlan.calico, vxlan id 4096 dev eth0 srcport 0 0 dstport 4789, VXLAN 4789/udp",
    "cilium_vxlan, vxlan external id 0 srcport 0 0 dstport 8473, VXLAN 8473/udp",
    "cilium_vxlan, vxlan external addrgenmode eui64, VXLAN (by default) 8472/udp",
    "genev_sys, geneve external addrgenmode eui64, Geneve (by default) 6081/udp",
    "other, vxlan external addrgenmode eui64, VXLAN udp"
  })
  void theTunnelIsNamedWithItsPort(String link, String details, String named, @TempDir Path root) {
    RootedHost host = new RootedHost("node6", root);
    host.tool(
        "ip",
        "if [ $1 = route ]; then echo '10.0.0.2 dev %1$s src 10.0.1.1'; else echo '5: %1$s: <UP> mtu 1450 %2$s'; fi"
            .formatted(link, details));

    assertThat(new PodPackets(host, "").overlay("10.0.0.2")).isEqualTo(named);
  }
}
