package io.kubegraft.plan.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.Outage;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.plan.Specs;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Three hosts, each control plane and etcd member, of which some are off.
class OutageAdviceTest {
  private static final Health OFF =
      new Health.Unhealthy("no response within 3 s: is it powered off?");
  private static final Health ETCD_FAILED = new Health.Unhealthy("/readyz returns 500 etcd failed");

  @Test
  void withTwoOfThreeOffTheQuorumIsLostAndEitherOfThemBringsItBack() {
    OutageAdvice advice = advice(Set.of(1), Set.of(1), true);

    assertThat(advice.headline())
        .isEqualTo(
            "etcd has lost quorum, so the API can't be read: 1 of 3 voters is up (quorum: 2)");
    assertThat(advice.facts())
        .contains(
            "k8s-node1: up, its API server is unhealthy (/readyz returns 500 etcd failed)",
            "k8s-node2: no response within 3 s: is it powered off?",
            "etcd etcd1 on k8s-node1: up, it sees no leader",
            "etcd etcd2 on k8s-node2: down, no route to it");
    assertThat(advice.next().inWords(Operator.unknown()))
        .isEqualTo(
            """
            power on k8s-node2, k8s-node3: etcd needs 1 more member for quorum
            kubegraft status   # check again afterwards
            kubegraft recover   # only if the lost members can't come back: recovers from what survives\
            """);
  }

  @Test
  void corruptDataOfTheOnlyMemberLeadsToRecoverAndNotToTheApiServer() {
    SequencedMap<String, Outage.Seen> hosts = new TreeMap<>();
    hosts.put("k8s-node1", new Outage.Seen(Health.healthy(), Optional.of(ETCD_FAILED)));
    var etcd = new EtcdState(Set.of(), List.of(), new Health.Unknown("connection refused"));
    OutageAdvice plain =
        OutageAdvice.of(Specs.example("1-start.ini"), new Outage(hosts, etcd, Optional.empty()));

    OutageAdvice corrupt =
        plain.withCorruption(Map.of("k8s-node1", Optional.of("its data is corrupt")));

    assertThat(corrupt.facts()).startsWith("etcd on k8s-node1 can't start: its data is corrupt");
    assertThat(corrupt.next().inWords(Operator.unknown())).startsWith("kubegraft recover");
    assertThat(plain.withCorruption(Map.of("k8s-node1", Optional.empty()))).isEqualTo(plain);
  }

  @Test
  void anApiServerThatHasNotAnsweredIsNotCalledUnknown() {
    SequencedMap<String, Outage.Seen> hosts = hosts(Set.of());
    hosts.put(
        "k8s-node1",
        new Outage.Seen(Health.healthy(), Optional.of(new Health.Unknown("no response yet"))));
    Outage outage =
        new Outage(
            hosts,
            new EtcdState(Set.of(), List.of(), new Health.Unknown("no host is reached")),
            Optional.empty());

    assertThat(OutageAdvice.of(Specs.example("4-add-etcd.ini"), outage).facts())
        .contains("k8s-node1: up, its API server is not known to be ready: no response yet");
  }

  @Test
  void whereTheHostIsUpAndItsMemberIsNotTheMemberIsStartedThere() {
    assertThat(advice(Set.of(1, 2), Set.of(1), true).next().inWords(Operator.unknown()))
        .isEqualTo(
            """
            power on k8s-node3: etcd needs 1 more member for quorum
            ssh k8s-node2 'systemctl start etcd; journalctl -u etcd -n 50'
            kubegraft status   # check again afterwards
            kubegraft recover   # only if the lost members can't come back: recovers from what survives\
            """);
  }

  @Test
  void withEverythingOffNothingIsSaidOfEtcdButThatItIsNotKnown() {
    OutageAdvice advice = advice(Set.of(), Set.of(), false);

    assertThat(advice.headline()).contains("can't be reached");
    assertThat(advice.facts()).contains("etcd: unknown (no host is reached)");
    assertThat(advice.next().inWords(Operator.unknown()))
        .startsWith("power on k8s-node1, k8s-node2, k8s-node3");
  }

