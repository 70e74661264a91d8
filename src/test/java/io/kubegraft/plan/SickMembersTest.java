package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.EtcdAlarm;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.etcd.EtcdSoundness;
import io.kubegraft.plan.etcd.SickMembers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SickMembersTest {
  private static final ClusterSpec SPEC = Specs.workers("k8s-node4 ip=10.200.70.14");

  @Test
  void anAlarmIsToldOnceWithTheCommandsThatEndIt() {
    Clusters cluster = new Clusters();
    cluster.members.clear();
    Health raised =
        new Health.Unhealthy(EtcdAlarm.NOSPACE.inWords(), Set.of(Health.Condition.NOSPACE_ALARM));
    Health heard =
        new Health.Unhealthy("alarm NOSPACE of etcd1", Set.of(Health.Condition.NOSPACE_ALARM));
    cluster.member("etcd1", 11, false, raised).member("etcd2", 12, false, heard);

    List<SickMembers.Sick> sick = new SickMembers(SPEC, cluster.state()).all();

    assertThat(sick).hasSize(1);
    assertThat(sick.getFirst().what())
        .startsWith("etcd member etcd1 on k8s-node1: its database has reached its quota");
    assertThat(sick.getFirst().next().inWords(Operator.unknown())).contains("kubegraft defrag");
    assertThat(new EtcdSoundness(SPEC, cluster.state(), List.of()).serving())
        .as("etcd accepts no writes, so no worker can join")
        .isPresent();
  }

  @Test
  void aHostWhoseNodeIsReadyIsOnAndItsEtcdIsStarted() {
    Clusters cluster = new Clusters();
    cluster.members.clear();
    cluster.member("etcd1", 11, false, new Health.Unhealthy("no answer"));

    assertThat(new SickMembers(SPEC, cluster.state()).all())
        .singleElement()
        .satisfies(sick ->
            assertThat(sick.next().inWords(Operator.unknown()))
                .contains("systemctl start etcd")
                .doesNotContain("--offline"));
  }

  @Test
  void whileAMemberIsDownNothingInServiceIsTouched() {
    Clusters cluster = new Clusters();
    ClusterSpec spec = Specs.workers("k8s-node4 ip=10.200.70.14", "k8s-node9 ip=10.200.70.19");

    assertThat(EtcdSoundness.within(spec, cluster.state(), Scope.everything()))
        .isEqualTo(Scope.everything());
    cluster.member("etcd2", 12).member("etcd3", 13, false, new Health.Unhealthy("no answer"));
    Scope scope = EtcdSoundness.within(spec, cluster.state(), Scope.everything());
    assertThat(scope.covers("k8s-node9")).isTrue();
    assertThat(scope.covers("k8s-node1")).isFalse();
  }
}
