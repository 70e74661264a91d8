package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.Step;
import io.kubegraft.run.Event;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.PastTimes;
import io.kubegraft.run.Runner;
import io.kubegraft.run.TimeWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/// `--until`, with the real planner and runner, on a clock that only steps move.
class UpgradeUntilTest {
  private UpgradeWorld world = new UpgradeWorld("v1.35.4").has("v1.36.3");
  private final List<String> done = new ArrayList<>();

  /// By id, how many minutes a step takes; all others take none.
  private final Map<String, Integer> minutes = new HashMap<>();

  private PastTimes past = PastTimes.none();
  private Instant now = Instant.EPOCH;

  private Map<String, Runner.HostEnd> runFor(int window) {
    Plan plan = world.plan("1.36");
    TimeWindow until = new TimeWindow(plan, past, now.plus(Duration.ofMinutes(window)), () -> now);
    return new Runner(
            step -> work(step, until),
            new Lanes(() -> Duration.ZERO),
            1,
            Optional::empty,
            _ -> {},
            _ -> {})
        .run(plan, until, Executors.newSingleThreadExecutor());
  }

  private Work work(Step step, TimeWindow until) {
    return new Work() {
      @Override
      public String act(Progress progress) {
        Duration took = Duration.ofMinutes(minutes.getOrDefault(step.id(), 0));
        now = now.plus(took);
        until.accept(new Event.StepDone(now, step, true, "", took));
        done.add(step.id());
        return "";
      }

      @Override
      public void verify(Progress progress) {}
    };
  }

  @Test
  void whereAllFitsAllIsDone() {
    assertThat(runFor(10).values()).containsOnly(Runner.HostEnd.GRAFTED);
  }

  @Test
  void noControlPlaneBeginsUnlessAllOfThemFit() {
    assertThat(runFor(3).values()).containsOnly(Runner.HostEnd.STOPPED);
    assertThat(done).contains("images/w-3").noneMatch(id -> id.matches("(snapshot|control).*"));
  }

  @Test
  void inALargeClusterTheRolloutOfKubeProxyMustFitToo() {
    world = new UpgradeWorld("v1.35.4", 150).has("v1.36.3");
    world.check = Optional.of("./smoke-test");

    runFor(10);

    assertThat(done).contains("images/w-3").doesNotContain("control-plane/cp-2");
  }

  @Test
  void whatStepsTookInEarlierRunsCounts() {
    past = new PastTimes(Map.of("control-plane", Duration.ofMinutes(3)), 1);

    runFor(10);

    assertThat(done).doesNotContain("control-plane/cp-2");
  }

  @Test
  void afterASlowControlPlaneNoneBeginsThatWouldEndTooLate() {
    minutes.put("control-plane/cp-2", 6);

    runFor(10);

    assertThat(done).endsWith("control-plane/cp-2");
  }

  @Test
  void aNodeThatWasBegunServesAgainAndIsCheckedHoweverLateItIs() {
    world.check = Optional.of("./smoke-test");
    minutes.put("drain/w-1", 60);

    runFor(10);

    assertThat(done).endsWith("drain/w-1", "new-kubelet/w-1", "uncordon/w-1", "check/w-1");
  }

  @Test
  void theFirstEvictionIsNotExpectedToBeAsQuickAsInTheLab() {
    world.pods.add(
        UpgradeWorld.pod("web", "w-1", Optional.of(new PodInfo.Owner("ReplicaSet", "web")), 1));
    minutes.put("release/cp-1", 9);
    past = new PastTimes(Map.of("control-plane", Duration.ZERO), 1);

    runFor(10);

    assertThat(done).endsWith("uncordon/cp-1");
  }
}
