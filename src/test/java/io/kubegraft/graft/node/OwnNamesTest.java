package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.observe.call.TlsDoor;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.step.Action.OwnName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnNamesTest {
  private static final String POD = "/var/lib/kubelet/pods/a/etc-hosts";
  private static final String OTHER = "/var/lib/kubelet/pods/b/etc-hosts";

  @TempDir private Path folder;
  @TempDir private Path keys;

  @Test
  void theNameMeansTheHostItselfForPodsOnItsNetworkToo() {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    RootedHost host = new RootedHost("k8s-node6", folder);
    host.file("/etc/hosts", "127.0.0.1 localhost\n10.0.0.1 api.local\n");
    host.file(
        POD,
        """
        # Kubernetes-managed hosts file (host network).
        127.0.0.1 localhost
        10.0.0.1 api.local

        # Entries added by HostAliases.
        10.1.1.1 alias
        """);
    host.file(OTHER, "# Kubernetes-managed hosts file.\n10.233.64.5 web\n");
    OwnNames names = new OwnNames(host, new OwnName(List.of("api.local"), "6443"));
    assertThat(names.check()).isFalse();

    try (TlsDoor doors = new TlsDoor(keys)) {
      doors.pair("api", "IP:127.0.0.1");
      host.port("127.0.0.1", 6443, doors.open("api"));
      names.act((_, _, _) -> {});
    }
    names.verify((_, _, _) -> {});

    assertThat(host.text("/etc/hosts")).isEqualTo("127.0.0.1 localhost\n127.0.0.1 api.local\n");
    assertThat(host.text(POD))
        .contains("127.0.0.1 api.local\n", "10.1.1.1 alias\n")
        .doesNotContain("10.0.0.1");
    assertThat(host.text(OTHER)).isEqualTo("# Kubernetes-managed hosts file.\n10.233.64.5 web\n");
  }

  @Tag("integration")
  @Test
  void theNameSurvivesABootWhereCloudInitWritesEtcHosts() {
    RootedHost host = new RootedHost("k8s-node6", folder);
    assumeTrue(LocalHost.has("openssl") && CloudInit.canBoot(host), "no openssl or no Jinja");
    CloudInit.manages(host, "10.0.0.1 api.local\n");
    host.file("/etc/hosts", host.text("/etc/hosts").replace("10.0.0.1", "127.0.0.1"));
    OwnNames names = new OwnNames(host, new OwnName(List.of("api.local"), "6443"));
    assertThat(names.check()).isFalse();

    try (TlsDoor doors = new TlsDoor(keys)) {
      doors.pair("api", "IP:127.0.0.1");
      host.port("127.0.0.1", 6443, doors.open("api"));
      names.act((_, _, _) -> {});
    }

    assertThat(CloudInit.boot(host)).endsWith("127.0.1.1 vm.example vm\n127.0.0.1 api.local\n");
    assertThat(names.check()).isTrue();
  }
}
