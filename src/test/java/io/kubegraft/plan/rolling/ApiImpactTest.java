package io.kubegraft.plan.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.EndpointUse;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.run.SmallPlans;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiImpactTest {
  @ParameterizedTest
  @CsvSource({
    "1, k8s-node1, only API server",
    "2, k8s-node1, points only to k8s-node1",
    "2, k8s-node2, ''",
    "1, k8s-node4, ''"
  })
  void thePlanSaysWhenClientsLoseTheApi(int servers, String rebooted, String words) {
    Clusters cluster = new Clusters();
    if (servers == 2) {
      cluster
          .node("k8s-node2", 12, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of())
          .server("k8s-node2", 12, List.of());
    }
    // The workers have local proxies, but an operator's kubeconfig has the endpoint.
    ClusterState state = cluster.state();
    Step step =
        new StepList()
            .in(Phase.REBOOT)
            .add(
                rebooted,
                new Action.Recheck(),
                new Disruption.Restarts("the system", rebooted),
                "",
                List.of());

    List<Impact> impacts =
        ApiImpact.of(
            SmallPlans.of(step),
            state,
            state::node,
            () -> Optional.of(new EndpointUse(Optional.empty(), List.of(), true)));

    assertThat(impacts)
        .hasSize(words.isEmpty() ? 0 : 1)
        .allMatch(impact -> impact.what().contains(words));
  }
}
