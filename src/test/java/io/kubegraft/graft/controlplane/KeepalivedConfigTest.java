package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.copy.Rewrite;
import io.kubegraft.plan.step.Identity;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeepalivedConfigTest {
  private static final String UNICAST =
      """
      global_defs {
          router_id k8s-node1
      }
      vrrp_script check_apiserver {
          script "/etc/keepalived/check_apiserver.sh"
          weight -2
      }
      vrrp_instance VI_1 {
          state MASTER
          interface eth0
          priority 101
          unicast_src_ip 10.0.0.1
          unicast_peer { ! the others
              10.0.0.2
              10.0.0.9 # a load balancer of its own
          }
          virtual_ipaddress {
              10.0.0.100/24 dev eth0
          }
      }
      """;

  @Test
  void peersComeAndGoAndOthersStay() {
    assertThat(
            new KeepalivedConfig(UNICAST)
                .withPeers(List.of("10.0.0.3", "10.0.0.4"), List.of("10.0.0.2")))
        .isEqualTo(
            UNICAST
                .replace("        10.0.0.2\n", "")
                .replace("its own\n", "its own\n        10.0.0.3\n        10.0.0.4\n"));
  }

  @Test
  void withoutAListOfPeersNothingChanges() {
    String multicast = UNICAST.replaceAll("(?s)    unicast_peer.*?}\n", "");
    assertThat(new KeepalivedConfig(multicast).withPeers(List.of("10.0.0.3"), List.of()))
        .isEqualTo(multicast);
  }

  /// The address stays where it is.
  @Test
  void aNewHostIsABackupWithALowerPriorityItsOwnNameAddressAndInterface() {
    Rewrite rewrite =
        new Rewrite(
            new Identity(List.of("k8s-node1"), List.of("10.0.0.1")),
            new Identity(List.of("k8s-node3"), List.of("10.0.0.3")));

    String own =
        KeepalivedConfig.ofNewcomer(
            UNICAST, rewrite, text -> FrontFiles.withInterface(text, "eth0", "ens3"));

    assertThat(own)
        .isEqualTo(
            UNICAST
                .replace("k8s-node1", "k8s-node3")
                .replace("MASTER", "BACKUP")
                .replace("eth0", "ens3")
                .replace("101", "100")
                .replace("src_ip 10.0.0.1", "src_ip 10.0.0.3"));
  }
}
