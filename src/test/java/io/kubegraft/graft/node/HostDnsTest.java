package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.host.DnsClient;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.trial.TrialGate;
import io.kubegraft.plan.step.Action.Finish;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.remote.Script;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kubespray's settings for the programs that choose a host's DNS servers. Ways to ports are what a
/// host's `bash` says; a host resolves Services once a service has read the settings.
class HostDnsTest {
  private static final String RESOLVED =
      "[Resolve]\nDNS=169.254.25.10\nDomains=svc.cluster.local\n";
  private static final String MANAGER =
      """

      [global-dns-domain-*]
      servers = 169.254.25.10,10.0.0.2%s
      [global-dns]
      searches = default.svc.cluster.local,svc.cluster.local
      options = ndots:2,timeout:2,attempts:2
      """;
  private static final String DHCLIENT =
      """
      # Ansible entries BEGIN
      supersede domain-name-servers 169.254.25.10,10.0.0.2%s;
      supersede domain-search "default.svc.cluster.local","svc.cluster.local";
      # Ansible entries END
      """;
  private static final String HOOK = "/etc/dhcp/dhclient-exit-hooks.d/zdnsupdate";
  private static final String OWN = "nameserver 10.7.0.2\n";

  @TempDir private Path root;
  private RootedHost donor;
  private RootedHost newcomer;

  @BeforeEach
  void twoHosts() {
    donor = new RootedHost("k8s-node4", root.resolve("donor"));
    newcomer = new RootedHost("k8s-node6", root.resolve("newcomer"));
    donor.tool("bash", "exit 0\n");
    donor.tool("getent", "exit 0\n");
    donor.file(DnsClient.RESOLVED.file(), RESOLVED);
    newcomer.tool("bash", "exit 0\n");
    newcomer.tool("systemctl", "case $1 in re*) echo \"$*\" >>/run/told ;; esac\n");
    newcomer.tool("getent", "[ -e /run/told ] || grep -q 169.254.25.10 /etc/resolv.conf\n");
    newcomer.file("/etc/resolv.conf", OWN);
  }

  @Test
  void systemdResolvedGetsItsFileWhenTheClustersDnsAnswersAndLosesItWhenTheHostLeaves() {
    newcomer.tool(
        "bash",
        """
        [ ! -e /etc/systemd/resolved.conf.d ] || : >/run/early
        [ ! -e /run/asked ] || exit 0
        : >/run/asked; echo 'bash: connect: Connection refused' >&2; exit 1
        """);

    carryOut(false, DnsClient.RESOLVED);

    assertThat(newcomer.has("/run/asked") && !newcomer.has("/run/early")).isTrue();
    assertThat(newcomer.text(DnsClient.RESOLVED.file())).isEqualTo(RESOLVED);
    assertThat(newcomer.text("/etc/resolv.conf")).isEqualTo(OWN);

    new Brought(newcomer).takeAway();

    assertThat(newcomer.has("/etc/systemd/resolved.conf.d")).isFalse();
    assertThat(newcomer.text("/run/told")).isEqualTo("restart systemd-resolved\n".repeat(2));
  }

  @Test
  void networkManagerKeepsTheHostsOwnServersAndSettings() {
    newcomer.file("/etc/resolv.conf", OWN + "nameserver fe80::1%eth0\n");
    donor.file(DnsClient.NETWORK_MANAGER.file(), MANAGER.formatted(""));
    newcomer.file(DnsClient.NETWORK_MANAGER.file(), "[main]\ndns=default\n");

    carryOut(false, DnsClient.NETWORK_MANAGER);

    assertThat(newcomer.text(DnsClient.NETWORK_MANAGER.file()))
        .isEqualTo(MANAGER.formatted(",10.7.0.2") + "[main]\ndns=default\n");
    assertThat(newcomer.text("/run/told")).isEqualTo("reload NetworkManager\n");

    new Brought(newcomer).takeAway();

    assertThat(newcomer.text(DnsClient.NETWORK_MANAGER.file())).isEqualTo("[main]\ndns=default\n");
  }

