package io.kubegraft.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.TurnGoal;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.view.run.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Hosts that are upgraded one after the other: whose failure stops whom.
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TurnsTest {
  private static final String VERSION = "v1.36.3";

  private static Plan twoNodesAndTheNextVersion() {
    StepList steps = new StepList();
    List<Step> all = new ArrayList<>();
    List<Step> last = List.of();
    for (String host : List.of("w-1", "w-2")) {
      Step cordon =
          steps
              .in(Phase.WORKERS)
              .add(host, new TurnAction.Cordon(host, new TurnGoal.Upgrade(VERSION)), "", last);
      Step drain =
          steps
              .in(Phase.WORKERS)
              .add(
                  host,
                  new TurnAction.Drain(
                      host, new TurnGoal.Upgrade(VERSION), new Eviction(false, false, 1)),
                  "",
                  List.of(cordon));
      Step kubelet =
          steps
              .in(Phase.WORKERS)
              .add(
                  host,
                  new UpgradeAction.Kubelet(host, VERSION, List.of(), List.of()),
                  "",
                  List.of(drain));
      last =
          List.of(
              steps
                  .in(Phase.WORKERS)
                  .add(
                      host,
                      new TurnAction.Uncordon(
                          host,
                          new TurnGoal.Upgrade(VERSION),
                          List.of(),
                          List.of(),
                          NodeTrial.SKIPPED),
                      "",
                      List.of(kubelet)));
      all.addAll(last);
    }
    Step plane =
        steps
            .in(Phase.WORKERS)
            .add(
                "cp-1",
                new UpgradeAction.ControlPlane("cp-1", "v1.37.1", "kubeadm", true, false),
                "",
                all);
    all.add(plane);
    steps
        .in(Phase.WORKERS)
        .add("w-2", new TurnAction.Cordon("w-2", new TurnGoal.Upgrade("v1.37.1")), "", all);
    return new Plan(steps.all(), List.of(), List.of(), List.of(), new TreeSet<>());
  }

  private static List<String> done(String failing) {
    return done(failing, Code.DRAIN);
  }

  private static List<String> done(String failing, Code how) {
    List<String> done = new ArrayList<>();
    new Runner(
            step ->
                new Work() {
                  @Override
                  public String act(Progress progress) {
                    if (step.id().equals(failing)) {
                      throw new StepException(how, "a budget", Next.none());
                    }
                    return "done";
                  }

                  @Override
                  public void verify(Progress progress) {}
                },
            new Lanes(() -> Duration.ZERO),
            4,
            Optional::empty,
            _ -> {},
            event -> {
              if (event instanceof Event.StepDone(var _, Step step, var _, var _, var _)) {
                done.add(step.id());
              }
            })
        .run(twoNodesAndTheNextVersion());
    return done;
  }

  @Test
  void aNodeThatCannotBeDrainedIsSetAsideAndTheNextOneGoesOn() {
    assertThat(done("drain/w-1"))
        .containsExactly(
            "cordon/w-1", "cordon/w-2", "drain/w-2", "new-kubelet/w-2", "uncordon/w-2");
  }

  /// What fails on one node fails on the next as well.
  @Test
  void afterAKubeletThatDidNotComeUpNoOtherIsTouched() {
    assertThat(done("new-kubelet/w-1")).containsExactly("cordon/w-1", "drain/w-1");
  }

  @Test
  void theNextVersionWaitsForEveryNode() {
    assertThat(done("drain/w-2"))
        .doesNotContain("control-plane/cp-1", "cordon/w-2/2")
        .contains("uncordon/w-1");
    assertThat(done("none")).endsWith("control-plane/cp-1", "cordon/w-2/2");
  }

  @Test
  void afterADrainThatLeftWorkloadsUnwellNoOtherNodeIsTouched() {
    assertThat(done("drain/w-1", Code.UPGRADE_WORKLOADS)).containsExactly("cordon/w-1");
  }
}
