package io.kubegraft.plan.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Specs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostOrderTest {
  @ParameterizedTest
  @CsvSource({", k8s-node1", "k8s-node2, k8s-node2"})
  void theHolderOfTheVirtualIpGoesLastEvenAfterTheCoordinator(
      @Nullable String holder, String last) {
    ClusterState found =
        new Clusters()
            .node("k8s-node2", 12, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of())
            .state();
    ClusterState.Api api = found.api();
    ClusterState state =
        new ClusterState(
            new ClusterState.Api(
                api.coordinator(),
                api.version(),
                api.ready(),
                api.silent(),
                api.servers(),
                Optional.ofNullable(holder)),
            found.settings(),
            found.etcd(),
            found.nodes(),
            found.daemonSets(),
            found.hosts());

    List<HostSettings> order =
        HostSettings.all(Specs.example("4-add-etcd.ini"), state, _ -> List.of());

    assertThat(order.getLast().name()).isEqualTo(last);
  }
}
