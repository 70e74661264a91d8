package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.VrrpNetwork;
import io.kubegraft.graft.VrrpNetwork.Member;
import io.kubegraft.observe.call.TlsDoor;
import io.kubegraft.observe.front.HaproxyConfig;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.step.RemovalAction.LeaveAddress;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real scripts; the address goes when the test says so.
class AddressReleaseTest {
  private static final String BALANCES = "listen api\n  bind *:8443\n  server a 10.0.0.1:6443\n";

  @TempDir private Path folder;
  @TempDir private Path keys;
  private RootedHost host;

  @BeforeEach
  void aControlPlaneWithTheAddress() {
    host = new RootedHost("k8s-node1", folder);
    host.tool(
        "systemctl",
        """
        [ "$1" = show ] || echo "$*" >>/run/systemctl
        case "$*" in *"--now keepalived"*) [ -e /run/sticks ] || rm -f /run/has ;; esac
        """);
    host.tool(
        "ip", "[ ! -e /run/has ] || echo '2: eth0    inet 10.0.0.100/24 scope global eth0'\n");
    host.file("/run/has", "");
    host.file(KeepalivedConfig.PATH, AddressSharingTest.API);
    host.file(HaproxyConfig.PATH, BALANCES);
    host.file("/etc/kubernetes/manifests/kube-vip.yaml", "kind: Pod\n");
  }

  private AddressRelease release() {
    return release(host, "haproxy", "keepalived", "kube-vip");
  }

  private static AddressRelease release(Host host, String... parts) {
    return new AddressRelease(
        host,
        new LeaveAddress(
            List.of(parts),
            "10.0.0.100:8443",
            List.of("10.0.0.100"),
            Map.of("k8s-node1", "10.0.0.1:6443")));
  }

  @Test
  void whenAnotherHostAnswersAtTheAddressAllOfItStops() {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    try (TlsDoor doors = new TlsDoor(keys)) {
      doors.pair("other", "IP:127.0.0.1");
      host.port("10.0.0.100", 8443, doors.open("other"));
      host.process(7, "/kube-vip", "manager");
      host.workload(8, "/kube-vip", "manager");
      host.workload(9, "/usr/sbin/keepalived");
      assertThat(release().check()).isFalse();

      assertThat(release().act((_, _, _) -> {})).isEqualTo("another control plane has the address");

      release().verify((_, _, _) -> {});
    }
    assertThat(host.text("/run/systemctl"))
        .isEqualTo("disable --now keepalived.service\ndisable --now haproxy.service\n");
    assertThat(host.text(HaproxyConfig.PATH + ".removed")).isEqualTo(BALANCES);
    assertThat(host.has("/etc/kubernetes/manifests/kube-vip.yaml")).isFalse();
    assertThat(List.of("/proc/7", "/proc/8", "/proc/9"))
        .filteredOn(host::has)
        .containsExactly("/proc/8", "/proc/9");
  }

  @Test
  void aKeepalivedForSomethingElseIsNotStopped() {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    host.file(KeepalivedConfig.PATH, AddressSharingTest.INGRESS);
    host.move("/run/has", "/run/had");
    try (TlsDoor doors = new TlsDoor(keys)) {
      doors.pair("other", "IP:127.0.0.1");
      host.port("10.0.0.100", 8443, doors.open("other"));

      release().act((_, _, _) -> {});
      release().verify((_, _, _) -> {});
    }
    assertThat(host.text("/run/systemctl")).doesNotContain("keepalived");
    assertThat(host.has(KeepalivedConfig.PATH)).isTrue();
  }

  @Test
  void aRealKeepalivedWithAnotherInstanceGivesUpOnlyTheApisAlsoAfterAKill() {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    try (VrrpNetwork network = new VrrpNetwork(folder);
        TlsDoor doors = new TlsDoor(keys)) {
      Member leaver = network.host("cp1", "eth0 10.0.0.1/24");
      Member other = network.host("cp2", "eth0 10.0.0.2/24");
      String both = AddressSharingTest.API + AddressSharingTest.INGRESS;
      leaver.files.file(KeepalivedConfig.PATH, both);
      other.files.file(
          KeepalivedConfig.PATH, both.replace("101", "100").replace("MASTER", "BACKUP"));
      leaver.startKeepalived();
      AddressSharingTest.gets(leaver, "10.0.0.200");
      other.startKeepalived();
      doors.pair("other", "IP:127.0.0.1");
      leaver.files.port("10.0.0.100", 8443, doors.open("other"));
      AddressRelease release = release(leaver, "keepalived");
      assertThatThrownBy(() -> release.act(KubeconfigServersTest.killedAt("reloading")))
          .hasMessage("killed");
      assertThat(release.check()).isFalse();

      release.act((_, _, _) -> {});
      release.verify((_, _, _) -> {});

      AddressSharingTest.gets(other, "10.0.0.100");
      assertThat(leaver.loaded()).isEqualTo("instance ingress\naddress 10.0.0.200\n");
      assertThat(leaver.has("10.0.0.200")).isTrue();
    }
  }

  @Test
  void anAddressThatStaysIsAFailureAndKeepalivedGoesOn() {
    host.file("/run/sticks", "");

    assertThatThrownBy(() -> release().act((_, _, _) -> {}))
        .isInstanceOf(RemoteException.class)
        .hasMessageContaining("10.0.0.100 is still on this host");
    assertThat(host.text("/run/systemctl")).endsWith("enable --now keepalived.service\n");
    assertThat(host.has("/etc/kubernetes/manifests/kube-vip.yaml")).isTrue();
  }
}
