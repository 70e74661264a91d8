package io.kubegraft.plan;

import static io.kubegraft.plan.Plans.action;
import static io.kubegraft.plan.Plans.assertRefused;
import static io.kubegraft.plan.Plans.before;
import static io.kubegraft.plan.Plans.joining;
import static io.kubegraft.plan.Plans.step;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Control planes join a cluster in which kubeadm runs etcd beside each API server.
class StackedGrowthTest {
  private static final String THREE =
      """
      [all]
      k8s-node1 ip=10.200.70.11
      k8s-node2 ip=10.200.70.12
      k8s-node3 ip=10.200.70.13
      [kube_control_plane]
      k8s-node1
      k8s-node2
      k8s-node3
      """;

  private final Clusters cluster = new Clusters();

  StackedGrowthTest() {
    cluster.version = "v1.35.4";
    cluster.configApiVersion = "kubeadm.k8s.io/v1beta4";
    cluster.read();
    cluster.endpoints = List.of();
    cluster.etcdCertFile = Optional.empty();
    cluster.etcdModels.clear();
    cluster.certSans.clear();
    cluster.server("k8s-node1", 11, List.of("https://127.0.0.1:2379"));
    cluster.seen("k8s-node2", 12).seen("k8s-node3", 13);
  }

  private Plan plan(String ini) {
    ClusterSpec spec = Specs.of(ini);
    return Planner.plan(spec, cluster.state(), cluster.models(), Scope.everything());
  }

  @Test
  void eachJoinsWithItsMemberOneAfterTheOtherBehindASnapshotAndTheChecksOfAll() {
    Plan plan = plan(THREE);

    assertThat(plan.leftOut()).isEmpty();
    assertThat(joining(plan, "k8s-node2").stacked()).isTrue();
    assertThat(before(plan, "join/k8s-node2"))
        .contains("snapshot/k8s-node1", "etcd-preflight/k8s-node2", "etcd-preflight/k8s-node3");
    assertThat(before(plan, "join/k8s-node3")).contains("join/k8s-node2");
    assertThat(step(plan, "join/k8s-node2").disrupts())
        .isEqualTo(
            new Disruption.ChangesMembership(
                "add k8s-node2 as a learner, then promote it to a voter",
                new EtcdShape(1, 0),
                new EtcdShape(2, 0)));
  }

  @Test
  void whatOthersNeedToLearnIsNothing() {
    assertThat(plan(THREE).steps().stream().map(it -> it.action().kind()))
        .doesNotContain("kubeadm-config", "apiserver", "etcd-env", "etcd-certificates");
  }

  @Test
  void aNumberOfMembersThatIsNoSaferIsRefusedAsElsewhere() {
    assertRefused(
        plan(THREE.replace("k8s-node3\n", "").replace("k8s-node3 ip", "x ip")), "no safer");
  }

  @Test
  void withoutAnAddressOfTheApiTheCommandThatSetsOneIsNamed() {
    cluster.endpoint = Optional.empty();

    LeftOut out = plan(THREE).leftOut().getFirst();

    assertThat(out.code()).isEqualTo(Code.ENDPOINT);
    assertThat(out.next().inWords(Operator.unknown())).contains("kubegraft endpoint ");
  }

  @Test
  void anOlderKubeadmThatGivesTheVoteFirstAddsNobody() {
    cluster.version = "v1.28.15";

    assertThat(plan(THREE).leftOut())
        .allSatisfy(out -> assertThat(out.what()).contains("before it runs"))
        .hasSize(2);
  }

  @Test
  void whatAnEarlierJoinLeftWithoutAVoteIsTakenBackBeforeAnythingElseOfEtcd() {
    cluster.member("", 12, true, new Health.Unhealthy("it has not started yet"));

    Plan plan = plan(THREE);

    assertThat(action(plan, "take-back/k8s-node2"))
        .isEqualTo(new EtcdAction.TakeBack("https://10.200.70.12:2380"));
    assertThat(before(plan, "snapshot/k8s-node1")).contains("take-back/k8s-node2");
    assertThat(before(plan, "etcd-preflight/k8s-node3")).contains("take-back/k8s-node2");
  }

  /// kubeadm would start an empty etcd under an ID that has voted.
  @Test
  void aHostThatWasInstalledAnewIsLeftOutWhileItsOldMemberIsListed() {
    cluster.member("k8s-node2", 12);

    LeftOut out = plan(THREE).leftOut().getFirst();

    assertThat(out.host()).isEqualTo("k8s-node2");
    assertThat(out.what()).contains("reinstalled");
    assertThat(out.next().inWords(Operator.unknown()))
        .contains("kubegraft remove k8s-node2 --offline");
  }

  @Test
  void aJoinWhoseMemberVotesIsGoneOnWith() {
    cluster.member("k8s-node2", 12);
    cluster.seen(
        "k8s-node2",
        12,
        facts -> {
          facts.etcdData = true;
          facts.kubeletCa = Optional.of(Sample.CA);
        });

    Plan plan = plan(THREE);

    assertThat(plan.leftOut()).isEmpty();
    assertThat(step(plan, "join/k8s-node2").disrupts()).isEqualTo(Disruption.none());
    assertThat(plan.steps().stream().map(it -> it.id())).doesNotContain("take-back/k8s-node2");
  }

  @Test
  void aBalancersCommandIsToldOfEachServerThatIsReadyBeforeTheNodeIsDone() {
    Plan plan = plan(THREE + "[all:vars]\nkubegraft_balancer_hook=/opt/pool api\n");

    assertThat(action(plan, "balancer-in/k8s-node2"))
        .isEqualTo(
            new ControlPlaneAction.Balancer(
                true, "k8s-node2", "10.200.70.12:6443", "/opt/pool api"));
    assertThat(before(plan, "balancer-in/k8s-node2")).contains("join/k8s-node2");
    assertThat(before(plan, "verify/k8s-node2")).contains("balancer-in/k8s-node2");
  }

  @Test
  void aFirstMemberThatNobodyCanReachIsMendedByTheCommandThatIsShown() {
    EtcdMember first = cluster.members.removeFirst();
    cluster.members.add(
        new EtcdMember(
            first.id(),
            "k8s-node1",
            List.of("https://127.0.0.1:2380"),
            first.clientUrls(),
            false,
            true,
            first.health(),
            1,
            1,
            "3.5.21"));

    Refusal refusal = plan(THREE).refusals().getFirst();

    assertThat(refusal.next().inWords(Operator.unknown()))
        .contains("etcdctl member update id11 --peer-urls=https://10.200.70.11:2380");
  }

  @Test
  void podsThatSomebodyElsePutOnTheDonorAreNamed() {
    cluster.seen(
        "k8s-node1",
        11,
        facts ->
            facts.manifests.addAll(
                List.of("etcd.yaml", "kube-apiserver.yaml.bak", "kube-vip.yaml")));

    assertThat(plan(THREE).notes().toString())
        .contains("k8s-node1 also runs static pods that are not kubeadm's (kube-vip.yaml)");
  }

  /// As `kubeadm reset` does where the Node was deleted first.
  @Test
  void aMemberWithoutANodeIsNamedWithTheCommandThatRemovesIt() {
    cluster.member("k8s-node3", 13, false, new Health.Unhealthy("connection refused"));

    assertThat(plan(THREE).refusals().getFirst().next().inWords(Operator.unknown()))
        .startsWith("kubegraft remove k8s-node3 --offline");
  }
}
