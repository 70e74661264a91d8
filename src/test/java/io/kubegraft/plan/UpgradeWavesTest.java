package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TurnAction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Which nodes are away at the same time.
class UpgradeWavesTest {
  private final UpgradeWorld world = new UpgradeWorld("v1.35.4", 9).has("v1.36.3");

  /// Nodes whose cordons wait for the same steps.
  private List<String> waves() {
    world.atOnce = 5;
    return List.copyOf(
        world.plan("1.36").steps().stream()
            .filter(step -> step.action() instanceof TurnAction.Cordon)
            .collect(
                Collectors.groupingBy(
                    Step::after,
                    LinkedHashMap::new,
                    Collectors.mapping(Step::host, Collectors.joining(" "))))
            .values());
  }

  private void runs(String workload, String... nodes) {
    for (String node : nodes) {
      world.pods.add(
          UpgradeWorld.pod(
              workload + "-" + node,
              node,
              Optional.of(new PodInfo.Owner("OfAnOperator", workload)),
              0));
    }
  }

  @Test
  void oneThenTwoThenAsManyAsWereAskedFor() {
    assertThat(waves())
        .containsExactly("cp-2", "cp-3", "cp-1", "w-1", "w-2 w-3", "w-4 w-5 w-6 w-7 w-8", "w-9");
  }

  @Test
  void aControlPlaneIsAwayAloneAlsoAfterARunThatWasCutOff() {
    world.marked.addAll(List.of("w-4", "w-5", "w-6", "w-7"));
    world.cordoned.addAll(world.marked);

    assertThat(waves()).startsWith("w-4", "w-5 w-6", "w-7", "cp-2", "cp-3", "cp-1");
  }

  @Test
  void nodesTogetherTakeAwayHalfOfAWorkloadAtMost() {
    runs("db", "w-2", "w-3");
    runs("web", "w-5", "w-6", "w-7", "w-8");

    assertThat(waves()).endsWith("w-1", "w-2 w-4", "w-3 w-5 w-6 w-9", "w-7 w-8");
  }

  @Test
  void nodesTogetherTakeAwayNoMoreThanABudgetAllows() {
    runs("web", "w-5", "w-6", "w-7", "w-8");
    world.budgets.add(
        new Occupancy.Budget(
            "default/web", 1, 3, 4, world.pods.stream().map(PodInfo::fullName).toList()));

    assertThat(waves()).endsWith("w-4 w-5 w-9", "w-6", "w-7", "w-8");
  }
}