  @Test
  void dhclientGetsItsBlockAndHookAndResolvConfIsWrittenAsItWouldWriteIt() {
    donor.file("/etc/resolv.conf", "nameserver 169.254.25.10\n");
    donor.file(DnsClient.DHCLIENT.file(), DHCLIENT.formatted("") + "send host-name \"node4\";\n");
    donor.file(HOOK, "#!/bin/sh\n");
    newcomer.file(DnsClient.DHCLIENT.file(), "timeout 60;\n");

    carryOut(true, DnsClient.DHCLIENT);

    assertThat(newcomer.text(DnsClient.DHCLIENT.file()))
        .isEqualTo(DHCLIENT.formatted(",10.7.0.2") + "timeout 60;\n");
    assertThat(newcomer.has(HOOK)).isTrue();
    assertThat(newcomer.text("/etc/resolv.conf"))
        .contains("svc.cluster.local\nnameserver 169.254.25.10\nnameserver 10.0.0.2\n" + OWN);

    new Brought(newcomer).takeAway();

    assertThat(newcomer.text(DnsClient.DHCLIENT.file())).isEqualTo("timeout 60;\n");
    assertThat(newcomer.has(HOOK)).isFalse();
    assertThat(newcomer.text("/etc/resolv.conf")).isEqualTo(OWN);
  }

  @Test
  void aNameThatOnlyTheDonorResolvesFailsTheStepEachTime() {
    newcomer.tool("getent", "exit 2\n");

    for (int run = 0; run < 2; run++) {
      assertThatThrownBy(() -> carryOut(false, DnsClient.RESOLVED))
          .hasMessageContaining("can't resolve kubernetes.default.svc.cluster.local");
    }
  }

  @Test
  void aDnsThatDoesNotAnswerTheDonorEitherIsNotHeldAgainstTheHost() {
    for (RootedHost host : List.of(donor, newcomer)) {
      host.tool("bash", "echo 'bash: connect: Connection refused' >&2; exit 1\n");
      host.tool("getent", "exit 2\n");
    }

    carryOut(false, DnsClient.RESOLVED);

    assertThat(newcomer.text(DnsClient.RESOLVED.file())).isEqualTo(RESOLVED);
  }

  @Test
  void aHostThatKubesprayMadeLosesKubespraysFilesAndKeepsItsOwn() {
    String timer = "/etc/systemd/system/k8s-certs-renew.timer";
    List<String> kubesprays =
        List.of(DnsClient.RESOLVED.file(), HOOK, timer, "/etc/NetworkManager/conf.d/k8s.conf");
    kubesprays.forEach(
        path -> newcomer.file(path, "unmanaged-devices+=interface-name:kube-ipvs0\n"));
    newcomer.file("/etc/NetworkManager/conf.d/calico.conf", "[logging]\n");
    newcomer.file(DnsClient.NETWORK_MANAGER.file(), "[main]\ndns=default" + MANAGER.formatted(""));
    newcomer.tool("systemctl", "echo \"$*\" >>/run/told\n");

    new Brought(newcomer).takeAway();

    assertThat(kubesprays).noneMatch(newcomer::has);
    assertThat(newcomer.has("/etc/NetworkManager/conf.d/calico.conf")).isTrue();
    assertThat(newcomer.text(DnsClient.NETWORK_MANAGER.file())).isEqualTo("[main]\ndns=default\n");
    assertThat(newcomer.text("/run/told").lines())
        .contains(
            "disable --now k8s-certs-renew.timer",
            "reload NetworkManager",
            "restart systemd-resolved");
  }

  private void carryOut(boolean resolvConf, DnsClient client) {
    Finish finish =
        new Finish(
            "k8s-node4",
            "k8s-node6",
            resolvConf,
            false,
            List.of(client),
            Optional.of("kubernetes.default.svc.cluster.local"),
            NodeTrial.SKIPPED);
    FinishHost work =
        new FinishHost(
            donor,
            newcomer,
            finish,
            Optional::empty,
            new EarlyTrial(TrialGate.SKIPPED, () -> true),
            Duration.ZERO);
    assertThat(work.check()).isFalse();
    work.act((_, _, _) -> {});
    work.verify((_, _, _) -> {});
    assertThat(work.check()).isTrue();
  }

  @Test
  void settingsThatAnOlderKubesprayPutInResolvedConfBecomeTheDropIn() {
    String old = RESOLVED + "FallbackDNS=10.0.0.2\nDNSSEC=no\nCache=no-negative\n";
    donor.move(DnsClient.RESOLVED.file(), "/run/unused");
    donor.file("/etc/systemd/resolved.conf", old);
    assertThat(
            donor
                .must(
                    Script.of("list DNS clients", "observe/host/site.sh").then("dns_clients"),
                    Duration.ofSeconds(30))
                .strip())
        .isEqualTo("systemd-resolved");

    carryOut(false, DnsClient.RESOLVED);
    assertThat(newcomer.text(DnsClient.RESOLVED.file())).isEqualTo(old);

    donor.tool("systemctl", "exit 0\n");
    new Brought(donor).takeAway();
    assertThat(donor.text("/etc/systemd/resolved.conf"))
        .doesNotContain("169.254.25.10", "svc.")
        .contains("FallbackDNS=10.0.0.2");
  }
}
