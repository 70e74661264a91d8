package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.grow.HostsToRead;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.node.Capacity;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Step;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A cluster where whatever looks at each pair of nodes takes minutes.
@Tag("integration")
class LargePlanTest {
  private static final int WORKERS = 10_000;

  private final Clusters cluster = new Clusters();

  @Test
  @Timeout(120)
  void aWorkerIsPlannedAmongManyThousands() {
    IntStream.range(100, WORKERS).forEach(i -> cluster.node("w" + i, i, Map.of(), List.of()));
    cluster.seen("k8s-node6", 16);
    ClusterSpec spec =
        Specs.workers(
            Stream.concat(
                    Stream.of("k8s-node4", "k8s-node5", "k8s-node6 ip=10.200.70.16"),
                    IntStream.range(100, WORKERS).mapToObj(i -> "w" + i))
                .toArray(String[]::new));

    assertThat(HostsToRead.first(spec, cluster.state(), Scope.everything()))
        .containsExactlyInAnyOrder("k8s-node1", "k8s-node6");
    assertThat(HostsToRead.then(spec, cluster.state(), Scope.everything()).nodes())
        .isEqualTo(Set.of("k8s-node4"));
    assertThat(Planner.plan(spec, cluster.state(), cluster.models(), Scope.everything()).steps())
        .extracting(Step::id)
        .contains("join/k8s-node6", "verify/k8s-node6");
  }

  @Test
  @Timeout(120)
  void anUpgradeOfManyThousandsIsPlannedWithRoomForThePodsOfEach() {
    UpgradeWorld world = new UpgradeWorld("v1.35.4", WORKERS).has("v1.36.3");
    world.kubelets.keySet().stream()
        .filter(node -> node.startsWith("w-"))
        .flatMap(node -> IntStream.range(0, 10).mapToObj(i -> pod("web" + i, node)))
        .forEach(world.pods::add);

    assertThat(world.plan("1.36").steps())
        .extracting(Step::id)
        .contains("uncordon/w-1", "uncordon/w-" + WORKERS);
  }

  @Test
  @Timeout(120)
  void roomIsFoundForThousandsOfPodsAmongManyThousandsOfNodes() {
    IntStream.range(100, WORKERS).forEach(i -> cluster.node("w" + i, i, Map.of(), List.of()));
    Map<String, Resources> room = new HashMap<>();
    cluster
        .state()
        .nodes()
        .forEach(node -> room.put(node.name(), new Resources(4_000, 8L << 30, 10)));
    List<PodInfo> pods =
        IntStream.range(0, 4_000).mapToObj(i -> pod("web" + i, "w" + (100 + i % 40))).toList();
    Set<String> leaving = pods.stream().map(PodInfo::node).collect(Collectors.toSet());

    assertThat(Capacity.without(new Occupancy(pods, room, List.of()), cluster.state(), leaving))
        .isEmpty();
  }

  private static PodInfo pod(String name, String node) {
    return new PodInfo(
        "default",
        name,
        name,
        node,
        Optional.of(new PodInfo.Owner("ReplicaSet", "web")),
        false,
        false,
        List.of(),
        List.of(),
        new Resources(100, 64L << 20, 1),
        Set.of(),
        Map.of(),
        Set.of(),
        List.of());
  }
}
