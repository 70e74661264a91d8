package io.kubegraft.graft.node;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.observe.host.LocalHost;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// pod-routes.sh with the real `ip` and the kernel's routes, in a network namespace of its own.
@Tag("integration")
class PodRoutesTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String SCRIPT =
      """
      exec 2>&1
      set -e
      for link in eth0 tunl0 tun-0a1b2c3d4e5 tun-office; do
        [ -n "$(ip link show "$link" 2>/dev/null)" ] || ip link add "$link" type bridge
        ip link set "$link" up
      done
      ip address add 10.0.0.16/24 dev eth0
      ip address add fd00::16/64 dev eth0 nodad
      ip nexthop add id 7 via 10.0.0.15 dev eth0
      BEFORE
      set +e -- 10.233.64.0/18 fd85:1::/112
      nodes='10.0.0.15 10.0.0.17 fd00::15'
      . src/main/resources/io/kubegraft/graft/node/pod-routes.sh
      command ip -4 route show root "$1"
      command ip -6 route show root "$2"
      """;

  private static List<String> leftOf(String... routes) {
    return printedAfter(
        Stream.of(routes).map(route -> "ip route append " + route).collect(joining("\n")));
  }

  private static List<String> printedAfter(String commands) {
    assumeTrue(new LocalHost("sh").run("unshare --net ip link", LIMIT).ok(), "no unshare or ip");
    return new LocalHost("unshare", "--net", "sh")
        .must(SCRIPT.replace("BEFORE", commands), LIMIT)
        .lines()
        .map(line -> line.replace("linkdown", "").strip())
        .toList();
  }

  /// Of Flannel's host-gw, Cilium, Calico and kube-router; 10.0.0.14 was a node.
  @Test
  void routesOfThePodNetworkGo() {
    assertThat(
            leftOf(
                "10.233.65.0/24 via 10.0.0.15 dev eth0",
                "10.233.67.0/24 via 10.0.0.17 dev eth0 proto kernel",
                "blackhole 10.233.66.0/26 proto bird",
                "blackhole 10.233.66.192/26 proto 80",
                "10.233.66.64/26 via 10.1.0.17 dev tunl0 proto bird onlink",
                "10.233.66.128/26 via 10.0.0.14 dev eth0 proto 80",
                "10.233.69.0/24 proto bird nexthop via 10.0.0.15 nexthop via 10.0.0.17",
                "10.233.70.0/24 nhid 7 proto bgp metric 20",
                "10.233.66.7 via 10.0.0.15 dev eth0 proto bird",
                "10.233.68.0/24 dev tun-0a1b2c3d4e5 proto 17 src 10.0.0.16"))
        .isEmpty();
  }

  @Test
  void routesOfTheSiteStay() {
    String[] routes = {
      "10.233.64.0/18 via 10.0.0.15 dev eth0",
      "10.233.68.0/24 via 10.0.0.15 dev eth0 proto static metric 100",
      "10.233.69.0/24 via 10.0.0.1 dev eth0",
      "10.233.70.0/24 dev tun-office proto kernel scope link",
      "10.233.71.0/24 dev tunl0 scope link",
      "10.233.72.0/24 via 10.0.0.1 dev eth0 proto bird",
      "prohibit 10.233.73.0/24",
      "blackhole 10.233.74.0/24"
    };

    assertThat(leftOf(routes)).containsExactly(routes);
  }

  @Test
  void ofTwoRoutesToOneBlockThatOfTheSiteStays() {
    String site = "10.233.65.0/24 via 10.0.0.1 dev eth0 proto static";

    assertThat(leftOf(site, "10.233.65.0/24 via 10.0.0.15 dev eth0 proto bird metric 1024"))
        .containsExactly(site);
  }

  @Test
  void ofIpv6RoutesOnlyThoseOfThePodNetworkGo() {
    assertThat(
            leftOf(
                "fd85:1::100/120 via fd00::15 dev eth0",
                "blackhole fd85:1::200/122 proto bird",
                "fd85:1::300/120 via fd00::1 dev eth0"))
        .singleElement()
        .asString()
        .startsWith("fd85:1::300/120 via fd00::1 ");
  }

  @Test
  void routesThatCannotBeListedAreReported() {
    assertThat(printedAfter("ip() { [ \"$2\" != -6 ]; }"))
        .containsExactly(
            "the ip of iproute2 is missing or failed: pod routes in fd85:1::/112 stay until a"
                + " reboot");
  }

  @Test
  void withBusyboxAStaticRouteViaANodeStays() {
    assumeTrue(new LocalHost("sh").run("busybox ip link", LIMIT).ok(), "no busybox");
    String site = "10.233.68.0/24 via 10.0.0.15 dev eth0 proto static";

    assertThat(printedAfter("ip route add " + site + "; ip() { busybox ip \"$@\"; }"))
        .contains(site)
        .anyMatch(line -> line.endsWith("10.233.64.0/18 stay until a reboot"));
  }
}
