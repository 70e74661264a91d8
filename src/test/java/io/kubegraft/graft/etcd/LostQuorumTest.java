package io.kubegraft.graft.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.observe.host.RemainsProbe;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.RecoveryAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two of three real members are killed for good.
@Timeout(240)
@Tag("integration")
class LostQuorumTest {
  private static final String DATA = "/var/lib/etcd";

  @TempDir private Path folder;
  private RealEtcdHosts hosts;

  @BeforeEach
  void threeMembersWithData() throws Exception {
    assumeTrue(LocalHost.has("etcd") && LocalHost.has("etcdctl"), "no etcd on this machine");
    assumeTrue(LocalHost.has("openssl") && LocalHost.has("unshare"), "no openssl or unshare");
    assumeTrue(IsolatedHost.canBe(), "no mount namespaces for us on this machine");
    hosts = PreparedEtcd.threeMembers(folder);
    for (int i = 0; i < 20; i++) {
      hosts.etcdctl(1, "put /registry/pods/p" + i + " value" + i);
    }
  }

  @AfterEach
  void nothingIsLeftRunning() {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void theSurvivorGoesOnAloneWithAllDataAndOldMembersThatComeBackEndThemselves() throws Exception {
    String before = everything();
    loseTwo();
    EtcdRemains remains = remains();
    assertThat(remains.data().orElseThrow().answers()).isTrue();
    assertThat(remains.data().orElseThrow().leads()).isFalse();
    assertThat(remains.data().orElseThrow().revision()).contains(21L);

    assertThat(RealEtcdHosts.carryOut(copy()))
        .startsWith("copied. Note: a copy of the data is in /var/lib/etcd.before-recovery-");
    String told = RealEtcdHosts.carryOut(alone(21));

    assertThat(told).isEqualTo("etcd1 is the only member, revision 21 (before: 21)");
    assertOnlyTheFirst();
    assertThat(everything()).isEqualTo(before);
    assertThat(asides(1)).hasSize(1);
    assertThat(asides(1).getFirst().resolve("member/wal")).isNotEmptyDirectory();
    assertThat(hosts.host(1).path(DATA + ".recovering")).doesNotExist();
    assertThat(remains().data().orElseThrow().leads()).isTrue();
    assertThat(remains().data().orElseThrow().blank()).isFalse();
    assertThat(remains().aside().orElseThrow().folder()).contains("/etcd.before-recovery-");

    hosts.etcdctl(1, "put /registry/pods/after recovery");
    for (int old = 2; old <= 3; old++) {
      hosts.host(old).must("systemctl start etcd.service", RealEtcdHosts.LIMIT);
    }
    await()
        .atMost(RealEtcdHosts.LIMIT)
        .until(() -> Stream.of(2, 3).allMatch(old -> state(old).equals("ActiveState=failed")));
    assertOnlyTheFirst();
    hosts.etcdctl(1, "del --prefix /");
    assertThat(remains().data().orElseThrow().blank()).isTrue();
  }

  @Test
  void aSurvivorThatWasRestartedAnswersNobodyAndIsRecoveredAllTheSame() throws Exception {
    String before = everything();
    loseTwo();
    kill(1);
    hosts.host(1).must("systemctl start etcd.service", RealEtcdHosts.LIMIT);

    EtcdRemains remains = remains();

    assertThat(remains.data().orElseThrow().answers()).isFalse();
    assertThat(remains.data().orElseThrow().revision()).as("read from its disk").contains(21L);
    RealEtcdHosts.carryOut(copy());
    RealEtcdHosts.carryOut(alone(21));
    assertOnlyTheFirst();
    assertThat(everything()).isEqualTo(before);
  }

  @Test
  void killedAnywhereTheNextRunGoesOnWithTheFirstCopy() throws Exception {
    String before = everything();
    loseTwo();
    RealEtcdHosts.carryOut(copy());
    for (String when : List.of("removing the lost members from its member list", "starting etcd")) {
      assertThatThrownBy(() ->
              alone(21)
                  .act((text, _, _) -> {
                    if (text.equals(when)) {
                      throw new Killed();
                    }
                  }))
          .isInstanceOf(Killed.class);
      assertThat(RealEtcdHosts.carryOut(copy())).startsWith("copied before. ");
    }

    RealEtcdHosts.carryOut(alone(21));

    assertOnlyTheFirst();
    assertThat(everything()).isEqualTo(before);
    assertThat(asides(1)).hasSize(1);
  }

  /// Somebody has given it a second peer URL since its file was written.
  @Test
  void aSurvivorWhosePeerUrlsAreNotThoseOfItsFileIsRecoveredAllTheSame() throws Exception {
    String id =
        hosts.state().members().stream()
            .filter(member -> member.name().equals("etcd1"))
            .findFirst()
            .orElseThrow()
            .id();
    String second = "https://127.0.0.1:" + hosts.peerPort();
    hosts.etcdctl(1, "member update " + id + " --peer-urls=" + second + "," + hosts.peerUrl(1));
    loseTwo();
    RealEtcdHosts.carryOut(copy());

    RealEtcdHosts.carryOut(alone(21));

    assertOnlyTheFirst();
  }

  @Test
  void dataBehindALinkAreCopiedThemselves() throws Exception {
    String before = everything();
    loseTwo();
    hosts
        .host(1)
        .must(
            "systemctl stop etcd.service; mkdir -p /var/disk && mv /var/lib/etcd /var/disk/etcd"
                + " && ln -s /var/disk/etcd /var/lib/etcd",
            RealEtcdHosts.LIMIT);

    String real = remains().member().orElseThrow().folder();

    assertThat(real).endsWith("/var/disk/etcd");
    RealEtcdHosts.carryOut(new DataCopy(hosts.host(1), new RecoveryAction.CopyData(real)));
    RealEtcdHosts.carryOut(
        new LoneMember(
            hosts.host(1),
            new RecoveryAction.BecomeAlone(
                "etcd1", hosts.peerUrl(1), hosts.clientUrl(1), real, 21)));
    assertOnlyTheFirst();
    assertThat(everything()).isEqualTo(before);
    assertThat(
            hosts
                .host(1)
                .must("ls -d /var/disk/etcd.before-recovery-*/member", RealEtcdHosts.LIMIT))
        .isNotBlank();
  }

  @Test
  void aCopyOfAnEarlierRecoveryThatWasGivenUpDoesNotCount() throws Exception {
    loseTwo();
    RealEtcdHosts.carryOut(copy());
    for (int number = 1; number <= 3; number++) {
      hosts.host(number).must("systemctl start etcd.service", RealEtcdHosts.LIMIT);
    }
    await().atMost(RealEtcdHosts.LIMIT).until(() -> hosts.state().hasQuorum());
    hosts.etcdctl(1, "put /registry/pods/since value");
    String before = everything();
    loseTwo();

    assertThat(RealEtcdHosts.carryOut(copy())).startsWith("copied. ");

    RealEtcdHosts.carryOut(alone(22));
    assertThat(everything()).isEqualTo(before);
    assertThat(asides(1)).hasSize(2);
  }

  @Test
  void aMemberThatSeesALeaderIsNotTouched() throws Exception {
    kill(3);
    String life = hosts.life(1);

    for (Work work : List.of(copy(), alone(21), aside(1))) {
      assertThatThrownBy(() -> RealEtcdHosts.carryOut(work))
          .isInstanceOf(StepException.class)
          .hasMessageContaining("has a leader again");
    }
    assertThat(hosts.life(1)).isEqualTo(life);
    assertThat(asides(1)).isEmpty();
  }

  @Test
  void withoutRoomForACopyNothingIsDoneToTheData() throws Exception {
    loseTwo();
    RealEtcdHosts.program(
        hosts.host(1), "df", "#!/bin/sh\necho head\necho /dev/sda1 100 90 10 90% /var\n");

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(copy()))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("not enough space for a copy of /var/lib/etcd");
    assertThat(asides(1)).isEmpty();
    assertThat(state(1)).isEqualTo("ActiveState=active");
  }

