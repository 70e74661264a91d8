package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.HostState;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.view.Golden;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.text.Look;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RemovalTest {
  private static final Eviction CAREFUL = new Eviction(false, false, 300);
  private static final long GIB = 1L << 30;

  private final Clusters cluster = new Clusters().read();
  private final ClusterSpec spec = Specs.example("2-add-worker.ini");
  private final List<PodInfo> pods = new ArrayList<>();
  private final Map<String, Resources> allocatable = new HashMap<>();

  RemovalTest() {
    for (int last : new int[] {14, 15, 16}) {
      String name = "k8s-node" + (last - 10);
      cluster.node(name, last, Map.of("kubernetes.io/hostname", name), List.of());
      cluster.seen(name, last, facts -> node(facts, Sample.CA));
      allocatable.put(name, new Resources(2_000, 4 * GIB, 110));
    }
    allocatable.put("k8s-node1", new Resources(2_000, 4 * GIB, 110));
  }

  private static void node(Sample facts, String ca) {
    facts.kubeletCa = Optional.of(ca);
    facts.files.add("/etc/kubernetes/kubelet.conf");
  }

  @Test
  void aWorkerIsCordonedDrainedDeletedAndCleaned() {
    pod("web-5d9f-1", "k8s-node6", "ReplicaSet", "web-5d9f");
    pod("web-5d9f-2", "k8s-node6", "ReplicaSet", "web-5d9f");

    Plan plan = plan("k8s-node6");

    assertThat(plan.steps())
        .extracting(Step::id)
        .containsExactly(
            "cordon/k8s-node6", "drain/k8s-node6", "delete/k8s-node6", "clean/k8s-node6");
    assertThat(Plans.before(plan, "clean/k8s-node6"))
        .containsExactlyInAnyOrder("cordon/k8s-node6", "drain/k8s-node6", "delete/k8s-node6");
    assertThat(plan.disruptions())
        .containsExactly(new Disruption.Evicts(List.of("default/web (2)"), "k8s-node6"));
    assertThat(plan.leavers()).containsExactly("k8s-node6");
    assertThat(plan.changed()).isEmpty();
    assertThat(plan.opens()).containsExactly("k8s-node1", "k8s-node6");
  }

  @Test
  void allAreCordonedBeforeTheFirstPodGoes() {
    Plan plan = plan("k8s-node6", "k8s-node5");

    for (String drain : List.of("drain/k8s-node5", "drain/k8s-node6")) {
      assertThat(Plans.before(plan, drain)).contains("cordon/k8s-node5", "cordon/k8s-node6");
    }
  }

  @Test
  void theOrderInWhichTheyAreNamedMeansNothing() {
    assertThat(plan("k8s-node6", "k8s-node5", "k8s-node6"))
        .isEqualTo(plan("k8s-node5", "k8s-node6"));
  }

  /// As one may join.
  @Test
  void aWorkerMayLeaveWhileAMemberOfEtcdIsDown() {
    cluster
        .member("etcd2", 12)
        .member("etcd3", 13, false, new Health.Unhealthy("https://10.200.70.13:2379: no answer"));

    assertThat(plan("k8s-node6").refusals()).isEmpty();
    assertThat(plan("k8s-node6").leavers()).containsExactly("k8s-node6");

    cluster.member("etcd2", 12, false, new Health.Unhealthy("no answer"));
    assertThat(plan("k8s-node6").refusals())
        .extracting(Refusal::code)
        .contains(Code.ETCD_UNHEALTHY);
  }

  @Test
  void theLastControlPlaneAndAnUnknownNameAreRefusedAndNothingIsDone() {
    Plan plan = plan("k8s-node1", "k8s-node6", "k8s-nodeX");

    assertThat(plan.steps()).isEmpty();
    assertThat(plan.refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.REMOVAL, Code.REMOVAL);
    assertThat(plan.refusals().toString())
        .contains("k8s-nodeX is neither", "no control plane would be left");
  }

  @Test
  void podsWithoutRoomElsewhereAreNamedAndTheOperatorMayAcceptThat() {
    pod("big", "k8s-node6", "StatefulSet", "big", new Resources(100, 3 * GIB, 1), Map.of());
    pod("here", "k8s-node4", "StatefulSet", "here", new Resources(100, 2 * GIB, 1), Map.of());
    pod("there", "k8s-node5", "StatefulSet", "there", new Resources(100, 2 * GIB, 1), Map.of());

    assertThat(plan("k8s-node6").refusals())
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.code()).isEqualTo(Code.NO_ROOM);
          assertThat(refusal.what()).contains("1 pod: default/big");
        });
    assertThat(plan(leavers(List.of("k8s-node6"), CAREFUL, true, false)).steps()).hasSize(4);
  }

  @Test
  void noPodIsCountedOnATaintedNodeOrOneWithoutItsLabels() {
    pod("tied", "k8s-node6", "ReplicaSet", "tied-1", Resources.NONE, Map.of("disk", "ssd"));

    assertThat(plan("k8s-node6").refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.NO_ROOM);

    pod("free", "k8s-node5", "ReplicaSet", "free-1");
    assertThat(plan("k8s-node4", "k8s-node5", "k8s-node6").refusals().toString())
        .contains("default/free, default/tied");
  }

  @Test
  void podsThatWouldBeLostMustBeAskedForAndTheOtherHostsGoOn() {
    pods.add(
        new PodInfo(
            "default",
            "alone",
            "1",
            "k8s-node6",
            Optional.empty(),
            false,
            false,
            List.of(),
            List.of("scratch"),
            Resources.NONE,
            Set.of(),
            Map.of(),
            Set.of(),
            List.of()));

    Plan plan = plan("k8s-node5", "k8s-node6");

    assertThat(plan.leftOut()).extracting(LeftOut::host).containsExactly("k8s-node6");
    assertThat(plan.leftOut().getFirst().what()).contains("--force", "--delete-emptydir-data");
    assertThat(plan.leavers()).containsExactly("k8s-node5");
    RemovalRequest asked =
        leavers(List.of("k8s-node6"), new Eviction(true, true, 300), false, false);
    assertThat(plan(asked).leftOut()).isEmpty();
  }

  @Test
  void podsOfDaemonSetsAndStaticPodsBelongToTheNode() {
    pod("proxy", "k8s-node6", "DaemonSet", "kube-proxy");
    pods.add(
        new PodInfo(
            "kube-system",
            "nginx-proxy-k8s-node6",
            "1",
            "k8s-node6",
            Optional.of(new PodInfo.Owner("Node", "k8s-node6")),
            true,
            false,
            List.of(),
            List.of("scratch"),
            Resources.NONE,
            Set.of(),
            Map.of(),
            Set.of(),
            List.of()));

    assertThat(plan("k8s-node6").disruptions()).isEmpty();
    assertThat(plan("k8s-node6").leftOut()).isEmpty();
  }

  @Test
  void aHostThatDoesNotAnswerIsLeftOut() {
    Problem off = new Problem(Code.SSH_UNREACHABLE, "k8s-node6: no route to host", Next.none());
    cluster.hosts.put("k8s-node6", new HostState.Unreachable(off));

    assertThat(plan("k8s-node6").leftOut())
        .extracting(LeftOut::code)
        .containsExactly(Code.SSH_UNREACHABLE);
  }

  @Test
  void theNodeOfADeadHostIsDeletedWithoutOpeningIt() {
    cluster.node("k8s-node6", 16, Map.of(), List.of(), new Health.Unhealthy("NotReady"));
    pod("web-5d9f-1", "k8s-node6", "ReplicaSet", "web-5d9f");

    Plan plan = plan(leavers(List.of("k8s-node6"), CAREFUL, false, true));

    assertThat(plan.steps()).extracting(Step::id).containsExactly("forget/k8s-node6");
    assertThat(plan.opens()).containsExactly("k8s-node1");
  }

  @Test
  void aNodeThatIsReadyIsNotDead() {
    assertThat(plan(leavers(List.of("k8s-node6"), CAREFUL, false, true)).leftOut().toString())
        .contains("is not dead");
  }

  @Test
  void aHostWhoseNodeIsDeletedAlreadyIsOnlyCleaned() {
    cluster.nodes.remove("k8s-node6");

    assertThat(plan("k8s-node6").steps()).extracting(Step::id).containsExactly("clean/k8s-node6");
  }

  @Test
  void nothingIsLeftToDoWhereAllIsRemoved() {
    cluster.nodes.remove("k8s-node6");
    cluster.seen("k8s-node6", 16);

    assertThat(plan("k8s-node6").nothingToDo()).isTrue();
  }

  @Test
  void nothingOfAnotherClusterAndNoEtcdDataAreEverTouched() {
    cluster.nodes.remove("k8s-node6");
    cluster.seen("k8s-node6", 16, facts -> node(facts, "other"));
    assertThat(plan("k8s-node6").leftOut().toString()).contains("another cluster");
    assertThat(plan("k8s-node6").steps()).isEmpty();

    cluster.seen("k8s-node6", 16, facts -> facts.etcdData = true);
    assertThat(plan("k8s-node6").leftOut().toString()).contains("/var/lib/etcd");
  }

  @Test
  void podsOfAClusterThatNobodyKnowsKeepTheHostFromBeingCleaned() {
    cluster.nodes.remove("k8s-node6");
    cluster.seen(
        "k8s-node6",
        16,
        facts -> {
          facts.files.add("/etc/kubernetes/kubelet.env");
          facts.pods = true;
        });

    assertThat(plan("k8s-node6").leftOut().toString()).contains("no file shows which cluster");
    assertThat(plan("k8s-node6").steps()).isEmpty();
  }

  @Test
  void aHostWithAMemberOfTheEtcdForEventsIsLeftOutWithTheCommandThatRemovesThat() {
    cluster.seen(
        "k8s-node6",
        16,
        facts -> {
          node(facts, Sample.CA);
          facts.kept.put("/etc/etcd-events.env", true);
        });

    assertThat(plan("k8s-node6").leftOut())
        .singleElement()
        .satisfies(out ->
            assertThat(out.next().hints().toString())
                .contains("member remove", "systemctl disable --now etcd-events"));
  }

  @Test
  void aPodThatItsControllerMakesForEachNodeNeedsNoRoomElsewhere() {
    pod("manager-1", "k8s-node6", "InstanceManager", "m", new Resources(64_000, GIB, 1), Map.of());

    assertThat(plan("k8s-node6").steps()).hasSize(4);
  }

  @Test
  void aPodThatNamesTheLeavingNodeNeedsNoRoomElsewhereAndIsNamed() {
    Map<String, String> here = Map.of("kubernetes.io/hostname", "k8s-node6");
    pod("db-0", "k8s-node6", "StatefulSet", "db", new Resources(64_000, GIB, 1), here);

    Plan plan = plan("k8s-node6");

    assertThat(plan.steps()).hasSize(4);
    assertThat(plan.notes())
        .extracting(Note::text)
        .anyMatch(text -> text.contains("no other node may run default/db"));
  }

  @Test
  void aPodThatTwoBudgetsCoverIsNamedBecauseWaitingDoesNotHelpIt() {
    pod("web-5d9f-1", "k8s-node6", "ReplicaSet", "web-5d9f");
    List<String> web = List.of("default/web-5d9f-1");

    Plan plan =
        Removal.plan(
            spec,
            cluster.state(),
            new Occupancy(
                pods,
                allocatable,
                List.of(
                    new Occupancy.Budget("default/a", 1, 1, 2, web),
                    new Occupancy.Budget("default/b", 1, 1, 2, web))),
            HostReferences.NONE,
            leavers(List.of("k8s-node6"), CAREFUL, false, false));

    assertThat(plan.notes())
        .extracting(Note::text)
        .anyMatch(text -> text.contains("default/web-5d9f-1 (default/a and default/b)"))
        .noneMatch(text -> text.contains("allows no eviction now"));
  }

  @Test
  void aClusterThatIsNotWellIsNotShrunk() {
    cluster.api = new Health.Unhealthy("etcd failed");

    assertThat(plan("k8s-node6").refusals()).isNotEmpty();
  }

  @Test
  void aBudgetThatAllowsNoEvictionAndTheLineInTheInventoryAreNamed() {
    pod("web-5d9f-1", "k8s-node6", "ReplicaSet", "web-5d9f");
    Occupancy.Budget budget =
        new Occupancy.Budget("default/web", 0, 2, 2, List.of("default/web-5d9f-1"));

    Plan plan =
        Removal.plan(
            spec,
            cluster.state(),
            new Occupancy(pods, allocatable, List.of(budget)),
            HostReferences.NONE,
            leavers(List.of("k8s-node6"), CAREFUL, false, false));

    assertThat(plan.notes())
        .extracting(Note::text)
        .anyMatch(text -> text.contains("default/web allows no eviction now"))
        .anyMatch(text -> text.contains("delete k8s-node6 from the inventory"));
  }

  @Test
  void thePlanCouldBeFollowedByHand() throws IOException {
    pod("web-5d9f-1", "k8s-node6", "ReplicaSet", "web-5d9f");
    pod("web-5d9f-2", "k8s-node6", "ReplicaSet", "web-5d9f");
    pod("db-0", "k8s-node5", "StatefulSet", "db");

    Golden.check(
        "plan-removal",
        PlanText.render(plan("k8s-node5", "k8s-node6"), Look.plain(), Optional.empty()));
  }

  private void pod(String name, String node, String kind, String owner) {
    pod(name, node, kind, owner, Resources.NONE, Map.of());
  }

  private void pod(
      String name,
      String node,
      String kind,
      String owner,
      Resources needs,
      Map<String, String> labels) {
    pods.add(
        new PodInfo(
            "default",
            name,
            name,
            node,
            Optional.of(new PodInfo.Owner(kind, owner)),
            false,
            false,
            List.of(),
            List.of(),
            needs,
            Set.of(),
            labels,
            labels.containsKey("kubernetes.io/hostname") ? Set.of(node) : Set.of(),
            List.of()));
  }

  private static RemovalRequest leavers(
      List<String> names, Eviction eviction, boolean pending, boolean offline) {
    return new RemovalRequest(
        names,
        RemovalRequest.Part.ALL,
        eviction,
        RemovalRequest.Accepted.NOTHING.with(pending, false),
        offline);
  }

  private Plan plan(String... hosts) {
    return plan(leavers(List.of(hosts), CAREFUL, false, false));
  }

  private Plan plan(RemovalRequest leavers) {
    return Removal.plan(
        spec,
        cluster.state(),
        new Occupancy(pods, allocatable, List.of()),
        HostReferences.NONE,
        leavers);
  }
}
