package io.kubegraft.plan.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.TurnGoal;
import io.kubegraft.run.SmallPlans;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CheckScheduleTest {
  private static final ClusterState STATE = new Clusters().state();

  private static CheckSchedule schedule(Plan plan) {
    return new CheckSchedule(plan, STATE, host -> host);
  }

  @Test
  void aJoiningWorkerHasNoChecksEvenIfItsKubeletRestarts() {
    StepList steps = new StepList();
    Step restart =
        steps
            .in(Phase.WORKERS)
            .add(
                "w",
                new Action.FollowSiblings("https://localhost:6443", Map.of(), List.of()),
                new Disruption.Restarts("kubelet", "w"),
                "",
                List.of());
    Action admit =
        new Action.VerifyNode(
            "w",
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            NodeTrial.SKIPPED);
    Plan plan =
        SmallPlans.of(restart, steps.in(Phase.FINISH).add("w", admit, "", List.of(restart)));

    assertThat(schedule(plan).withFinalCheck()).isEqualTo(plan);
  }

  @Test
  void theFinalCheckWaitsForEveryStepAndChangesNoHost() {
    Plan plan = RollingOrder.of(RollingOrderTest.restarts(8), _ -> true);

    Plan checked = schedule(plan).withFinalCheck();

    assertThat(Plans.before(checked, "check-cluster/k8s-node1"))
        .containsAll(plan.steps().stream().map(Step::id).toList());
    assertThat(checked.changed()).isEqualTo(plan.changed()).doesNotContain("k8s-node1");
  }

  @Test
  void aTurnIsCheckedOnceAfterItsUncordon() {
    StepList steps = new StepList();
    TurnGoal goal = new TurnGoal.Reboot();
    StepList.Section turn = steps.in(Phase.REBOOT);
    turn.add("w", new TurnAction.Cordon("w", goal), "", List.of());
    turn.add("w", new Action.Recheck(), new Disruption.Restarts("the system", "w"), "", List.of());
    turn.add(
        "w",
        new TurnAction.Uncordon("w", goal, List.of(), List.of(), NodeTrial.SKIPPED),
        "",
        List.of());

    CheckSchedule schedule = schedule(SmallPlans.of(steps.all().toArray(Step[]::new)));

    assertThat(steps.all()).allMatch(schedule::opens);
    assertThat(steps.all().stream().filter(schedule::closes))
        .containsExactly(steps.all().getLast());
  }
}
