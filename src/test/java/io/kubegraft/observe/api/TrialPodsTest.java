package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.trial.TrialAdmission;
import io.kubegraft.observe.host.UnableHost;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.StepList;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class TrialPodsTest extends AgainstFakeApi {
  private static final String PODS = "/api/v1/namespaces/kube-system/pods";
  private static final String JOBS = "/apis/batch/v1/namespaces/kube-system/jobs";

  private static void refuse(String collection) {
    fake.refusing(call ->
        Optional.of(new FakeApi.Refusal(403, 0)).filter(_ -> call.equals("POST " + collection)));
  }

  @Test
  void thePodBelongsToAJobThatEndsByItselfAndStartsNone() {
    assertThat(api.trialPods().create("t", "node6", "pause")).isEmpty();

    assertThat(fake.get(PODS + "/t").at("/metadata/ownerReferences/0/name").asText())
        .isEqualTo("t");
    assertThat(fake.get(JOBS + "/t").path("spec").toString())
        .contains(
            "\"activeDeadlineSeconds\":360", "\"parallelism\":0", "\"ttlSecondsAfterFinished\":0");
  }

  @Test
  void aClusterThatRefusesJobsStillGetsThePod() {
    refuse(JOBS);

    assertThat(api.trialPods().create("t", "node6", "pause")).isEmpty();
    assertThat(fake.paths(PODS)).hasSize(1);
  }

  @Test
  void aLimitRangeThatRefusesNoRequestsGetsAPodWithoutResources() {
    AtomicBoolean first = new AtomicBoolean(true);
    fake.refusing(call ->
        Optional.of(new FakeApi.Refusal(403, 0))
            .filter(_ -> call.equals("POST " + PODS) && first.getAndSet(false)));

    assertThat(api.trialPods().create("t", "node6", "pause")).isEmpty();
    assertThat(fake.get(PODS + "/t").at("/spec/containers/0/resources/limits").isMissingNode())
        .isTrue();
  }

  @Test
  void noDrainMindsItAndTheNextRunDeletesIt() {
    api.trialPods().create("t", "node6", "pause");
    assertThat(api.pods().on("node6")).isEmpty();

    api.trialPods().deleteAll();

    assertThat(fake.paths(PODS)).isEmpty();
    assertThat(fake.paths(JOBS)).isEmpty();
  }

  @Test
  void aPlanSaysThatThePodWouldBeRefusedUnlessThereIsNoTrial() {
    NodeTrial trial = NodeTrial.of(false, Optional.empty());
    assertThat(note(trial)).isEmpty();

    refuse(PODS);

    assertThat(note(trial).orElseThrow().text())
        .contains("rejects the smoke test pod", "403", "--skip-smoke-test");
    assertThat(note(NodeTrial.SKIPPED)).isEmpty();
  }

  private Optional<Note> note(NodeTrial trial) {
    StepList steps = new StepList();
    List<String> none = List.of();
    steps
        .in(Phase.WORKERS)
        .add(
            "node6",
            new Action.VerifyNode("node6", Map.of(), none, none, none, none, none, trial),
            "",
            List.of());
    return TrialAdmission.note(
        steps.all(),
        api.trialPods(),
        new UnableHost() {
          @Override
          public String name() {
            return "node1";
          }

          @Override
          public String must(String script, Duration deadline) {
            return "mirror.example/pause:3.10";
          }
        });
  }
}
