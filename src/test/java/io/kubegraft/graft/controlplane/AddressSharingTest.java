package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.ControlPlaneAction.ShareAddress;
import io.kubegraft.plan.step.Identity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real scripts; whoever has an address is said by the test.
class AddressSharingTest {
  private static final String ADDRESS = "10.0.0.100";
  private static final String KUBE_VIP =
      """
      spec:
        containers:
        - env:
          - {name: vip_interface, value: eth0}
          - name: address
            value: "10.0.0.100"
          - name: vip_nodename
            value: k8s-node1
          - name: bgp_routerid
            value: 10.0.0.1
        volumes:
        - hostPath: {path: /etc/kubernetes/super-admin.conf}
          name: kubeconfig
      """;

  @TempDir private Path first;
  @TempDir private Path second;
  private RootedHost donor;
  private RootedHost newcomer;

  @BeforeEach
  void hosts() {
    donor = host("k8s-node1", first, "10.0.0.1", "eth0");
    newcomer = host("k8s-node2", second, "10.0.0.2", "ens3");
    has(donor, true);
    newcomer.process(50, "/usr/sbin/keepalived", "--dont-fork");
  }

  /// A file says whether it has the virtual address.
  private static RootedHost host(String name, Path root, String address, String link) {
    RootedHost host = new RootedHost(name, root);
    host.tool(
        "ip",
        """
        case "$*" in
          *" to %1$s") echo "2: %2$s    inet %1$s/24 scope global" ;;
          *" scope global") echo "2: %2$s    inet %1$s/24 brd 10.0.0.255 scope global" ;;
          *" to 10.0.0.100") [ ! -e /run/has ] || echo "2: %2$s    inet 10.0.0.100/24" ;;
        esac
        """
            .formatted(address, link));
    host.tool("systemctl", "echo \"$*\" >>/run/systemctl; [ ! -e /run/takes ] || : >/run/has\n");
    host.tool("iptables", "case \"$*\" in *-L*) cat /run/heard ;; esac\n");
    host.file("/run/heard", "     3      120            112  --  *  *  /* kubegraft */\n");
    return host;
  }

  private static void has(RootedHost host, boolean address) {
    if (address) {
      host.file("/run/has", "");
    }
  }

  private AddressSharing sharing(String... parts) {
    return new AddressSharing(
        donor,
        newcomer,
        List.of(donor),
        new ShareAddress(
            "k8s-node1",
            new Identity(List.of("k8s-node1"), List.of("10.0.0.1")),
            new Identity(List.of("k8s-node2"), List.of("10.0.0.2")),
            List.of(parts),
            List.of(ADDRESS),
            Map.of("k8s-node1", "10.0.0.1:6443", "k8s-node2", "10.0.0.2:6443"),
            List.of(),
            List.of("k8s-node1")));
  }

  private void keepalived() {
    donor.file(
        KeepalivedConfig.PATH,
        """
        vrrp_instance a {
          state MASTER
          interface eth0
          priority 101
          virtual_ipaddress {
            10.0.0.100
          }
        }
        """);
  }

  @Test
  void kubeVipsManifestBecomesTheNewHosts() {
    donor.file("/etc/kubernetes/manifests/kube-vip.yaml", KUBE_VIP);

    AddressSharing sharing = sharing("kube-vip");
    assertThat(sharing.check()).isFalse();
    sharing.act((_, _, _) -> {});
    sharing.verify((_, _, _) -> {});

    assertThat(newcomer.text("/etc/kubernetes/manifests/kube-vip.yaml"))
        .isEqualTo(
            KUBE_VIP
                .replace("eth0", "ens3")
                .replace("k8s-node1", "k8s-node2")
                .replace("10.0.0.1\n", "10.0.0.2\n")
                .replace("super-admin", "admin"));
  }

  @Test
  void keepalivedStartsWhereTheHostOfTheAddressIsHeard() {
    keepalived();

    sharing("keepalived").act((_, _, _) -> {});

    assertThat(newcomer.text("/run/systemctl")).contains("restart keepalived.service");
    assertThat(newcomer.text(KeepalivedConfig.PATH)).contains("state BACKUP", "interface ens3");
  }

  @Test
  void whereItIsNotHeardKeepalivedIsNotStarted() {
    keepalived();
    newcomer.file("/run/heard", "     0        0            112  --  *  *  /* kubegraft */\n");

    assertThatThrownBy(() -> sharing("keepalived").act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("two hosts would have 10.0.0.100");
    assertThat(newcomer.has("/run/systemctl")).isFalse();
  }

  @Test
  void whereTwoHostsHaveTheAddressTheNewOneGivesItUp() {
    keepalived();
    newcomer.file("/run/takes", "");

    assertThatThrownBy(() -> sharing("keepalived").act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("keepalived was stopped here");
    assertThat(newcomer.text("/run/systemctl")).endsWith("disable --now keepalived.service\n");
  }

  @Test
  void aProgramThatKeepalivedCallsMustBeThere() {
    donor.file(
        KeepalivedConfig.PATH, "vrrp_script a {\n  script \"/usr/bin/no-such-program -0 x\"\n}\n");

    assertThatThrownBy(() -> sharing("keepalived").act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("/usr/bin/no-such-program");
  }
}
