package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PlanDifferenceTest {
  private static final Step RUNTIME = step("k8s-node6", "containerd.service", "waits");
  private static final Step OTHER = step("k8s-node7", "containerd.service", "waits");

  @Test
  void theSameStepsForAnotherReasonOrWithAnotherNoteAreTheSamePlan() {
    Plan now =
        new Plan(
            List.of(step("k8s-node6", "containerd.service", "told otherwise")),
            List.of(),
            List.of(),
            List.of(new Note("a node is NotReady")),
            new TreeSet<>());

    assertThat(PlanDifference.between(plan(RUNTIME), now).isNone()).isTrue();
  }

  @Test
  void whatIsDoneByNowIsOnlyLess() {
    PlanDifference difference = PlanDifference.between(plan(RUNTIME, OTHER), plan(OTHER));

    assertThat(difference.isNone()).isFalse();
    assertThat(difference.isOnlyLess()).isTrue();
    assertThat(difference.lines())
        .containsExactly("no longer needed: k8s-node6: start containerd.service");
  }

  @Test
  void aNewStepOneThatIsDoneOtherwiseAndAHostThatIsLeftOutAreMore() {
    Plan now =
        new Plan(
            List.of(step("k8s-node6", "crio.service", "waits"), OTHER),
            List.of(),
            List.of(new LeftOut("k8s-node8", Code.CLOCK_UNKNOWN, "its clock is off", Next.none())),
            List.of(),
            new TreeSet<>());

    PlanDifference difference = PlanDifference.between(plan(RUNTIME), now);

    assertThat(difference.isOnlyLess()).isFalse();
    assertThat(difference.lines())
        .containsExactly(
            "now skipped: k8s-node8: its clock is off",
            "changed: k8s-node6: start crio.service; before: start containerd.service",
            "new: k8s-node7: start containerd.service");
  }

  @Test
  void manyStepsOfAHostAreToldInOneLineAndManyHostsByTheirNumber() {
    Plan now = PlannedStory.workers(40).plan();

    List<String> lines = PlanDifference.between(plan(), now).lines();

    assertThat(lines).hasSize(21).endsWith("and 20 more");
    assertThat(lines.getFirst()).startsWith("new: k8s-node20: 8 steps, from \"check ");
  }

  @Test
  void aChangeThatNoWordsTellIsAChangeAndToldOnceOfAHost() {
    Plan before = planned("");
    Plan labelled = planned(" node_labels='{\"a\":\"b\"}'");
    Plan known = planned(" access_ip=10.200.70.99");

    List<String> told = PlanDifference.between(before, labelled).lines();
    assertThat(told).hasSize(1);
    assertThat(told.getFirst())
        .startsWith("changed: k8s-node6: kubeadm join")
        .contains("labels a=b; before: kubeadm join");
    List<String> untold = PlanDifference.between(before, known).lines();
    assertThat(untold).hasSize(1);
    assertThat(untold.getFirst())
        .startsWith("changed: k8s-node6: copy ")
        .endsWith("(other files, names, addresses or labels)");
  }

  @Test
  void aReasonToRefuseIsToldFirst() {
    Plan now =
        new Plan(
            List.of(),
            List.of(new Refusal(Code.ETCD_UNHEALTHY, "etcd2 is down", Next.none())),
            List.of(),
            List.of(),
            new TreeSet<>());

    PlanDifference difference = PlanDifference.between(plan(RUNTIME), now);

    assertThat(difference.isOnlyLess()).isFalse();
    assertThat(difference.lines())
        .startsWith("now refused: etcd2 is down")
        .contains("no longer needed: k8s-node6: start containerd.service");
  }

  /// @param variables of the one new worker
  private static Plan planned(String variables) {
    Clusters cluster = new Clusters().read();
    cluster.seen("k8s-node6", 16);
    return Planner.plan(
        Specs.workers(
            "k8s-node4 ip=10.200.70.14",
            "k8s-node5 ip=10.200.70.15",
            "k8s-node6 ip=10.200.70.16" + variables),
        cluster.state(),
        cluster.models(),
        Scope.everything());
  }

  private static Plan plan(Step... steps) {
    return new Plan(List.of(steps), List.of(), List.of(), List.of(), new TreeSet<>());
  }

  private static Step step(String host, String unit, String why) {
    return new StepList()
        .in(Phase.WORKERS)
        .add(host, new Action.StartRuntime(unit), why, List.of());
  }
}
