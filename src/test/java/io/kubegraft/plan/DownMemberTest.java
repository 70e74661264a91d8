package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.text.Look;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// One of several members of etcd, or one of several API servers, is down.
final class DownMemberTest {
  private static final Health DOWN = new Health.Unhealthy("https://10.200.70.13:2379: no answer");

  private final Clusters cluster = new Clusters();

  @Test
  void workersAreAddedWhileOneMemberOfThreeIsDownAndTheNoteSaysWhatToDo() {
    cluster.member("etcd2", 12).member("etcd3", 33, false, DOWN);
    cluster.seen("k8s-node6", 16);

    Plan plan = plan(Specs.example("2-add-worker.ini"));

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.steps()).extracting(Step::id).contains("join/k8s-node6", "verify/k8s-node6");
    assertThat(plan.disruptions()).isEmpty();
    assertThat(plan.notes())
        .extracting(Note::text)
        .anySatisfy(text ->
            assertThat(text)
                .contains("etcd3 at https://10.200.70.33:2380", "no answer", "has quorum")
                .contains("kubegraft remove etcd3 --offline"));
    Operator operator = new Operator(Map.of(), Optional.empty(), "-i hosts.ini", Optional.empty());
    assertThat(
            PlanText.renderWithFiles(plan, new Look(30, false, true, operator), Optional.empty()))
        .contains(
            "Next: kubegraft remove etcd3 --offline -i hosts.ini   # if its machine is gone\n");
  }

  @Test
  void workersAreNotAddedWithoutAQuorum() {
    members(DOWN);
    cluster.member("etcd4", 14, false, DOWN);
    cluster.seen("k8s-node6", 16);

    Plan plan = plan(Specs.example("2-add-worker.ini"));

    assertThat(plan.steps()).isEmpty();
    assertThat(plan.refusals())
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.code()).isEqualTo(Code.ETCD_UNHEALTHY);
          assertThat(refusal.what()).contains("etcd3", "etcd4");
        });
  }

  @Test
  void aNewControlPlaneOrMemberNeedsAllOfEtcdAndTheRefusalNamesTheHostThatIsDown() {
    members(DOWN);
    cluster.seen("k8s-node2", 12).seen("k8s-node3", 13);

    Refusal refusal = plan(Specs.example("4-add-etcd.ini")).refusals().getFirst();

    assertThat(refusal.what()).contains("etcd member etcd3 on k8s-node3").contains("no answer");
    assertThat(refusal.next().inWords(Operator.unknown()).lines().toList())
        .contains("power on k8s-node3")
        .anyMatch(line -> line.startsWith("kubegraft remove k8s-node3 --offline"));
  }

  @Test
  void membersOfAReleaseThatForgetsPromotionsAreNamedWhereMembersAreAdded() {
    for (String release : List.of("3.5.1", "3.5.16", "3.5.19")) {
      assertThat(notes(release, "4-add-etcd.ini"))
          .as(release)
          .anyMatch(it -> it.contains("3.5.32"));
    }
    for (String release : List.of("3.4.23", "3.5.0", "3.5.20", "3.6.1")) {
      assertThat(notes(release, "4-add-etcd.ini"))
          .as(release)
          .noneMatch(it -> it.contains("3.5.32"));
    }
    assertThat(notes("3.5.16", "2-add-worker.ini")).noneMatch(it -> it.contains("3.5.32"));
  }

  private static List<String> notes(String release, String inventory) {
    Clusters old = new Clusters();
    old.members.clear();
    old.etcdVersion = release;
    old.member("etcd1", 11);
    return Planner.plan(Specs.example(inventory), old.state(), old.models(), Scope.everything())
        .notes()
        .stream()
        .map(Note::text)
        .toList();
  }

  private void members(Health third) {
    cluster.member("etcd2", 12);
    cluster.member("etcd3", 13, false, third);
  }

  private Plan plan(ClusterSpec spec) {
    return Planner.plan(spec, cluster.state(), cluster.models(), Scope.everything());
  }
}
