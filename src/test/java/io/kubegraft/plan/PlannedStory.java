package io.kubegraft.plan;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Eviction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Plans as the planner makes them for the starting cluster, for tests of what comes after it.
public record PlannedStory(ClusterSpec spec, ClusterState state, Plan plan) {
  /// From one control plane and member to three of both, and a worker.
  public static PlannedStory allAtOnce() {
    Clusters cluster = new Clusters().read();
    cluster.seen("k8s-node2", 12).seen("k8s-node3", 13).seen("k8s-node6", 16);
    return of(Specs.example("4-add-etcd.ini"), cluster);
  }

  /// @param count new workers, from `k8s-node20` on
  public static PlannedStory workers(int count) {
    Clusters cluster = new Clusters().read();
    String[] lines =
        IntStream.concat(IntStream.of(4, 5), IntStream.range(20, 20 + count))
            .mapToObj(i -> "k8s-node" + i + " ip=10.200.70." + (i < 10 ? i + 10 : i))
            .toArray(String[]::new);
    IntStream.range(20, 20 + count).forEach(i -> cluster.seen("k8s-node" + i, i));
    return of(Specs.workers(lines), cluster);
  }

  /// One of two workers leaves.
  public static PlannedStory removal() {
    Clusters cluster = new Clusters().read();
    cluster.seen(
        "k8s-node5",
        15,
        facts -> {
          facts.kubeletCa = Optional.of(Sample.CA);
          facts.files.add("/etc/kubernetes/kubelet.conf");
        });
    ClusterSpec spec = Specs.example("1-start.ini");
    RemovalRequest leavers =
        new RemovalRequest(
            List.of("k8s-node5"),
            RemovalRequest.Part.ALL,
            new Eviction(false, false, 300),
            RemovalRequest.Accepted.NOTHING,
            false);
    Occupancy empty = new Occupancy(List.of(), Map.of(), List.of());
    return new PlannedStory(
        spec,
        cluster.state(),
        Removal.plan(spec, cluster.state(), empty, HostReferences.NONE, leavers));
  }

  private static PlannedStory of(ClusterSpec spec, Clusters cluster) {
    ClusterState state = cluster.state();
    Plan plan = Planner.plan(spec, state, cluster.models(), Scope.everything());
    if (plan.steps().isEmpty()) {
      throw new AssertionError("nothing is planned: " + plan);
    }
    return new PlannedStory(spec, state, plan);
  }

  /// Three control planes and three workers, from v1.35.4 to v1.36.3.
  public static PlannedStory upgrade() {
    UpgradeWorld world = new UpgradeWorld("v1.35.4").has("v1.36.3");
    Plan plan = world.plan("1.36");
    return new PlannedStory(world.spec, world.cluster.state(), plan);
  }
}
