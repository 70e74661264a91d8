package io.kubegraft.graft.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.step.RemovalAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Members leave etcd, for real: three members with TLS on hosts with files of their own.
@Timeout(180)
@Tag("integration")
class EtcdRemovalTest {
  /// What a run that is killed was about to do.
  private static final List<String> MOMENTS =
      List.of(
          "moving leadership",
          "removing etcd1",
          "waiting until all members agree",
          "stopping etcd",
          "deleting its data");

  @TempDir private Path folder;
  private RealEtcdHosts hosts;

  @BeforeEach
  void threeMembers() throws Exception {
    assumeTrue(LocalHost.has("etcd") && LocalHost.has("etcdctl"), "no etcd on this machine");
    assumeTrue(LocalHost.has("openssl") && LocalHost.has("unshare"), "no openssl or unshare");
    assumeTrue(IsolatedHost.canBe(), "no mount namespaces for us on this machine");
    hosts = PreparedEtcd.threeMembers(folder);
  }

  @AfterEach
  void nothingIsLeftRunning() {
    hosts.close();
  }

  /// At each of those moments in turn, until nothing is left to be killed.
  @Test
  void theFirstMemberLeadsAndLeavesAndMayBeKilledAtAnyMoment() throws Exception {
    hosts.etcdctl(1, "put /registry/pods/a one");
    EtcdMember first = member(1);
    assertThat(first.leader()).isTrue();

    for (String moment : MOMENTS) {
      assertThatThrownBy(
              () -> {
                killed(removal(first, false), moment);
                killed(cleaning(), moment);
              })
          .as(moment)
          .isInstanceOf(Killed.class);
      assertThat(hosts.state().without(java.util.Set.of(first.id())).health())
          .isEqualTo(Health.healthy());
    }
    RealEtcdHosts.carryOut(removal(first, false));
    RealEtcdHosts.carryOut(cleaning());

    EtcdState state = hosts.state();
    assertThat(state.health()).isEqualTo(Health.healthy());
    assertThat(state.voters())
        .extracting(EtcdMember::name)
        .containsExactlyInAnyOrder("etcd2", "etcd3");
    assertThat(hosts.etcdctl(2, "get --print-value-only /registry/pods/a")).isEqualTo("one\n");
    assertThat(hosts.host(1).path("/var/lib/etcd")).isEmptyDirectory();
    assertThat(hosts.host(1).path("/etc/etcd.env")).doesNotExist();
    assertThat(hosts.host(1).path("/etc/ssl/etcd")).doesNotExist();
    assertThat(removal(first, false).check()).isTrue();
    assertThat(cleaning().check()).isTrue();

    EtcdMember second = member(2);
    RealEtcdHosts.carryOut(removal(second, false));
    assertThat(hosts.state().voters()).extracting(EtcdMember::name).containsExactly("etcd3");
    assertThatThrownBy(() -> RealEtcdHosts.carryOut(removal(member(3), false)))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("is the only voter");
  }

  @Test
  void aDeadMemberIsRemovedWithoutItsHostAndALiveOneIsNoDeadOne() throws Exception {
    EtcdMember third = member(3);
    assertThatThrownBy(() -> RealEtcdHosts.carryOut(removal(third, true)))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("its host is not dead");
    hosts.host(3).must("systemctl stop etcd.service", RealEtcdHosts.LIMIT);

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(removal(member(2), false)))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("quorum is 2");
    RealEtcdHosts.carryOut(removal(third, true));

    assertThat(hosts.state().health()).isEqualTo(Health.healthy());
    assertThat(hosts.state().voters()).hasSize(2);
  }

  @Test
  void dataOfAMemberThatKubegraftDidNotRemoveAreNotDeleted() throws Exception {
    assertThatThrownBy(() -> RealEtcdHosts.carryOut(cleaning(3)))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("a member that kubegraft did not remove");
    EtcdData.of(hosts.host(3), EtcdPeerList.read(hosts.host(3))).markRemoving(member(3).id());
    assertThatThrownBy(() -> RealEtcdHosts.carryOut(cleaning(3)))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("etcd3 is still a member");

    assertThat(hosts.state().health()).isEqualTo(Health.healthy());
    assertThat(hosts.state().voters()).hasSize(3);
  }

  @Test
  void cleanupWaitsForQuorumAndKeepsTheDataUntilThen() throws Exception {
    RealEtcdHosts.carryOut(removal(member(3), false));
    hosts.host(2).must("systemctl stop etcd.service", RealEtcdHosts.LIMIT);
    IsolatedHost stopped = hosts.host(2);
    Path data = hosts.host(3).path("/var/lib/etcd");
    AtomicBoolean waited = new AtomicBoolean();

    cleaning(3)
        .act((text, _, _) -> {
          if (text.startsWith("waiting") && !waited.getAndSet(true)) {
            assertThat(data.resolve("member")).isNotEmptyDirectory();
            stopped.must("systemctl start etcd.service", RealEtcdHosts.LIMIT);
          }
        });

    assertThat(waited).isTrue();
    assertThat(data).isEmptyDirectory();
  }

  @Test
  void theKeysThatAnotherEtcdOnTheHostNeedsAreNotDeleted() throws Exception {
    Files.writeString(hosts.host(3).path("/etc/etcd-events.env"), "ETCD_NAME=etcd3-events\n");

    assertThatThrownBy(() -> RealEtcdHosts.carryOut(cleaning(3)))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("events etcd");
    assertThat(hosts.host(3).path("/etc/ssl/etcd/ssl")).isNotEmptyDirectory();
  }

  private EtcdMember member(int number) {
    return hosts.state().members().stream()
        .filter(member -> member.name().equals("etcd" + number))
        .findFirst()
        .orElseThrow();
  }

  private Work removal(EtcdMember member, boolean dead) throws Exception {
    int number = Integer.parseInt(member.name().substring("etcd".length()));
    return new MemberRemoval(
        hosts.host(dead ? 1 : number),
        hosts.api(),
        new RemovalAction.RemoveMember(
            member.name(), member.id(), member.peerUrls().getFirst(), false, dead),
        Duration.ofSeconds(dead ? 2 : 8));
  }

  private Work cleaning() throws Exception {
    return cleaning(1);
  }

  private Work cleaning(int number) throws Exception {
    return new MemberCleaning(
        hosts.host(number), hosts.api(), new RemovalAction.CleanMember(false));
  }

  private static void killed(Work work, String when) {
    if (work.check()) {
      return;
    }
    work.act((text, _, _) -> {
      if (text.startsWith(when)) {
        throw new Killed();
      }
    });
    work.verify((_, _, _) -> {});
  }

  /// Nobody catches it, and nothing is tidied up: what is left is what a killed program leaves.
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }
}
