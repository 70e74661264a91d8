package io.kubegraft.plan.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.VirtualIp;
import io.kubegraft.cluster.controlplane.VirtualIpRole;
import io.kubegraft.cluster.controlplane.VirtualIpRole.Manager;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.run.SmallPlans;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointImpactTest {
  @ParameterizedTest
  @CsvSource({
    "KUBE_VIP, KUBE_VIP, true, false, 6443, ''",
    "KEEPALIVED, KEEPALIVED, true, false, 6443, ''",
    "KUBE_VIP, NONE, true, false, 6443, no other control plane can take it over",
    "KEEPALIVED, NONE, true, false, 6443, no other control plane can take it over",
    "KUBE_VIP, KUBE_VIP, true, true, 6443, also serves Services",
    "ROUTED_KUBE_VIP, ROUTED_KUBE_VIP, true, false, 6443, does not announce it by ARP",
    "KEEPALIVED, KEEPALIVED, true, true, 6443, has other addresses",
    "KEEPALIVED_POD, KEEPALIVED_POD, true, false, 6443, runs in a pod",
    "NONE, NONE, true, false, 6443, neither kube-vip nor keepalived",
    "KEEPALIVED, KEEPALIVED, true, false, 8443, until its load balancer notices"
  })
  void aGapIsAnnouncedExactlyWhereAHandoverCannotAvoidIt(
      Manager own, Manager other, boolean holds, boolean shared, int port, String words) {
    ClusterState state =
        new Clusters()
            .node("k8s-node2", 12, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of())
            .server("k8s-node2", 12, List.of())
            .state();
    Step restart =
        new StepList()
            .in(Phase.API_SERVERS)
            .add(
                "k8s-node1",
                new Action.Recheck(),
                new Disruption.Restarts(Disruption.Restarts.API_SERVER, "k8s-node1"),
                "",
                List.of());
    VirtualIp address =
        new VirtualIp(
            "10.200.70.10:" + port,
            List.of("10.200.70.10"),
            Map.of(
                "k8s-node1", new VirtualIpRole(own, true, holds, shared, false),
                "k8s-node2", new VirtualIpRole(other, true, false, shared, false)));

    assertThat(EndpointImpact.of(SmallPlans.of(restart), state, address))
        .hasSize(words.isEmpty() ? 0 : 1)
        .allMatch(impact -> impact.kind().isOutage() && impact.what().contains(words));
  }
}
