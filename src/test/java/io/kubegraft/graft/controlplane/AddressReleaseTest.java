package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cluster.controlplane.ApiFront;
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
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real scripts; the address goes when the test says so.
@Tag("integration")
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
  void aConditionInTheApisInstanceDoesNotKeepKeepalivedFromStopping() {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    host.file(KeepalivedConfig.PATH, AddressSharingTest.API.replace("priority", "@cp1 priority"));
    try (TlsDoor doors = new TlsDoor(keys)) {
      doors.pair("other", "IP:127.0.0.1");
      host.port("10.0.0.100", 8443, doors.open("other"));

      release().act((_, _, _) -> {});
      release().verify((_, _, _) -> {});
    }
    assertThat(host.text("/run/systemctl")).contains("disable --now keepalived.service");
  }

  @Test
  void aKeepalivedForSomethingElseIsNotStopped() {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    host.file(KeepalivedConfig.PATH, "$UNUSED=1\n" + AddressSharingTest.INGRESS);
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

  /// A real process in the place of kube-vip, and a kubelet that starts it whenever it has ended.
  ///
  /// @param onTerm what it does on TERM
  private static Member withDaemonSet(VrrpNetwork network, String onTerm) {
    Member host = network.host("cp1", "eth0 10.0.0.1/24");
    host.files.file("/run/cgroup", "0::/kubepods/pod0000000a-7c1e-4b0a-9d55-0123456789ab/c1\n");
    host.files.tool(
        "container",
        """
        mount --bind /run/cgroup /proc/$$/cgroup || exit
        exec bash -c 'exec -a /kube-vip sh -c "$0"' "$1; while :; do sleep 0.05; done"
        """);
    host.files.tool(
        "kubelet",
        """
        while :; do container 'trap "%s" TERM; ip addr replace 10.0.0.100/32 dev eth0'; done
        """
            .formatted(onTerm));
    host.files.tool(
        "systemctl",
        """
        pid=$(cat /run/kubelet 2>/dev/null)
        case $* in
          show*kubelet.service) echo "MainPID=${pid:-0}" ;;
          'is-active kubelet.service') [ -n "$pid" ] && echo active || echo inactive ;;
          'disable --now kubelet.service') kill -KILL "$pid"; rm /run/kubelet ;;
          'enable --now kubelet.service') kubelet </dev/null >/dev/null 2>&1 & echo $! >/run/kubelet ;;
        esac
        """);
    host.sh("systemctl enable --now kubelet.service");
    AddressSharingTest.gets(host, "10.0.0.100");
    return host;
  }

  /// It takes its address away; it leaves it there (`preserveVipOnLeadershipLoss`); it hangs.
  @ParameterizedTest
  @ValueSource(strings = {"ip addr del 10.0.0.100/32 dev eth0; exit", "exit", ":"})
  void kubeVipOfADaemonSetEndsForGoodAndOneInAPodsOwnNetworkGoesOn(String onTerm) {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    try (VrrpNetwork network = new VrrpNetwork(folder);
        TlsDoor doors = new TlsDoor(keys)) {
      Member leaver = withDaemonSet(network, onTerm);
      String other =
          leaver.sh(
              """
              unshare -n container ': >/run/other' </dev/null >/dev/null 2>&1 &
              until [ -e /run/other ]; do sleep 0.05; done; echo $!
              """);
      doors.pair("other", "IP:127.0.0.1");
      leaver.files.port("10.0.0.100", 8443, doors.open("other"));
      AddressRelease release = release(leaver, ApiFront.KUBE_VIP_SET);
      assertThat(release.check()).isFalse();

      release.act((_, _, _) -> {});
      release.verify((_, _, _) -> {});

      assertThat(leaver.has("10.0.0.100")).isFalse();
      assertThat(leaver.has("10.0.0.1")).isTrue();
      assertThat(leaver.sh("pgrep -P 1 -f '^/kube-vip|/bin/kubelet$'")).isEqualTo(other);
    }
  }

  @Test
  void kubeVipOfADaemonSetIsEndedWhileAnotherHostHasTheAddress() {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    try (VrrpNetwork network = new VrrpNetwork(folder);
        TlsDoor doors = new TlsDoor(keys)) {
      Member leaver = withDaemonSet(network, "exit");
      leaver.sh("ip addr del 10.0.0.100/32 dev eth0; systemctl disable --now kubelet.service");
      doors.pair("other", "IP:127.0.0.1");
      leaver.files.port("10.0.0.100", 8443, doors.open("other"));
      AddressRelease release = release(leaver, ApiFront.KUBE_VIP_SET);
      assertThat(release.check()).isFalse();

      release.act((_, _, _) -> {});

      assertThat(release.check()).isTrue();
    }
  }

  @Test
  void whenNobodyTakesTheAddressOverTheKubeletStartsKubeVipAgain() throws IOException {
    try (VrrpNetwork network = new VrrpNetwork(folder);
        ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Member leaver = withDaemonSet(network, "ip addr del 10.0.0.100/32 dev eth0; exit");
      leaver.files.port("10.0.0.100", 8443, silent.getLocalPort());

      assertThatThrownBy(() -> release(leaver, ApiFront.KUBE_VIP_SET).act((_, _, _) -> {}))
          .hasMessageContaining("no other control plane responds at 10.0.0.100:8443");

      AddressSharingTest.gets(leaver, "10.0.0.100");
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
