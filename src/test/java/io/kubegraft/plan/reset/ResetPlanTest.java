package io.kubegraft.plan.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.etcd.SnapshotSource;
import io.kubegraft.cluster.node.ClusterTies;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.operation.reset.Reset;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.session.Confirmation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResetPlanTest {
  private static final String OTHER_CA = "ffff" + Sample.CA.substring(4);
  private static final String UID = "15642168-7c1e-4b0a-9d55-0123456789ab";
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
  private final SortedMap<String, SnapshotSource> members = new TreeMap<>();
  private Optional<String> uid = Optional.empty();
  private Optional<String> recordedId = Optional.empty();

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
    return new ResetPlan(findings());
  }

  private ResetFindings findings() {
    return new ResetFindings(
        new CertificateSurvey(0, new TreeMap<>(), new TreeMap<>()),
        new HostAnswers<>(hosts, unread),
        Optional.empty(),
        Optional.empty(),
        members,
        uid,
        recordedId,
        SPEC);
  }

  @Test
  void controlPlanesAreCleanedOnlyWhenAllTheyIdentifyIsGone() {
    Plan plan = planner().plan(true);

    assertThat(planner().name()).isEqualTo("prod");
    assertThat(plan.leavers()).containsExactly("cp-1", "cp-2", "db", "worker");
    assertThat(Plans.before(plan, "etcd-delete/db"))
        .contains("clean/worker", "stop/cp-1", "stop/cp-2");
    assertThat(Plans.before(plan, "clean/cp-2")).contains("etcd-delete/db", "etcd-delete/cp-1");
  }

  private void responds(String host, boolean seesLeader) {
    members.put(
        host, new SnapshotSource(host, "https://" + host + ":2379", seesLeader, Optional.of(UID)));
  }

  private static List<String> ids(Plan plan, String kind) {
    return plan.steps().stream().map(Step::id).filter(id -> id.startsWith(kind + "/")).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noOtherPodStopsUntilAllNodesHaveUnmountedNfsAndThenCsi(boolean withWorker) {
    if (!withWorker) {
      hosts.remove("worker");
    }
    Plan plan = planner().plan(true);

    assertThat(ids(plan, "unmount-nfs")).hasSize(withWorker ? 3 : 2);
    assertThat(ids(plan, "unmount-csi")).hasSize(withWorker ? 3 : 2);
    for (String id : ids(plan, "unmount-csi")) {
      assertThat(Plans.before(plan, id)).containsAll(ids(plan, "unmount-nfs"));
    }
    for (String kind : List.of("clean", "stop", "etcd-delete")) {
      for (String id : ids(plan, kind)) {
        assertThat(Plans.before(plan, id)).containsAll(ids(plan, "unmount-csi"));
      }
    }
  }

  @Test
  void nothingStopsBeforeTheSnapshotAndTheRecordedId() {
    responds("cp-1", false);
    responds("db", true);
    Plan plan = planner().plan(true);

    assertThat(plan.steps())
        .filteredOn(step -> step.action().has(Effect.StopsComponents.class))
        .isNotEmpty()
        .allSatisfy(step ->
            assertThat(Plans.before(plan, step.id()))
                .contains("snapshot/db", "record-id/cp-1", "record-id/cp-2"));
  }

  @Test
  void aPlanWithoutASnapshotSaysSo() {
    assertThat(planner().plan(true).notes().toString())
        .contains("no etcd snapshot is taken, because no member responds");

    responds("cp-1", false);
    assertThat(ids(planner().plan(true), "snapshot")).containsExactly("snapshot/cp-1");
    assertThat(ids(planner().plan(false), "snapshot")).isEmpty();
    assertThat(planner().plan(false).notes().toString()).contains("no etcd snapshot is taken");
  }

  @Test
  void theIdComesFromTheApiOrEtcdAndOnlyThenFromAnEarlierRun() {
    assertThat(planner().nameWithId()).isEqualTo("prod");
    recordedId = Optional.of("0badc0de");
    assertThat(planner().nameWithId()).isEqualTo("prod-0badc0de");
    responds("db", true);
    assertThat(planner().nameWithId()).isEqualTo("prod-15642168");
    members.clear();
    uid = Optional.of(UID);
    assertThat(planner().nameWithId()).isEqualTo("prod-15642168");
    assertThat(planner().plan(true).notes().toString()).contains("the cluster prod-15642168");
  }

  @ParameterizedTest
  @CsvSource({"prod-15642168, true", "prod, true", "prod-0badc0de, false", "15642168, false"})
  void theNameConfirmsWithItsOwnIdOrWithoutAny(String option, boolean confirms) {
    uid = Optional.of(UID);
    var asked = (Confirmation.Name) new Reset(true).confirmation(findings());

    assertThat(asked.name()).isEqualTo("prod-15642168");
    assertThat(asked.isConfirmedBy(option)).isEqualTo(confirms);
  }

  @Test
  void aNodeOrAMemberOfAnotherClusterIsRefused() {
    hosts.put("worker", host(OTHER_CA, false, ""));
    hosts.put("db", host("", false, "theirs"));
    Plan plan = planner().plan(true);

    assertThat(plan.refusals())
        .extracting(it -> it.what().split(" ", -1)[0])
        .containsExactly("db", "worker");
    assertThat(plan.steps()).isEmpty();
  }

  @Test
  void aSecondRunDoesNotAdoptAnotherCluster() {
    hosts.replaceAll((_, _) -> host("", false, ""));
    hosts.put("db", host(OTHER_CA, true, "ours"));

    assertThat(planner().plan(true).refusals()).hasSize(1);
  }

  @Test
  void anUnreachableHostIsRefused() {
    hosts.remove("db");
    unread.put("db", new Problem(Code.SSH_UNREACHABLE, "no route", Next.none()));

    assertThat(planner().plan(true).refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.SSH_UNREACHABLE);
  }

  @Test
  void theNameIsNotAskedForOnceItIsGoneWithAllData() {
    assertThat(planner().isAlreadyDestroyed()).isFalse();
    hosts.replaceAll((_, _) -> host("", false, ""));
    hosts.put("cp-2", host(Sample.CA, false, ""));

    assertThat(planner().isAlreadyDestroyed()).isTrue();
    assertThat(planner().plan(true).leavers()).containsExactly("cp-2");
  }

  @Test
  void controlPlanesOfTwoClustersAreRefused() {
    hosts.put("cp-2", host(OTHER_CA, true, ""));

    assertThat(planner().plan(true).refusals())
        .singleElement()
        .satisfies(it -> assertThat(it.what()).contains("different clusters"));
  }

  @Test
  void blankHostsLeaveNothingToDo() {
    hosts.replaceAll((_, _) -> host("", false, ""));

    assertThat(planner().plan(true).nothingToDo()).isTrue();
  }
}
