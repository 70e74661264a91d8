package io.kubegraft.plan.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.Runner;
import io.kubegraft.run.SmallPlans;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollingOrderTest {
  /// Steps for the workers w0, w1 and so on that wait for nothing, as a renewal plans them.
  static Plan restarts(int workers) {
    StepList steps = new StepList();
    for (int n = 0; n < workers; n++) {
      CertificateAction.Batch batch = CertificateAction.Batch.restarting(List.of("kubelet"));
      steps
          .in(Phase.NODE_CERTIFICATES)
          .add(
              "w" + n,
              new CertificateAction.Renew(batch, List.of(), false),
              batch.disruption("w" + n),
              "",
              List.of());
    }
    return SmallPlans.of(steps.all().toArray(Step[]::new));
  }

  @Test
  void oneNodeGoesFirstAndEachWaveWaitsForTheOneBefore() {
    Plan plan = RollingOrder.of(restarts(8), _ -> true);

    assertThat(Plans.step(plan, "renew/w0").after()).isEmpty();
    assertThat(Plans.step(plan, "renew/w5").after()).containsExactly("renew/w0");
    assertThat(Plans.step(plan, "renew/w7").after())
        .containsExactly("renew/w1", "renew/w2", "renew/w3", "renew/w4", "renew/w5");
    assertThat(Plans.before(plan, "recheck/w0")).contains("renew/w0", "renew/w7");
  }

  @Test
  void aNodeThatIsDownNeitherWaitsNorIsWaitedFor() {
    Plan plan = RollingOrder.of(restarts(4), host -> !Set.of("w0", "w2").contains(host));

    assertThat(Plans.step(plan, "renew/w1").after()).isEmpty();
    assertThat(Plans.step(plan, "renew/w2").after()).isEmpty();
    assertThat(Plans.step(plan, "renew/w3").after()).containsExactly("renew/w1");
  }

  @ParameterizedTest
  @CsvSource({"w0, 1", "w3, 6"})
  void afterAFailureNoLaterWaveBegins(String failing, int tried) {
    Set<String> disturbed = ConcurrentHashMap.newKeySet();
    Runner runner =
        new Runner(
            step ->
                Work.of(_ -> {
                  disturbed.add(step.id());
                  if (step.host().equals(failing)) {
                    throw new StepException(
                        Code.UNSTABLE, "the kubelet is not running", Next.none());
                  }
                  return "";
                }),
            new Lanes(() -> Duration.ZERO),
            20,
            Optional::empty,
            _ -> {},
            _ -> {});

    Map<String, Runner.HostEnd> ends = runner.run(RollingOrder.of(restarts(12), _ -> true));

    assertThat(disturbed).hasSize(tried);
    assertThat(ends.values()).filteredOn(Runner.HostEnd.GRAFTED::equals).hasSize(tried - 1);
  }
}