  @Test
  void aHostThatRefusesTheLoginIsNotToldToBeSwitchedOn() {
    Next trust = Next.kubegraft("trust k8s-node2");
    SequencedMap<String, Outage.Seen> hosts = hosts(Set.of());
    hosts.put(
        "k8s-node2",
        new Outage.Seen(
            new Health.Unhealthy("its host key is not known yet"), Optional.empty(), trust));
    EtcdState unknown =
        new EtcdState(Set.of(), List.of(), new Health.Unknown("no host is reached"));

    OutageAdvice advice =
        OutageAdvice.of(
            Specs.example("4-add-etcd.ini"), new Outage(hosts, unknown, Optional.empty()));

    assertThat(advice.headline()).endsWith("kubegraft can't log in to any control plane");
    assertThat(advice.next().inWords(Operator.unknown()))
        .startsWith("power on k8s-node1, k8s-node3,")
        .contains("\nkubegraft trust k8s-node2\n");
  }

  @Test
  void whereEtcdIsWellTheApiServersAreLookedAt() {
    OutageAdvice advice = advice(Set.of(1, 2, 3), Set.of(1, 2, 3), true);

    assertThat(advice.headline()).doesNotContain("quorum");
    assertThat(advice.facts()).contains("etcd: 3 of 3 voters are up (quorum: 2), 1 may fail");
    assertThat(advice.next().inWords(Operator.unknown()))
        .startsWith("ssh k8s-node1 'crictl ps -a --name kube-apiserver");
  }

  @Test
  void whatMayStillFailIsCountedFromThoseThatAreUp() {
    assertThat(new EtcdFaultTolerance(5, 5, true).spare()).isEqualTo(2);
    assertThat(new EtcdFaultTolerance(5, 4, true).spare()).isEqualTo(1);
    assertThat(new EtcdFaultTolerance(5, 3, true).inWords()).endsWith("none may fail");
    assertThat(new EtcdFaultTolerance(5, 2, false).hasQuorum()).isFalse();
    assertThat(new EtcdFaultTolerance(4, 2, false).hasQuorum()).isFalse();
    assertThat(new EtcdFaultTolerance(3, 2, false).inWords()).contains("no leader");
    assertThat(new EtcdFaultTolerance(1, 1, true).inWords()).contains("no failure is tolerated");
  }

  @Test
  void aMemberAtAnAddressThatTheInventoryDoesNotKnowIsNamedAsThat() {
    Outage outage =
        new Outage(
            new LinkedHashMap<>(hosts(Set.of(1))),
            new EtcdState(Set.of("abc"), List.of(member(9, true, true)), Health.healthy()),
            Optional.of("k8s-node1"));

    assertThat(OutageAdvice.of(Specs.example("4-add-etcd.ini"), outage).facts())
        .contains("etcd etcd9: up; no host of the inventory has its address");
  }

  private static OutageAdvice advice(Set<Integer> hostsUp, Set<Integer> membersUp, boolean told) {
    List<EtcdMember> members = new ArrayList<>();
    for (int i = 1; i <= 3 && told; i++) {
      members.add(member(i, membersUp.contains(i), membersUp.size() > 1));
    }
    return OutageAdvice.of(
        Specs.example("4-add-etcd.ini"),
        new Outage(
            hosts(hostsUp),
            new EtcdState(
                told ? Set.of("abc") : Set.of(),
                members,
                told ? Health.healthy() : new Health.Unknown("no host is reached")),
            told ? Optional.of("k8s-node1") : Optional.empty()));
  }

  private static SequencedMap<String, Outage.Seen> hosts(Set<Integer> up) {
    SequencedMap<String, Outage.Seen> hosts = new LinkedHashMap<>();
    for (int i = 1; i <= 3; i++) {
      hosts.put(
          "k8s-node" + i,
          up.contains(i)
              ? new Outage.Seen(Health.healthy(), Optional.of(ETCD_FAILED))
              : new Outage.Seen(OFF, Optional.of(new Health.Unknown("unreachable"))));
    }
    return hosts;
  }

  private static EtcdMember member(int last, boolean up, boolean led) {
    Health health =
        up
            ? led ? Health.healthy() : new Health.Unhealthy("it sees no leader")
            : new Health.Unhealthy("no route to it");
    return new EtcdMember(
        "id" + last,
        "etcd" + last,
        List.of("https://10.200.70.1" + last + ":2380"),
        List.of("https://10.200.70.1" + last + ":2379"),
        false,
        up && led && last == 1,
        health,
        0,
        0,
        up ? "3.5.6" : "");
  }
}
