package io.kubegraft.view.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.etcd.EtcdAlarm;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.SampleClusters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StatusNextTest {
  private static String next(
      Health member, Map<String, Derived.OnHost> hosts, List<String> notInCluster) {
    ClusterState good = SampleClusters.good();
    ClusterState state =
        new ClusterState(
            good.api(),
            good.settings(),
            new EtcdState(
                good.etcd().clusterIds(),
                List.of(
                    SampleClusters.member("etcd1", true, false, member),
                    SampleClusters.member("etcd2", false, false, member)),
                member),
            good.nodes(),
            List.of(),
            new LinkedHashMap<>());
    return StatusNext.of(
            new StatusText.Status(
                state,
                new Derived(Map.of(), Map.of(), Optional.empty(), hosts, Map.of()),
                Map.of("91bc3c398fb3c141", "k8s-node1", "91bc3c398fb3c142", "k8s-node2"),
                notInCluster,
                List.of(),
                List.of(),
                Optional.empty(),
                SampleClusters.NOW))
        .inWords(Operator.unknown());
  }

  @Test
  void anAlarmIsDisarmedOnceHoweverManyMembersTellOfIt() {
    String next =
        next(
            new Health.Unhealthy(
                "its " + EtcdAlarm.NOSPACE.inWords(), Set.of(Health.Condition.NOSPACE_ALARM)),
            Map.of(),
            List.of());

    assertThat(next).containsOnlyOnce("kubegraft defrag").doesNotContain("systemctl status etcd");
  }

  @Test
  void driftThatTheNextApplyWouldNotLookAtIsPutRightByNamingTheHost() {
    Map<String, Derived.OnHost> hosts =
        Map.of(
            "k8s-node5",
            new Derived.OnHost.Files(List.of("10.200.70.19:6443"), Map.of(), Map.of(), Map.of()));

    assertThat(next(Health.healthy(), hosts, List.of())).contains("kubegraft apply   # fixes");
    assertThat(next(Health.healthy(), hosts, List.of("k8s-node6")))
        .contains("kubegraft apply --limit 'k8s-node5'   # fixes")
        .doesNotContain("kubegraft apply   #");
  }
}
