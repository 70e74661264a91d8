package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.VrrpNetwork;
import io.kubegraft.graft.VrrpNetwork.Member;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.plan.step.ControlPlaneAction.KeepalivedPeers;
import io.kubegraft.plan.step.ControlPlaneAction.ShareAddress;
import io.kubegraft.plan.step.Identity;
import io.kubegraft.remote.FileMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real keepalived, on two hosts with two networks.
@Tag("integration")
class AddressSharingTest {
  private static final String ADDRESS = "10.0.0.100";
  private static final String MANIFEST = "/etc/kubernetes/manifests/kube-vip.yaml";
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
  static final String API =
      """
      vrrp_instance api {
        version 3
        advert_int 0.5
        state MASTER
        interface eth0
        virtual_router_id 51
        priority 101
        virtual_ipaddress {
          10.0.0.100 dev eth0
        }
      }
      """;
  static final String INGRESS =
      API.replace("api", "ingress").replace("51", "52").replace(ADDRESS, "10.0.0.200");

  @TempDir private Path folder;
  private VrrpNetwork network;
  private Member donor;
  private Member newcomer;

  @BeforeEach
  void hosts() {
    network = new VrrpNetwork(folder);
    donor = network.host("k8s-node1", "eth0 10.0.0.1/24", "eth1 192.168.5.1/24");
    newcomer = network.host("k8s-node2", "ens3 10.0.0.2/24", "ens4 192.168.5.2/24");
  }

  @AfterEach
  void end() {
    if (network != null) {
      network.close();
    }
  }

  private static ShareAddress share(String part, String... peers) {
    return new ShareAddress(
        "k8s-node1",
        new Identity(List.of("k8s-node1"), List.of("10.0.0.1")),
        new Identity(List.of("k8s-node2"), List.of("10.0.0.2")),
        List.of(part),
        List.of(ADDRESS),
        Map.of("k8s-node1", "10.0.0.1:6443", "k8s-node2", "10.0.0.2:6443"),
        List.of(peers),
        List.of("k8s-node1"));
  }

  private void shared(String part, String... peers) {
    AddressSharing sharing =
        new AddressSharing(donor, newcomer, List.of(donor), share(part, peers));
    assertThat(sharing.check()).isFalse();
    sharing.act((_, _, _) -> {});
    sharing.verify((_, _, _) -> {});
    assertThat(sharing.check()).isTrue();
  }

  private void donorRuns(String text) {
    donor.files.file(KeepalivedConfig.PATH, text);
    donor.startKeepalived();
    gets(donor, ADDRESS);
  }

  static void gets(Member host, String address) {
    Awaitility.await(host.name() + " has " + address)
        .atMost(Duration.ofSeconds(60))
        .until(() -> host.has(address));
  }

  /// What the new host would be given.
  private void written(String text) {
    donor.files.file(KeepalivedConfig.PATH, text);
    new FrontFiles(donor, newcomer, share("keepalived")).wanted().forEach(it -> it.write(newcomer));
  }

  @Test
  void kubeVipsManifestBecomesTheNewHostsAndNoCopyStaysAmongTheManifests() {
    donor.files.file(MANIFEST, KUBE_VIP);
    newcomer.files.file(MANIFEST, "of an earlier life");

    shared("kube-vip");

    assertThat(newcomer.files.text(MANIFEST))
        .isEqualTo(
            KUBE_VIP
                .replace("eth0", "ens3")
                .replace("k8s-node1", "k8s-node2")
                .replace("10.0.0.1\n", "10.0.0.2\n")
                .replace("super-admin", "admin"));
    assertThat(newcomer.sh("ls /etc/kubernetes/manifests/")).isEqualTo("kube-vip.yaml\n");
    assertThat(newcomer.sh("cat /etc/kubernetes/kube-vip.yaml.*")).isEqualTo("of an earlier life");
  }

  @Test
  void ofIncludedInstancesOnASecondNetworkTheNewHostTakesOverOnlyTheApis() {
    String unicast = "interface eth1\n  unicast_src_ip 192.168.5.1\n  unicast_peer { 192.168.5.3 }";
    donor.files.file("/etc/keepalived/conf.d/api.conf", API.replace("interface eth0", unicast));
    donor.files.file("/etc/keepalived/conf.d/web.conf", INGRESS.replace("interface eth0", unicast));
    donorRuns("include conf.d/*.conf\n");
    new KeepalivedUpdate(
            donor, new KeepalivedPeers(List.of(ADDRESS), List.of("192.168.5.2"), List.of()))
        .act((_, _, _) -> {});

    shared("keepalived", "192.168.5.1");

    assertThat(newcomer.loaded())
        .isEqualTo("instance api\naddress 10.0.0.100\npeer 192.168.5.3\npeer 192.168.5.1\n");
    assertThat(newcomer.has(ADDRESS)).isFalse();
    assertThat(donor.has(ADDRESS)).isTrue();
    donor.sh("systemctl disable --now keepalived.service");
    gets(newcomer, ADDRESS);
  }

