package io.kubegraft.plan.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.node.ClusterTies;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ResetPlanTest {
  private static final String OTHER_CA = "ffff" + Sample.CA.substring(4);
  private static final ClusterSpec SPEC =
      Specs.of(
          """
          [kube_control_plane]
          cp-1
          cp-2
          [etcd]
          cp-1
          db
          [kube_node]
          worker
          """);

  private final SortedMap<String, ResetFindings.Found> hosts =
      new TreeMap<>(
          Map.of(
              "cp-1", host(Sample.CA, true, "ours"),
              "cp-2", host(Sample.CA, true, ""),
              "db", host("", false, "ours"),
              "worker", host(Sample.CA, false, "")));

  private final SortedMap<String, Problem> unread = new TreeMap<>();

  /// @param ca empty if it is no node; likewise `memberCa` if it is no member
  private static ResetFindings.Found host(String ca, boolean controlPlane, String memberCa) {
    return new ResetFindings.Found(
        Sample.facts(it -> {
          it.kubeletCa = Optional.of(ca).filter(_ -> !ca.isEmpty());
          it.etcdData = !memberCa.isEmpty();
          it.files = memberCa.isEmpty() ? List.of() : List.of("/etc/etcd.env");
        }),
        new ClusterTies(
            Optional.of("prod").filter(_ -> controlPlane),
            Optional.of("ours").filter(_ -> controlPlane),
            Optional.of(memberCa).filter(_ -> !memberCa.isEmpty()),
            !memberCa.isEmpty()));
  }

  private ResetPlan planner() {
    return new ResetPlan(
        new ResetFindings(
            new CertificateSurvey(0, new TreeMap<>(), new TreeMap<>()),
            new HostAnswers<>(hosts, unread),
            Optional.empty(),
            Optional.empty(),
            SPEC));
  }

  @Test
  void controlPlanesAreCleanedOnlyWhenAllTheyIdentifyIsGone() {
    Plan plan = planner().plan();

    assertThat(planner().name()).isEqualTo("prod");
    assertThat(plan.leavers()).containsExactly("cp-1", "cp-2", "db", "worker");
    assertThat(Plans.before(plan, "etcd-delete/db"))
        .contains("clean/worker", "stop/cp-1", "stop/cp-2");
    assertThat(Plans.before(plan, "clean/cp-2")).contains("etcd-delete/db", "etcd-delete/cp-1");
  }

  @Test
  void aNodeOrAMemberOfAnotherClusterIsRefused() {
    hosts.put("worker", host(OTHER_CA, false, ""));
    hosts.put("db", host("", false, "theirs"));
    Plan plan = planner().plan();

    assertThat(plan.refusals())
        .extracting(it -> it.what().split(" ", -1)[0])
        .containsExactly("db", "worker");
    assertThat(plan.steps()).isEmpty();
  }

  @Test
  void aSecondRunDoesNotAdoptAnotherCluster() {
    hosts.replaceAll((_, _) -> host("", false, ""));
    hosts.put("db", host(OTHER_CA, true, "ours"));

    assertThat(planner().plan().refusals()).hasSize(1);
  }

  @Test
  void anUnreachableHostIsRefused() {
    hosts.remove("db");
    unread.put("db", new Problem(Code.SSH_UNREACHABLE, "no route", Next.none()));

    assertThat(planner().plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.SSH_UNREACHABLE);
  }

  @Test
  void theNameIsNotAskedForOnceItIsGoneWithAllData() {
    assertThat(planner().isAlreadyDestroyed()).isFalse();
    hosts.replaceAll((_, _) -> host("", false, ""));
    hosts.put("cp-2", host(Sample.CA, false, ""));

    assertThat(planner().isAlreadyDestroyed()).isTrue();
    assertThat(planner().plan().leavers()).containsExactly("cp-2");
  }

  @Test
  void controlPlanesOfTwoClustersAreRefused() {
    hosts.put("cp-2", host(OTHER_CA, true, ""));

    assertThat(planner().plan().refusals())
        .singleElement()
        .satisfies(it -> assertThat(it.what()).contains("different clusters"));
  }

  @Test
  void blankHostsLeaveNothingToDo() {
    hosts.replaceAll((_, _) -> host("", false, ""));

    assertThat(planner().plan().nothingToDo()).isTrue();
  }
}
