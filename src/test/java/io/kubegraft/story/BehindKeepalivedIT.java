package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of kubeadm whose API has a virtual address: keepalived moves it between the control
/// planes, and a haproxy on each leads to all API servers.
@Story(
    minutes = 16,
    covers =
        "Keepalived|Haproxy|AddressSharing|AddressRelease|Front|[Vv]rrp|/front|keepalived.sh"
            + "|^lab/.*keepalived|VirtualAddress|VirtualIp|virtual-ip|EndpointSurvey")
class BehindKeepalivedIT {
  private static final String[] CONTROL_PLANES = {"k8s-node1", "k8s-node2", "k8s-node3"};

  @TempDir Path state;
  @TempDir Path folder;

  /// Its groups have names of their own.
  private String inventory(String... controlPlanes) {
    Path file = folder.resolve(String.join("+", controlPlanes) + ".ini");
    LocalProgram.write(
        file,
        LabInventories.grown(List.of(controlPlanes), List.of(), List.of("k8s-node4", "k8s-node5"))
            .replace("kube_control_plane", "masters")
            .replace("[etcd]\n\n", "")
            .replace("kube_node", "workers"));
    return file.toString();
  }

  @Test
  void clientsOfTheAddressNoticeNothingWhileTheFirstControlPlaneIsReplacedAndKubegraftIsKilled(
      Lab lab, @TempDir Path other) {
    lab.behindKeepalived();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Kubegraft elsewhere = new Kubegraft(lab, other);
    String inventory = inventory(CONTROL_PLANES);
    // The other new host doesn't know yet what its repository has: it gets copies.
    lab.must("k8s-node2", "apt-get update -q");
    try (VirtualAddress address = new VirtualAddress(lab)) {
      Kills growing = new Kills(KillPoints.ADDRESS_SHARING, kubegraft, elsewhere);
      growing.until("apply", "--yes", "-i", inventory);

      assertThat(growing.kinds()).contains("join", "haproxy", "share-address");
      assertThat(address.holders(CONTROL_PLANES)).containsExactly("k8s-node1");
      LocalProgram.Ended again = kubegraft.run("plan", "--detailed-exitcode", "-i", inventory);
      assertThat(again.exit()).as("%s", again).isZero();
      assertThat(again.oneLine()).contains("group masters: control planes", "kubernetes_role=node");

      assertThat(lab.must("k8s-node2", "apt-mark showhold"))
          .isEqualTo("kubeadm\nkubectl\nkubelet\n");

      String four = inventory("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node6");
      String split = VirtualAddress.ADDRESS + "/32 dev split";
      // Where it draws no client away: on a link of its own, and without answers to ARP.
      lab.must(
          "k8s-node3",
          "sysctl -w net.ipv4.conf.all.arp_ignore=1 && ip link add split type bridge && ip addr add "
              + split);
      assertThat(kubegraft.run("plan", "--accept-even", "-i", four).oneLine())
          .contains("is on more than one host: k8s-node1, k8s-node3");
      lab.must("k8s-node3", "ip link del split");

      Kills leaving = new Kills(KillPoints.ADDRESS_RELEASE, kubegraft, elsewhere);
      leaving.until("replace", "k8s-node1", "k8s-node6", "--yes", "-i", four);

      assertThat(leaving.kinds()).contains("leave-address", "haproxy", "stop", "etcd-remove");
      assertThat(address.holders("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node6"))
          .hasSize(1)
          .doesNotContain("k8s-node1");
      assertThat(lab.must("k8s-node6", "cat /etc/haproxy/haproxy.cfg"))
          .contains("server k8s-node6")
          .doesNotContain("server k8s-node1");
      String others = inventory("k8s-node2", "k8s-node3", "k8s-node6");
      assertThat(kubegraft.run("status", "--deep", "-i", others).mustBeOk())
          .contains("3 of 3 voters are up")
          .containsPattern("Drift: +none found");

      kubegraft.run("remove", "k8s-node2", "k8s-node3", "--yes", "-i", others).mustBeOk();

      assertThat(address.holders("k8s-node2", "k8s-node3", "k8s-node6"))
          .containsExactly("k8s-node6");

      // What a removal leaves on a host does not keep it from coming back.
      kubegraft
          .run("apply", "--accept-even", "--yes", "-i", inventory("k8s-node1", "k8s-node6"))
          .mustBeOk();

      assertThat(address.holders("k8s-node1", "k8s-node6")).hasSize(1);
      assertThat(lab.must("k8s-node1", "systemctl is-active haproxy keepalived"))
          .isEqualTo("active\nactive\n");
    }
  }
}