  @Test
  void whereItIsNotHeardKeepalivedIsNotStarted() {
    donorRuns(API);
    newcomer.files.tool(
        "iptables", "case \"$*\" in *-L*) echo '  0  0  112  --  *  *  /* kubegraft */' ;; esac\n");

    assertThatThrownBy(() -> shared("keepalived"))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("two hosts would hold 10.0.0.100");
    assertThat(newcomer.files.text("/run/systemctl")).doesNotContain("restart");
  }

  /// It takes the address only after three messages that it has missed.
  @ParameterizedTest
  @ValueSource(strings = {"0.5", "5"})
  void whereTwoHostsHaveTheAddressTheNewOneGivesItUp(String interval) {
    donorRuns(
        API.replace("advert_int 0.5", "advert_int " + interval + "\n  unicast_peer { 10.0.0.3 }"));
    newcomer.files.tool("iptables", "exit 1\n");

    assertThatThrownBy(() -> shared("keepalived"))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("keepalived was stopped here");
    assertThat(newcomer.has(ADDRESS)).isFalse();
  }

  @Test
  void aKeepalivedThatCouldNotTakeOverIsNotSetUp() {
    donorRuns(API.replace("priority 101", "priority 101\n  track_interface { eth1 }"));
    shared("keepalived");

    newcomer.sh("ip link set ens4 down");

    AddressSharing again = new AddressSharing(donor, newcomer, List.of(donor), share("keepalived"));
    Awaitility.await("FAULT is seen").atMost(Duration.ofSeconds(60)).until(() -> !again.check());
  }

  @Test
  void aKeepalivedThatTheNewHostRunsForSomethingElseIsNotReplacedUntilThatIsTakenOut() {
    String own = INGRESS.replace("eth0", "ens3");
    donorRuns(API);
    newcomer.files.file(KeepalivedConfig.PATH, own);
    newcomer.startKeepalived();

    assertThatThrownBy(() -> shared("keepalived"))
        .hasMessageContaining("an instance for an address other than 10.0.0.100");
    assertThat(newcomer.files.text(KeepalivedConfig.PATH)).isEqualTo(own);

    newcomer.files.file(KeepalivedConfig.PATH, "");
    shared("keepalived");
    newcomer.files.file(KeepalivedConfig.PATH, newcomer.files.text(KeepalivedConfig.PATH) + own);
    newcomer.sh("kill -HUP $(cat /run/main)");

    gets(newcomer, "10.0.0.200");
    assertThat(newcomer.loaded()).contains("instance api");
    assertThat(newcomer.has(ADDRESS)).isFalse();
  }

  @Test
  void aProgramThatKeepalivedCallsMustBeThere() {
    donor.files.tool("only-here", "");

    assertThatThrownBy(() -> written(API + "vrrp_script a { script \"only-here -0 x\" }\n"))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("missing here: only-here");
  }

  @Test
  void whatKeepalivedCallsIsFoundAnywhereInTheCommandAndNoProgramIsDamaged() {
    byte[] binary = {0x7f, 'E', 'L', 'F', 0, (byte) 0xff, ' ', 'e', 't', 'h', '0', ' '};
    FileMode mode = new FileMode("root", "root", "755");
    donor.files.file("/opt/check_api.sh", "curl https://10.0.0.1:6443");
    donor.write("/opt/cloud", binary, mode);
    donor.write("/usr/local/bin/kubectl", binary, mode);
    donor.files.file("/etc/kubernetes/admin.conf", "a key");
    newcomer.files.file("/usr/local/bin/kubectl", "its own");

    written(
        API.replace("priority 101", "notify_master \"/opt/cloud take\"")
            + """
            vrrp_script a { script "/bin/sh /opt/check_api.sh" }
            vrrp_script b { script '/usr/bin/true' }
            vrrp_script c { script "</dev/tcp/127.0.0.1/6443" }
            vrrp_script d { script "/usr/local/bin/kubectl --kubeconfig /etc/kubernetes/admin.conf" }
            """);

    assertThat(newcomer.files.text("/opt/check_api.sh")).isEqualTo("curl https://10.0.0.2:6443");
    assertThat(newcomer.read("/opt/cloud").orElseThrow()).isEqualTo(binary);
    assertThat(newcomer.files.text("/usr/local/bin/kubectl")).isEqualTo("its own");
    assertThat(newcomer.files.has("/etc/kubernetes/admin.conf")).isFalse();
  }

  @Test
  void realServersAndThePasswordStayAndNoNameIsAPeer() {
    String text =
        API.replace(
                "state MASTER",
                "state MASTER\n  authentication { auth_pass k8s-node1 }\n  unicast_peer {\n"
                    + "    k8s-node3\n    10.0.0.2\n    10.0.0.1\n  }")
            + "virtual_server 10.0.0.100 6443 {\n  real_server 10.0.0.1 6443 {\n  }\n}\n";

    written("static_ipaddress {\n  10.0.0.50 dev eth0\n}\n" + text);

    assertThat(newcomer.files.text(KeepalivedConfig.PATH))
        .isEqualTo(
            text.replace("MASTER", "BACKUP")
                .replace("101", "100")
                .replace("eth0", "ens3")
                .replace("    k8s-node3\n    10.0.0.2\n", ""));
  }
}