  @Test
  void lookingNeverFillsTheDiskOfASurvivor() throws Exception {
    loseTwo();
    kill(1);
    RealEtcdHosts.program(
        hosts.host(1), "df", "#!/bin/sh\necho head\necho /dev/sda1 100 90 10 90% /var\n");
    RealEtcdHosts.program(
        hosts.host(1), "cp", "#!/bin/sh\necho \"$@\" >>/var/log/cp\nexec /bin/cp \"$@\"\n");

    EtcdRemains remains = remains();

    assertThat(remains.data().orElseThrow().revision()).isEmpty();
    assertThat(remains.data().orElseThrow().room()).isZero();
    assertThat(hosts.host(1).path("/var/log/cp")).doesNotExist();
  }

  @Test
  void aCopyThatFailsLeavesNoPart() throws Exception {
    loseTwo();
    RealEtcdHosts.program(
        hosts.host(1),
        "cp",
        "#!/bin/sh\n/bin/cp \"$@\"\necho 'cp: No space left on device' >&2\nexit 1\n");

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(copy()))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("No space left on device");
    assertThat(asides(1)).isEmpty();
  }

  @Test
  void anotherSurvivorStandsAsideWithItsDataAndJoinsAgainAsANewMember() throws Exception {
    loseTwo();
    RealEtcdHosts.carryOut(copy());
    hosts.host(2).must("systemctl start etcd.service", RealEtcdHosts.LIMIT);

    RealEtcdHosts.carryOut(aside(2));
    RealEtcdHosts.carryOut(alone(21));

    assertThat(aside(2).check()).isTrue();
    assertThat(asides(2)).hasSize(1);
    hosts.makeReady(2);
    RealEtcdHosts.carryOut(hosts.add(2));
    RealEtcdHosts.carryOut(hosts.promote(2));
    assertThat(hosts.state().voters()).hasSize(2);
    assertThat(hosts.etcdctl(2, "get --print-value-only /registry/pods/p7")).isEqualTo("value7\n");
  }

  @Test
  void aSnapshotIsRestoredWhereNoDataAreLeftAndADamagedOneIsFoundOut() throws Exception {
    String before = everything();
    RealEtcdHosts.carryOut(
        new EtcdSnapshot(
            hosts.host(1),
            new EtcdAction.Snapshot(
                "etcd1", hosts.clientUrl(1), "/var/backups/kubegraft", 5, Optional.empty())));
    hosts.etcdctl(1, "put /registry/pods/late lost");
    for (int number = 1; number <= 3; number++) {
      kill(number);
    }
    hosts.host(1).must("rm -rf /var/lib/etcd/member", RealEtcdHosts.LIMIT);
    hosts
        .host(1)
        .must(
            "cd /var/backups/kubegraft && head -c 20000 *.db > etcd-20990101T000000Z-rev99.db",
            RealEtcdHosts.LIMIT);

    EtcdRemains remains = RemainsProbe.read(hosts.host(1), true);

    assertThat(remains.data()).isEmpty();
    assertThat(remains.snapshots()).hasSize(2).allMatch(EtcdRemains.Snapshot::checked);
    List<EtcdRemains.Snapshot> good =
        remains.snapshots().stream().filter(it -> it.revision().isPresent()).toList();
    assertThat(good).hasSize(1);
    assertThat(good.getFirst().revision()).contains(21L);
    RealEtcdHosts.carryOut(
        new SnapshotRestore(
            hosts.host(1),
            new RecoveryAction.RestoreSnapshot(
                "etcd1", hosts.peerUrl(1), hosts.clientUrl(1), DATA, good.getFirst().path(), 21)));
    assertOnlyTheFirst();
    assertThat(everything()).isEqualTo(before);
  }

  private Work copy() throws IOException {
    return new DataCopy(hosts.host(1), new RecoveryAction.CopyData(DATA));
  }

  private Work aside(int number) throws IOException {
    return new StandingAside(hosts.host(number), new RecoveryAction.StandAside(DATA));
  }

  private Work alone(long revision) throws IOException {
    return new LoneMember(
        hosts.host(1),
        new RecoveryAction.BecomeAlone(
            "etcd1", hosts.peerUrl(1), hosts.clientUrl(1), DATA, revision));
  }

  private EtcdRemains remains() throws IOException {
    return RemainsProbe.read(hosts.host(1), false);
  }

  /// Until the one that is left has noticed.
  private void loseTwo() throws IOException {
    kill(2);
    kill(3);
    await()
        .atMost(RealEtcdHosts.LIMIT)
        .until(() -> remains().data().filter(data -> data.answers() && !data.leads()).isPresent());
  }

  private void kill(int number) throws IOException {
    hosts.host(number).must("kill -9 $(cat /var/lib/units/pid)", RealEtcdHosts.LIMIT);
  }

  private String state(int number) {
    try {
      return hosts
          .host(number)
          .must("systemctl show -p ActiveState etcd.service", RealEtcdHosts.LIMIT)
          .strip();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private String everything() throws IOException {
    return hosts.etcdctl(1, "get --prefix /registry/");
  }

  private void assertOnlyTheFirst() throws IOException {
    EtcdState state = hosts.state();
    assertThat(state.health()).isEqualTo(Health.healthy());
    assertThat(state.members()).extracting(EtcdMember::name).containsExactly("etcd1");
    assertThat(RealEtcdHosts.text(hosts.host(1), EtcdEnv.PATH))
        .contains("ETCD_INITIAL_CLUSTER=etcd1=" + hosts.peerUrl(1) + "\n");
  }

  private List<Path> asides(int number) throws IOException {
    try (Stream<Path> all = Files.list(hosts.host(number).path("/var/lib"))) {
      return all.filter(path -> path.getFileName().toString().startsWith("etcd.before-")).toList();
    }
  }

  /// Nobody catches it, and nothing is tidied up.
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }
}
