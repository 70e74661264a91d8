package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.NodeSetup;
import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeSetupProbeTest {
  private static final String UNIT =
      "[Service]\nEnvironmentFile=-/etc/kubernetes/kubelet.env\nExecStart=/bin/kubelet $ARGS\n";

  @TempDir Path root;

  private RootedHost host(String unit) {
    RootedHost host = new RootedHost("k8s-node4", root);
    host.tool("systemctl", "cat <<'END'\n" + unit + "\nEND");
    return host;
  }

  @Test
  void anOrdinaryNodeHasNothingOfItsOwn() {
    assertThat(NodeSetupProbe.read(host(UNIT)))
        .isEqualTo(new NodeSetup(Optional.empty(), List.of(), Optional.empty()));
  }

  @Test
  void aProviderIdIsTakenFromAFlagBeforeTheConfigurationAndNeverFromAComment() {
    RootedHost host = host(UNIT);
    host.file("/etc/kubernetes/kubelet-config.yaml", "providerID: 'a://1'\n# providerID: a://0\n");
    host.file("/etc/kubernetes/kubelet.env", "# ARGS=--provider-id=a://2\n");
    assertThat(NodeSetupProbe.read(host).providerId()).contains("a://1");

    host.file("/etc/kubernetes/kubelet.env", "ARGS=\"--v=2 \\\n --provider-id=\\\"a://3\\\"\"\n");
    assertThat(NodeSetupProbe.read(host).providerId()).contains("a://3");
  }

  @Test
  void accessListsAreReadAsSystemdReadsThem() {
    RootedHost host =
        host(
            UNIT
                + """
                IPAddressDeny = any
                # IPAddressAllow=10.0.0.1
                IPAddressAllow=localhost\\
                ; a comment
                10.0.0.2
                IPAddressAllow=
                """);

    assertThat(NodeSetupProbe.read(host).accessList())
        .containsExactly(
            "IPAddressDeny= any", "IPAddressAllow=localhost 10.0.0.2", "IPAddressAllow=");
  }

  @Test
  void theFirstCniConfigurationThatGivesAddressesCounts() {
    RootedHost host = host(UNIT);
    host.file("/etc/cni/net.d/00-multus.conf", "{\"type\": \"multus\"}");
    host.file("/etc/cni/net.d/01-torn.conf", "{\"type\"");
    host.file("/etc/cni/net.d/02-old.conflist.bak", "{\"type\": \"flannel\"}");
    host.file("/etc/cni/net.d/20-other.conf", "{\"type\": \"flannel\"}");
    host.file(
        "/etc/cni/net.d/10-own.conflist",
        """
        {"name": "own", "plugins": [{"type": "bridge",
          "ipam": {"type": "host-local", "ranges": [[{"subnet": "10.1.2.0/24"}]]}}]}
        """);

    assertThat(NodeSetupProbe.read(host).cni())
        .contains(
            new NodeSetup.CniConfig(
                "/etc/cni/net.d/10-own.conflist",
                "own",
                Set.of("bridge", "host-local"),
                Set.of("10.1.2.0/24")));
  }
}
