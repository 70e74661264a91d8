package io.kubegraft.plan.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.EtcdSurvey;
import io.kubegraft.cluster.etcd.EtcdSurvey.Found;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.RecoveryAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Three hosts, each control plane and etcd member.
class RecoveryTest {
  private static final Found OFF = new Found.Silent("no response within 3.5 s: is it powered off?");

  private final SequencedMap<String, Found> hosts = new TreeMap<>();
  private Optional<EtcdRemains.Aside> aside = Optional.empty();
  private List<String> apiServerAsks = List.of("client-u1", "client-u2", "client-u3");

  @Test
  void oneOfThreeGoesOnAloneAndItsApiServerFollows() {
    hosts.put("k8s-node1", OFF);
    hosts.put("k8s-node2", read(2, data(21)));
    hosts.put("k8s-node3", OFF);

    Recovery recovery = judged();

    assertThat(recovery.refusals()).isEmpty();
    assertThat(recovery.home()).contains("k8s-node2");
    assertThat(recovery.steps())
        .extracting(Step::id)
        .containsExactly("copy-data/k8s-node2", "alone/k8s-node2", "follow/k8s-node2");
    assertThat(recovery.steps().get(1).after()).containsExactly("copy-data/k8s-node2");
    assertThat(recovery.notes().getFirst().text())
        .startsWith("k8s-node1, k8s-node3 must stay off permanently.")
        .contains("Erase their disks");
    assertThat(recovery.then().inWords(Operator.unknown()))
        .startsWith("kubegraft remove k8s-node1 k8s-node3 --offline")
        .contains("\nkubegraft apply");
  }

  @Test
  void whileEnoughMembersHaveTheirDataTheyAreStartedAndNothingIsRecovered() {
    hosts.put("k8s-node1", OFF);
    hosts.put("k8s-node2", read(2, data(21)));
    hosts.put("k8s-node3", read(3, data(20)));

    assertRefused(Code.RECOVERY, "quorum can be regained without data loss");
    assertThat(judged().refusals().getFirst().next().inWords(Operator.unknown()))
        .contains("ssh k8s-node2 'systemctl start etcd;", "ssh k8s-node3 'systemctl start etcd;");
  }

  @Test
  void corruptDataCountsAsLost() {
    var corrupt =
        Optional.of(
            new EtcdRemains.Data(
                1,
                9,
                Optional.of(30L),
                0,
                false,
                false,
                false,
                false,
                Optional.of("its data is corrupt")));
    hosts.put("k8s-node1", read(1, corrupt, snapshot("/var/backups/kubegraft/etcd-1.db", 12)));
    hosts.put("k8s-node2", read(2, corrupt));
    hosts.put("k8s-node3", read(3, data(20)));

    assertThat(judged().home()).contains("k8s-node3");
    assertThat(judged().found().getFirst()).contains("can't start (its data is corrupt)");

    hosts.put("k8s-node3", read(3, corrupt));

    assertRefused(Code.RECOVERY, "its database is intact, and newer than any snapshot");

    hosts.put("k8s-node1", read(1, corrupt, snapshot("/var/backups/kubegraft/etcd-1.db", 30)));

    assertThat(judged().steps())
        .extracting(Step::action)
        .hasAtLeastOneElementOfType(RecoveryAction.RestoreSnapshot.class);
    assertThat(judged().notes().toString()).contains("(revision 30) is lost");
  }

  @Test
  void aMemberThatSeesALeaderIsProofOfAQuorumWhoeverElseIsSilent() {
    hosts.put("k8s-node1", OFF);
    hosts.put(
        "k8s-node2",
        read(
            2,
            Optional.of(
                new EtcdRemains.Data(
                    1, 9, Optional.of(21L), 9, true, true, false, false, Optional.empty()))));
    hosts.put("k8s-node3", OFF);

    assertRefused(Code.RECOVERY, "etcd has quorum");
  }

  @Test
  void aHostThatIsUpAndRefusesTheLoginMayHaveTheNewestData() {
    hosts.put("k8s-node1", new Found.Shut("wrong key", Next.kubegraft("trust k8s-node1")));
    hosts.put("k8s-node2", read(2, data(21)));
    hosts.put("k8s-node3", OFF);

    assertRefused(Code.RECOVERY, "k8s-node1 is up, but can't be inspected");
  }

  @Test
  void ofTwoOfFiveTheOneWithTheNewestWriteWinsAndTheOtherStandsAside() {
    List<String> five = List.of("a=u1", "b=u2", "c=u3", "d=u4", "e=u5");
    hosts.put("k8s-node1", read("u1", five, data(20)));
    hosts.put("k8s-node2", read("u2", five, data(21)));
    hosts.put("k8s-node3", OFF);

    Recovery recovery = judged();

    assertThat(recovery.home()).contains("k8s-node2");
    assertThat(recovery.steps())
        .extracting(Step::id)
        .containsExactly(
            "copy-data/k8s-node2",
            "stand-aside/k8s-node1",
            "alone/k8s-node2",
            "follow/k8s-node1",
            "follow/k8s-node2");
    assertThat(recovery.steps().get(2).after())
        .containsExactly("copy-data/k8s-node2", "stand-aside/k8s-node1");
  }

