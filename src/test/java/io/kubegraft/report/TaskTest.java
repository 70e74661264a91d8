package io.kubegraft.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.PlannedStory;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.RecoveryAction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.plan.PlanJson;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class TaskTest {
  private final StepList steps = new StepList();

  @Test
  void whatIsAddedIsCountedByWhatItBecomes() throws JsonProcessingException {
    assertThat(task(PlannedStory.workers(1).plan())).isEqualTo("add 1 worker: k8s-node20");
    assertThat(task(PlannedStory.allAtOnce().plan()))
        .isEqualTo(
            "add 1 worker, 2 control planes, 2 etcd members: k8s-node2, k8s-node3, k8s-node6");
  }

  @Test
  void aControlPlaneThatIsRemovedIsNotCalledAWorker() throws JsonProcessingException {
    does("k8s-node1", new RemovalAction.RemoveMember("etcd1", "1", "https://a:2380", false, false));
    does("k8s-node1", new RemovalAction.DeleteNode("k8s-node1", true, "ca"));
    does("k8s-node3", new RemovalAction.ForgetNode("k8s-node3", true));
    does("k8s-node5", new RemovalAction.DeleteNode("k8s-node5", false, "ca"));
    does("k8s-node2", new EtcdAction.PeerList(List.of("etcd2=https://b:2380")));

    assertThat(task())
        .isEqualTo(
            "remove 1 worker, 2 control planes, 1 etcd member: k8s-node1, k8s-node3, k8s-node5");
  }

  @Test
  void ofAMemberWhoseNodeStaysNoOtherHostIsNamed() throws JsonProcessingException {
    does("k8s-node3", new RemovalAction.RemoveMember("etcd3", "3", "https://c:2380", true, false));
    does("k8s-node2", new EtcdAction.PeerList(List.of("etcd2=https://b:2380")));

    assertThat(task()).isEqualTo("remove 1 etcd member: k8s-node3");
  }

  @Test
  void aHostThatTakesThePlaceOfAnotherStandsBesideIt() throws JsonProcessingException {
    does("k8s-node20", join());
    does("k8s-node5", new RemovalAction.DeleteNode("k8s-node5", false, "ca"));

    assertThat(task()).isEqualTo("add 1 worker: k8s-node20; remove 1 worker: k8s-node5");
  }

  @Test
  void aHostThatComesBackIsReplaced() throws JsonProcessingException {
    does("k8s-node20", new RemovalAction.ForgetNode("k8s-node20", false));
    does("k8s-node20", join());

    assertThat(task()).isEqualTo("replace 1 worker: k8s-node20");
  }

  @Test
  void aRecoveryNamesTheHostThatGoesOn() throws JsonProcessingException {
    does("k8s-node1", new RecoveryAction.StandAside("/var/lib/etcd"));
    does(
        "k8s-node2",
        new RecoveryAction.BecomeAlone(
            "etcd2", "https://b:2380", "https://b:2379", "/var/lib/etcd", 7));

    assertThat(task()).isEqualTo("recover etcd: k8s-node2");
  }

  private static Action join() {
    return PlannedStory.workers(1).plan().steps().stream()
        .map(Step::action)
        .filter(Action.Join.class::isInstance)
        .findFirst()
        .orElseThrow();
  }

  private void does(String host, Action action) {
    steps.in(Phase.WORKERS).add(host, action, "", List.of());
  }

  private String task() throws JsonProcessingException {
    return task(new Plan(steps.all(), List.of(), List.of(), List.of(), new TreeSet<>()));
  }

  private static String task(Plan plan) throws JsonProcessingException {
    String document = PlanJson.render(plan, Operator.unknown(), Optional.empty());
    return Task.of(new ObjectMapper().readTree(document)).withHosts();
  }
}
