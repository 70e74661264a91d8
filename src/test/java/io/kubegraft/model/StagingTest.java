package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.stage.Staging;
import io.kubegraft.plan.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// `--stage` of whatever the real planners make of clusters of many shapes.
class StagingTest {
  @Test
  void theClusterNoticesNothingAndNoHostGetsAKey() {
    Set<String> kinds = new TreeSet<>();
    for (Function<Random, Task> tasks :
        List.<Function<Random, Task>>of(Task::grow, Task::replace, Task::upgrade)) {
      for (int seed = 1; seed <= 60; seed++) {
        Task task = tasks.apply(new Random(new SplittableRandom(seed).nextLong()));
        task.planner()
            .get()
            .ifPresent(whole ->
                staged(task.cluster(), whole)
                    .steps()
                    .forEach(step -> kinds.add(step.action().kind())));
      }
    }

    assertThat(kinds)
        .contains("stage", "files", "node-programs", "images", "release", "programs", "staged")
        .isSubsetOf(
            "stage",
            "prepare",
            "packages",
            "files",
            "runtime",
            "images",
            "node-programs",
            "release",
            "programs",
            "staged");
  }

  private static Plan staged(ModelCluster cluster, Task.Planned whole) {
    Plan plan = Staging.plan(whole.plan(), cluster.spec(), whole.state().orElseThrow());
    assertThat(plan.refusals()).isEqualTo(whole.plan().refusals());
    assertThat(plan.disruptions()).isEmpty();
    assertThat(plan.isWatched()).as("the watch writes to the cluster").isFalse();
    assertThat(plan.parts()).as("a second release would delete the first").hasSizeLessThan(2);
    for (Step step : plan.steps()) {
      assertThat(step.action().writes())
          .noneMatch(file -> file.path().matches("/etc/(kubernetes|ssl|etcd).*"));
      assertThat(step.after().isEmpty())
          .as("%s waits for nothing", step.id())
          .isEqualTo(step.action().kind().matches("stage|release"));
    }
    return plan;
  }

  @Test
  void aHostThatTheClusterHasIsNeverPrepared() {
    int tried = 0;
    for (int seed = 1; seed <= 60; seed++) {
      Random random = new Random(new SplittableRandom(seed).nextLong());
      Task task = Task.grow(random);
      Task.Planned first = task.planner().get().orElseThrow();
      ModelRun run =
          new ModelRun(task.cluster(), first.plan(), first.state(), Set.of(), new ArrayList<>());
      run.killAt(1 + first.plan().steps().size());
      run.carryOut(random);
      Task.Planned rest = task.planner().get().orElseThrow();

      assertThat(staged(task.cluster(), rest).steps())
          .noneMatch(step -> task.cluster().machine(step.host()).registered);
      tried +=
          rest.plan().newcomers().stream().anyMatch(host -> task.cluster().machine(host).registered)
              ? 1
              : 0;
    }
    assertThat(tried).isPositive();
  }
}