  @Test
  void whoCannotTellItsRevisionIsNotComparedWithOthers() {
    List<String> five = List.of("a=u1", "b=u2", "c=u3", "d=u4", "e=u5");
    hosts.put("k8s-node1", read("u1", five, data(20)));
    hosts.put(
        "k8s-node2",
        read(
            "u2",
            five,
            Optional.of(
                new EtcdRemains.Data(
                    1, 9, Optional.empty(), 0, false, false, false, false, Optional.empty()))));
    hosts.put("k8s-node3", OFF);

    assertRefused(Code.RECOVERY, "k8s-node2 can't report its revision");
  }

  @Test
  void membersWhoseDataAreGoneCountAsLostAndAreStopped() {
    hosts.put("k8s-node1", read(1, Optional.empty()));
    hosts.put("k8s-node2", read(2, data(21)));
    hosts.put("k8s-node3", read(3, Optional.empty()));

    Recovery recovery = judged();

    assertThat(recovery.home()).contains("k8s-node2");
    assertThat(recovery.steps())
        .extracting(Step::id)
        .contains("stand-aside/k8s-node1", "stand-aside/k8s-node3");
    assertThat(recovery.notes()).extracting(Note::text).noneMatch(it -> it.contains("stay off"));
  }

  @Test
  void withoutDataTheNewestSnapshotThatIsInOrderIsRestoredAndWhatIsLostIsSaid() {
    hosts.put("k8s-node1", OFF);
    hosts.put(
        "k8s-node2", read(2, Optional.empty(), snapshot("a.db", 30), snapshot("damaged.db", 0)));
    hosts.put("k8s-node3", read(3, Optional.empty(), snapshot("b.db", 31)));

    Recovery recovery = judged();

    assertThat(recovery.home()).contains("k8s-node3");
    assertThat(recovery.steps())
        .extracting(Step::id)
        .containsExactly(
            "stand-aside/k8s-node2", "restore/k8s-node3", "follow/k8s-node2", "follow/k8s-node3");
    assertThat(recovery.notes())
        .extracting(Note::text)
        .anyMatch(text -> text.contains("after 2026-12-17 18:00:05 UTC (revision 31) is lost"));
    assertThat(Recovery.needsSnapshots(Specs.example("4-add-etcd.ini"), survey())).isTrue();
  }

  @Test
  void aLearnerAloneIsNoSurvivor() {
    hosts.put("k8s-node1", OFF);
    hosts.put(
        "k8s-node2",
        read(
            2,
            Optional.of(
                new EtcdRemains.Data(
                    1, 9, Optional.of(21L), 9, true, false, true, false, Optional.empty()))));
    hosts.put("k8s-node3", OFF);

    assertRefused(Code.RECOVERY, "is a learner");
  }

  @Test
  void withNeitherDataNorSnapshotTheAnswerIsNo() {
    hosts.put("k8s-node1", OFF);
    hosts.put("k8s-node2", read(2, Optional.empty()));
    hosts.put("k8s-node3", OFF);

    assertRefused(Code.RECOVERY, "can't be recovered from these hosts");
  }

  @Test
  void anEmptyEtcdIsNoQuorumOfTheLostCluster() {
    hosts.put("k8s-node1", OFF);
    hosts.put(
        "k8s-node2",
        read(
            "u2",
            List.of("b=u2"),
            Optional.of(
                new EtcdRemains.Data(
                    1, 9, Optional.of(1L), 9, true, true, false, true, Optional.empty()))));
    hosts.put("k8s-node3", read(3, Optional.empty(), snapshot("b.db", 31)));

    assertRefused(Code.RECOVERY, "etcd on k8s-node2 is running, but it is empty");
  }

  @Test
  void dataThatAnEarlierRecoveryKeptAreNotPassedOverForAnOlderSnapshot() {
    aside =
        Optional.of(
            new EtcdRemains.Aside("/var/lib/etcd.before-recovery-1", "2026-12-17 18:00:06 UTC"));
    hosts.put("k8s-node1", OFF);
    hosts.put("k8s-node2", read(2, Optional.empty(), snapshot("a.db", 30)));

    assertRefused(Code.RECOVERY, "newer data than any snapshot");
    assertThat(judged().refusals().getFirst().next().inWords(Operator.unknown()))
        .contains("cp -a /var/lib/etcd.before-recovery-1/member /var/lib/etcd/");

    aside =
        Optional.of(
            new EtcdRemains.Aside("/var/lib/etcd.before-recovery-1", "2026-12-17 18:00:04 UTC"));
    hosts.put("k8s-node2", read(2, Optional.empty(), snapshot("a.db", 30)));
    assertThat(judged().refusals()).isEmpty();
  }

