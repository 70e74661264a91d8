package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.story.Outages.Endpoint;
import io.kubegraft.story.Outages.Outage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutagesTest {
  private static final Endpoint NODE1 = new Endpoint.OfHost("k8s-node1");
  private static final Outage SEVEN_SECONDS = Outage.parse(TrafficMeter.ENDPOINT + " 1000 8000 30");

  private static Outages outages(String plan, Endpoint endpoint) {
    return new Outages(List.of(Kubegraft.json(plan.replace('\'', '"'))), endpoint);
  }

  private static String plan(String kind, String what, String host) {
    return "{'steps': [{'disrupts': {'kind': '%s', 'what': '%s', 'host': '%s'}}]}"
        .formatted(kind, what, host);
  }

  @ParameterizedTest
  @CsvSource({
    "restart, kube-apiserver, k8s-node1, true",
    "stop, the control plane, k8s-node1, true",
    "restart, etcd, k8s-node2, true",
    "membership, adds a learner, '', true",
    "restart, kube-apiserver, k8s-node2, false",
    "evict, '', k8s-node1, false",
    "none, '', '', false"
  })
  void oneHostsEndpointMayFailOnlyIfThePlanDisruptsThatHostOrEtcd(
      String kind, String what, String host, boolean expected) {
    assertThat(outages(plan(kind, what, host), NODE1).isExpected(SEVEN_SECONDS))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void aVirtualIpMayLoseOnlyOneRequestAtATime(int failed, boolean expected) {
    Endpoint virtual = new Endpoint.VirtualIp("");
    Outage outage = new Outage(TrafficMeter.ENDPOINT, Duration.ofSeconds(1), failed);

    assertThat(outages(plan("restart", "kube-apiserver", "k8s-node1"), virtual).isExpected(outage))
        .isEqualTo(expected);
  }

  @Test
  void anApplicationMayFailOnlyIfThePlanAnnouncesItsOutage() {
    Outages outages =
        outages(
            "{'impacts': [{'name': 'a/b', 'outage': true}, {'name': 'a/c', 'outage': false}]}",
            NODE1);

    assertThat(outages.isExpected(Outage.parse("a/b 0 900 4"))).isTrue();
    assertThat(outages.isExpected(Outage.parse("a/c 0 900 4"))).isFalse();
    assertThat(outages.isExpected(Outage.parse("a/c 0 200 1"))).isTrue();
  }
}
