package io.kubegraft.graft.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.remote.Script;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `packets.sh` on the real kernel: a pod, a router and another pod, each a network namespace that
/// ends with the test.
@Tag("integration")
class PacketsTest {
  private static final String NETWORK =
      """
      set -e
      mount -t tmpfs none /run
      for each in a router b; do ip netns add $each; done
      i=1
      for pod in a b; do
        ip -n router link add name $pod type veth peer name eth0 netns $pod
        ip -n router addr add 192.0.2.${i}1/24 dev $pod noprefixroute
        ip -n router link set dev $pod up
        ip -n router route add 192.0.2.${i}2 dev $pod
        ip -n $pod addr add 192.0.2.${i}2 peer 192.0.2.${i}1 dev eth0
        ip -n $pod link set eth0 up
        ip -n $pod route add default via 192.0.2.${i}1
        i=2
      done
      ip netns exec router sh -c 'echo 1 >/proc/sys/net/ipv4/ip_forward'
      forward() { ip netns exec router nft "add table t; add chain t f {type filter hook forward priority 0;}; add rule t f $*"; }
      packets=$1
      in_pod() { ip netns exec "$1" bash -c "$packets
      $2" trial 192.0.2.22; }
      in_pod b :
      """;

  @BeforeAll
  static void namespacesCanBeMade() throws Exception {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "unshare -mn true && command -v nft ip").start().waitFor()
            == 0,
        "needs root, iproute2 and nftables");
  }

  private static List<String> said(String script) throws IOException, InterruptedException {
    String packets = Script.of("test", "graft/trial/packets.sh").text();
    Process process =
        new ProcessBuilder(
                "env",
                "LC_ALL=C",
                "unshare",
                "-mn",
                "bash",
                "-c",
                NETWORK + script,
                "test",
                packets)
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return said.lines().toList();
  }

  private static List<String> pods(String fault) throws Exception {
    return said(fault + "\nin_pod a 'pods 192.0.2.22'");
  }

  @Test
  void aPodWhereNothingListensIsReached() throws Exception {
    assertThat(pods("")).containsExactly("pod/192.0.2.22 ok", "full/192.0.2.22 ok");
  }

  @Test
  void aFirewallThatDropsOrRejectsIsNoPod() throws Exception {
    assertThat(pods("forward drop")).containsExactly("pod/192.0.2.22 no answer");
    assertThat(pods("forward reject")).containsExactly("pod/192.0.2.22 rejected by a firewall");
    assertThat(pods("forward reject with icmp type admin-prohibited"))
        .containsExactly("pod/192.0.2.22 No route to host");
  }

  /// A trial's pod gets segments meanwhile: from the API, and from the other pods.
  @Test
  void aFirewallThatRejectsIsNoPodWhileOtherSegmentsArrive() throws Exception {
    assertThat(
            said(
                """
                forward reject
                in_pod a 'eval "only_$(declare -f tcp)"
                  tcp() { only_tcp 192.0.2.11 9 >/dev/null; only_tcp "$@"; }
                  pods 192.0.2.22'
                """))
        .containsExactly("pod/192.0.2.22 rejected by a firewall");
  }

  @Test
  void anMtuThatIsTooLargeIsFoundWhetherARouterSaysSoOrNot() throws Exception {
    for (String fault :
        List.of("forward meta length gt 1450 drop", "ip -n router link set dev b mtu 1450")) {
      assertThat(said(fault + "\nin_pod a 'pods 192.0.2.22; largest 192.0.2.22'"))
          .containsExactly("pod/192.0.2.22 ok", "full/192.0.2.22 1500 bytes", "largest 1450");
    }
  }

  @Test
  void anMtuInTheRouteIsThePodsFullSize() throws Exception {
    assertThat(
            pods(
                "forward meta length gt 1450 drop; ip -n a route change default via 192.0.2.11 mtu 1450"))
        .contains("full/192.0.2.22 ok");
  }

  @Test
  void datagramsAreCountedWhereNoAnswerGetsBack() throws Exception {
    assertThat(
            said(
                """
                forward iifname b drop
                in_pod a 'send 192.0.2.22 9'; in_pod b 'received; send 192.0.2.12 9'; in_pod a received
                """))
        .containsExactly("received 9", "received 0");
  }

  /// FlavoursIT sends it with that dd.
  @Test
  void theQueryEndsWithALineFeedForTheDdOfUutils() {
    assertThat(PodPackets.query("kubernetes.default", false)).endsWith("\\012");
  }

  @Test
  void aNameServerThatIsNotThereIsToldFromOneThatIsSilent() throws Exception {
    String dns = "in_pod a \"dns '" + PodPackets.query("kubernetes.default", false) + "'\"";

    assertThat(said(dns)).contains("dns Connection refused");
    assertThat(said("forward drop\n" + dns)).contains("dns no answer");
  }
}