  @Test
  void anOldListOfMembersMakesNoStrangerOfAMember() {
    hosts.put("k8s-node1", OFF);
    hosts.put("k8s-node2", read("u2", List.of("a=u1", "b=u2", "c=u3"), data(20)));
    hosts.put("k8s-node3", read("u4", List.of("a=u1", "d=u4", "c=u3"), data(21)));

    assertThat(judged().home()).as("the newest write counts").contains("k8s-node3");
  }

  @Test
  void withEverythingOffNothingIsKnown() {
    hosts.put("k8s-node1", OFF);
    hosts.put("k8s-node2", OFF);

    assertRefused(Code.CLUSTER_UNREACHABLE, "the state is unknown");
  }

  @Test
  void withoutRoomForACopyNothingIsDone() {
    hosts.put("k8s-node1", OFF);
    hosts.put(
        "k8s-node2",
        read(
            2,
            Optional.of(
                new EtcdRemains.Data(
                    9, 9, Optional.of(21L), 9, true, false, false, false, Optional.empty()))));
    hosts.put("k8s-node3", OFF);

    assertRefused(Code.RECOVERY, "no space for a copy of /var/lib/etcd");
  }

  @Test
  void anEtcdThatIsNeitherServiceNorKubeadmsPodIsRefusedWithWords() {
    hosts.put("k8s-node1", OFF);
    hosts.put(
        "k8s-node2",
        new Found.Read(
            new EtcdRemains(
                Optional.of("by a script, /usr/local/bin/etcd"),
                List.of("s"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of())));

    assertRefused(Code.ETCD_STACKED, "by a script, /usr/local/bin/etcd on k8s-node2");
  }

  @Test
  void theLostKeyOfTheAuthorityIsSaidAndIsNoObstacle() {
    hosts.put("k8s-node1", OFF);
    hosts.put("k8s-node2", read(2, data(21)));
    hosts.put("k8s-node3", OFF);

    assertThat(judged().notes())
        .extracting(Note::text)
        .anyMatch(text -> text.contains("ca-key.pem"));
  }

  @Test
  void aRunThatWasCutWhenEtcdWasAloneHasOnlyTheApiServersLeft() {
    EtcdRemains.Data leading =
        new EtcdRemains.Data(1, 9, Optional.of(21L), 9, true, true, false, false, Optional.empty());
    hosts.put("k8s-node1", OFF);
    hosts.put("k8s-node2", read("u2", List.of("b=u2"), Optional.of(leading)));
    hosts.put("k8s-node3", OFF);

    assertThat(judged().steps()).extracting(Step::id).containsExactly("follow/k8s-node2");
  }

  /// The list on disk of kubeadm's first member is never written again, and names itself alone.
  @Test
  void besideApiServersEachSilentControlPlaneCountsAsAMember() {
    apiServerAsks = List.of("https://127.0.0.1:2379");
    hosts.put("k8s-node1", read("u1", List.of("a=u1"), data(21)));
    hosts.put("k8s-node2", OFF);
    hosts.put("k8s-node3", OFF);

    Recovery recovery = judged();

    assertThat(recovery.refusals()).isEmpty();
    assertThat(recovery.home()).contains("k8s-node1");
    assertThat(recovery.notes().getFirst().text())
        .startsWith("k8s-node2, k8s-node3 must stay off permanently.");
  }

  private void assertRefused(Code code, String words) {
    Recovery recovery = judged();

    assertThat(recovery.steps()).isEmpty();
    assertThat(recovery.refusals()).hasSize(1);
    assertThat(recovery.refusals().getFirst().code()).isEqualTo(code);
    assertThat(recovery.refusals().getFirst().what()).contains(words);
  }

  private Recovery judged() {
    return Recovery.of(Specs.example("4-add-etcd.ini"), survey());
  }

  private EtcdSurvey survey() {
    return new EtcdSurvey(
        new EtcdState(Set.of(), List.of(), new Health.Unknown("nobody answers")), hosts);
  }

  private static Optional<EtcdRemains.Data> data(long revision) {
    return Optional.of(
        new EtcdRemains.Data(
            1, 9, Optional.of(revision), 9, true, false, false, false, Optional.empty()));
  }

  private static EtcdRemains.Snapshot snapshot(String path, long revision) {
    return new EtcdRemains.Snapshot(
        path,
        "2026-12-17 18:00:05 UTC",
        9,
        true,
        Optional.of(revision).filter(number -> number > 0));
  }

  private Found read(
      int number, Optional<EtcdRemains.Data> data, EtcdRemains.Snapshot... snapshots) {
    return read("u" + number, List.of("a=u1", "b=u2", "c=u3"), data, snapshots);
  }

  private Found read(
      String url,
      List<String> peers,
      Optional<EtcdRemains.Data> data,
      EtcdRemains.Snapshot... snapshots) {
    return new Found.Read(
        new EtcdRemains(
            Optional.empty(),
            apiServerAsks,
            Optional.of(
                new EtcdRemains.Member(
                    "etcd",
                    url,
                    "client-" + url,
                    peers,
                    "/var/lib/etcd",
                    Optional.empty(),
                    true,
                    false,
                    true)),
            data,
            aside,
            List.of(snapshots)));
  }
}
