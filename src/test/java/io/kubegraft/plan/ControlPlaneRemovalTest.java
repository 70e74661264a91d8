package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.ControlPlaneAction.ClusterInfo;
import io.kubegraft.plan.step.ControlPlaneAction.KubeadmConfig;
import io.kubegraft.plan.step.ControlPlaneAction.Kubeconfigs;
import io.kubegraft.plan.step.ControlPlaneAction.UpdateApiServer;
import io.kubegraft.plan.step.ControlPlaneAction.UpdateProxy;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.Golden;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.text.Look;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Control planes and members of etcd leave: a cluster of three and three, which Kubespray made, so
/// that k8s-node1 is the one that everything points to.
class ControlPlaneRemovalTest {
  private static final String PROXY = ":6443";

  private final Clusters cluster = new Clusters().read();
  private final ClusterSpec spec = Specs.example("4-add-etcd.ini");
  private final Map<String, OnHost> hosts = new HashMap<>();
  private final List<PodInfo> pods = new ArrayList<>();
  private String clusterInfo = "https://10.200.70.11:6443";
  private String kubeProxy = "https://127.0.0.1:6443";
  private List<String> behindEndpoint = List.of();

  ControlPlaneRemovalTest() {
    List<String> urls = List.of(client(1), client(2), client(3));
    cluster.endpoints = urls;
    cluster.coordinator = "k8s-node2";
    for (int number : new int[] {2, 3}) {
      String name = "k8s-node" + number;
      cluster.node(name, 10 + number, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of());
      cluster.member("etcd" + number, 10 + number);
      cluster.certSans.addAll(List.of(name, "10.200.70.1" + number));
      hosts.put(name, files(Map.of("/etc/kubernetes/admin.conf", "https://10.200.70.11:6443")));
    }
    for (int number : new int[] {1, 2, 3}) {
      cluster.server("k8s-node" + number, 10 + number, urls);
      cluster.seen("k8s-node" + number, 10 + number, ControlPlaneRemovalTest::member);
    }
    for (String worker : List.of("k8s-node4", "k8s-node5")) {
      hosts.put(
          worker,
          new OnHost.Files(
              List.of("10.200.70.11" + PROXY, "10.200.70.12" + PROXY, "10.200.70.13" + PROXY),
              Map.of("/etc/kubernetes/kubelet.conf", "https://localhost:6443"),
              Map.of(),
              Map.of()));
    }
  }

  private static void member(Sample facts) {
    facts.kubeletCa = Optional.of(Sample.CA);
    facts.etcdData = true;
    facts.files.addAll(List.of("/etc/kubernetes/kubelet.conf", "/etc/etcd.env"));
  }

  private static OnHost.Files files(Map<String, String> kubeconfigs) {
    return new OnHost.Files(
        List.of(),
        kubeconfigs,
        Map.of("etcd1", peer(1), "etcd2", peer(2), "etcd3", peer(3)),
        Map.of());
  }

  private static String client(int number) {
    return "https://10.200.70.1" + number + ":2379";
  }

  private static String peer(int number) {
    return "https://10.200.70.1" + number + ":2380";
  }

  @Test
  void theFirstControlPlaneLeavesLikeAnyOtherAndNothingNamesItAnyMore() {
    Plan plan = plan(true, "k8s-node1");

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.leftOut()).isEmpty();
    assertThat(action(plan, "cluster-info/k8s-node2"))
        .isEqualTo(new ClusterInfo("https://10.200.70.12:6443"));
    assertThat(action(plan, "kubeadm-config/k8s-node2"))
        .isEqualTo(
            new KubeadmConfig(
                List.of(client(2), client(3)),
                List.of(),
                List.of("10.200.70.11", "k8s-node1"),
                Optional.of("10.200.70.12:6443")));
    assertThat(action(plan, "kubeconfigs/k8s-node3"))
        .isEqualTo(
            new Kubeconfigs(Map.of("/etc/kubernetes/admin.conf", "https://10.200.70.13:6443")));
    assertThat(action(plan, "proxy/k8s-node4"))
        .isEqualTo(new UpdateProxy(List.of("10.200.70.12:6443", "10.200.70.13:6443")));
    assertThat(action(plan, "apiserver/k8s-node3"))
        .isEqualTo(new UpdateApiServer("k8s-node3", List.of(client(2), client(3)), List.of()));
    assertThat(plan.steps()).extracting(Step::id).doesNotContain("apiserver/k8s-node1");
    assertThat(plan.opens())
        .containsExactly("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node4", "k8s-node5");
  }

  @Test
  void aNodeThatCanNotBeReadIsMarkedForTheNextApply() {
    hosts.put("k8s-node4", new OnHost.NotSeen("no route to host"));

    Plan plan = plan(true, "k8s-node1");

    assertThat(plan.refusals()).isEmpty();
    assertThat(action(plan, "mark/k8s-node2"))
        .isEqualTo(new ControlPlaneAction.MarkOutdated(List.of("k8s-node4"), true));
    assertThat(plan.steps()).extracting(Step::id).doesNotContain("proxy/k8s-node4");
  }

  @Test
  void aLocalHaproxyLearnsOfThoseThatStay() {
    haproxy("k8s-node4", 1);

    assertThat(action(plan(true, "k8s-node1"), "haproxy/k8s-node4"))
        .isEqualTo(
            new ControlPlaneAction.HaproxyServers(
                Map.of("k8s-node2", "10.200.70.12:6443", "k8s-node3", "10.200.70.13:6443"),
                Map.of("k8s-node1", "10.200.70.11:6443")));
  }

  private void haproxy(String host, int... servers) {
    hosts.put(
        host,
        new OnHost.Files(
            Arrays.stream(servers).mapToObj(number -> "10.200.70.1" + number + PROXY).toList(),
            Map.of(),
            Map.of(),
            Map.of(),
            true));
  }

  @Test
  void theNameOfAMemberNeverSelectsAHostThatHasAnotherName() {
    assertThat(plan(true, "etcd3").refusals().toString())
        .contains("etcd3 is neither in the inventory nor in the cluster")
        .contains("the etcd member named etcd3 is on k8s-node3");
  }

  @Test
  void aHostIsStoppedOnlyWhenNobodyAsksItAnyMore() {
    Plan plan = plan(false, "k8s-node1", "k8s-node3");

    for (String host : List.of("k8s-node1", "k8s-node3")) {
      assertThat(Plans.before(plan, "delete/" + host))
          .contains(
              "drain/k8s-node1",
              "drain/k8s-node3",
              "etcd-remove/k8s-node1",
              "etcd-remove/k8s-node3",
              "apiserver/k8s-node2",
              "kubeadm-config/k8s-node2",
              "cluster-info/k8s-node2",
              "proxy/k8s-node4",
              "proxy/k8s-node5");
      assertThat(Plans.before(plan, "etcd-clean/" + host)).contains("etcd-remove/" + host);
      assertThat(Plans.before(plan, "clean/" + host)).contains("etcd-clean/" + host);
    }
  }

  @Test
  void membersLeaveOneByOneAfterASnapshotOfOneThatStaysAndTheLeaderLast() {
    Plan plan = plan(false, "k8s-node1", "k8s-node3");

    assertThat(Plans.before(plan, "etcd-remove/k8s-node3"))
        .contains("snapshot/k8s-node2")
        .doesNotContain("etcd-remove/k8s-node1");
    assertThat(Plans.before(plan, "etcd-remove/k8s-node1")).contains("etcd-remove/k8s-node3");
  }

  @Test
  void anEvenNumberOfVotersMustBeAskedFor() {
    assertThat(plan(false, "k8s-node3").refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.ETCD_EVEN);
    assertThat(plan(true, "k8s-node3").refusals()).isEmpty();
  }

  @Test
  void aHealthyVoterIsNotGivenUpForAnEvenNumberAndTheAdviceNamesNoOtherOne() {
    assertThat(next(plan(false, "k8s-node3").refusals()))
        .isEqualTo(
            """
            kubegraft replace k8s-node3 NEW   # adds NEW, a host of the group etcd, before the old \
            one is removed
            kubegraft apply --accept-even   # if that is what you want, for example until you add \
            another one\
            """);
  }

  @Test
  void ofSeveralHealthyVotersOneMayStay() {
    cluster.member("etcd4", 14);

    assertThat(next(plan(false, "k8s-node1", "k8s-node3").refusals()))
        .startsWith(
            "name one host fewer, for example omit k8s-node1: etcd keeps 3 voters\nkubegraft apply");
  }

  @Test
  void aDeadVoterMayAlwaysLeaveAndThePlanSaysWhatToAdd() {
    deadMember(3);
    assertMayLeave(RemovalRequest.Part.ETCD);
    dead(3);
    assertMayLeave(RemovalRequest.Part.ALL);
  }

  private void assertMayLeave(RemovalRequest.Part part) {
    Plan plan =
        plan(
            new RemovalRequest(
                List.of("k8s-node3"),
                part,
                new Eviction(false, false, 300),
                RemovalRequest.Accepted.NOTHING,
                true));

    assertThat(plan.refusals()).as("%s", part).isEmpty();
    assertThat(plan.steps()).extracting(Step::id).contains("etcd-remove/k8s-node3");
    assertThat(plan.notes().toString())
        .contains("etcd then has 2 voters, quorum 2, tolerates no failure. Add another member")
        .contains("list a new host in the group etcd of the inventory, then: kubegraft apply");
    assertThat(PlanText.render(plan, Look.plain(), Optional.empty()).replaceAll("\\s+", " "))
        .contains("3 voters, 1 down (quorum 2, tolerates no failure) → 2 voters");
  }

  @Test
  void aMemberWhoseHostIsForgottenIsNamedAndGoesByItsNameOrAddress() {
    dead(3);
    cluster.nodes.remove("k8s-node3");
    cluster.servers.removeIf(server -> server.node().equals("k8s-node3"));
    hosts.remove("k8s-node3");
    ClusterSpec without = spec.only(host -> !host.name().equals("k8s-node3"));

    Plan byHost = plan(without, leavers(false, true, "k8s-node3"));

    assertThat(byHost.refusals().toString())
        .contains("k8s-node3 is neither in the inventory nor in the cluster")
        .contains("etcd has a dead member whose host is not in the inventory: etcd3 at");
    assertThat(next(byHost.refusals())).startsWith("kubegraft remove etcd3 --offline");
    for (String name : List.of("etcd3", "10.200.70.13", "id13")) {
      assertThat(plan(without, leavers(false, true, name)).steps())
          .as(name)
          .extracting(Step::id)
          .contains("etcd-remove/etcd3");
    }
  }

  @Test
  void whoeverIsReplacedByItsOwnMachineMustBeSwitchedOn() {
    dead(3);
    RemovalRequest leavers =
        new RemovalRequest(
            List.of("k8s-node3"),
            RemovalRequest.Part.ALL,
            new Eviction(false, false, 300),
            RemovalRequest.Accepted.NOTHING.with(true, true),
            true,
            Optional.of("k8s-node3"));

    assertThat(
            plan(spec.only(host -> !host.name().equals("k8s-node3")), leavers).notes().toString())
        .contains("make sure that k8s-node3 is powered on and reinstalled")
        .doesNotContain("Add another member");
    assertThat(offline("k8s-node3").notes().toString())
        .contains("make sure that k8s-node3 is powered off");
  }

  private static String next(List<Refusal> refusals) {
    assertThat(refusals).hasSize(1);
    return refusals.getFirst().next().inWords(Operator.unknown());
  }

  @Test
  void allControlPlanesAreNeverRemoved() {
    assertThat(plan(true, "k8s-node1", "k8s-node2", "k8s-node3").refusals().toString())
        .contains("no control plane would be left");
  }

  @Test
  void theOnlyApiServerThatAnswersIsNotRemoved() {
    cluster.coordinator = "k8s-node1";

    assertThat(plan(true, "k8s-node1").refusals().toString())
        .contains("the only API server that responds is on k8s-node1");
  }

  @Test
  void aDeadControlPlaneIsRemovedWithoutOpeningIt() {
    dead(3);

    Plan plan = offline("k8s-node3");

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.steps())
        .extracting(Step::id)
        .contains("forget/k8s-node3", "etcd-remove/k8s-node3", "apiserver/k8s-node1")
        .doesNotContain("etcd-clean/k8s-node3", "delete/k8s-node3", "clean/k8s-node3");
    assertThat(plan.opens()).doesNotContain("k8s-node3");
    assertThat(Plans.before(plan, "apiserver/k8s-node1")).contains("forget/k8s-node3");
    assertThat(Plans.before(plan, "etcd-remove/k8s-node3")).doesNotContain("forget/k8s-node3");
  }

  @Test
  void aHealthyOneIsNotRemovedWhileAnotherIsDead() {
    dead(3);

    assertThat(plan(true, "k8s-node1").refusals()).isNotEmpty();
    assertThat(plan(true, "k8s-node1").steps()).isEmpty();
  }

  @Test
  void aMemberThatAnswersIsNotDead() {
    assertThat(offline("k8s-node3").leftOut())
        .extracting(LeftOut::what)
        .allMatch(what -> what.contains("its host is not dead"));
  }

  @Test
  void withRoleEtcdTheNodeStays() {
    Plan plan =
        plan(
            new RemovalRequest(
                List.of("k8s-node3"),
                RemovalRequest.Part.ETCD,
                new Eviction(false, false, 300),
                RemovalRequest.Accepted.NOTHING.with(false, true),
                false));

    assertThat(plan.steps())
        .extracting(Step::id)
        .containsExactlyInAnyOrder(
            "snapshot/k8s-node1",
            "etcd-remove/k8s-node3",
            "etcd-clean/k8s-node3",
            "etcd-env/k8s-node1",
            "etcd-env/k8s-node2",
            "apiserver/k8s-node1",
            "apiserver/k8s-node2",
            "apiserver/k8s-node3",
            "kubeadm-config/k8s-node2");
  }

  @Test
  void whatACutOffRunHasLeftIsDoneByTheNext() {
    cluster.nodes.remove("k8s-node3");
    cluster.members.removeIf(member -> member.name().equals("etcd3"));
    cluster.servers.removeIf(server -> server.node().equals("k8s-node3"));
    cluster.seen(
        "k8s-node3",
        13,
        facts -> {
          member(facts);
          facts.files.add("/var/lib/etcd/.kubegraft-removing");
        });

    assertThat(plan(true, "k8s-node3").steps())
        .extracting(Step::id)
        .contains(
            "etcd-clean/k8s-node3",
            "apiserver/k8s-node1",
            "apiserver/k8s-node2",
            "kubeadm-config/k8s-node2",
            "proxy/k8s-node4",
            "clean/k8s-node3")
        .doesNotContain("etcd-remove/k8s-node3", "snapshot/k8s-node1");
  }

  @Test
  void whereAllIsDoneNothingIsLeftToDo() {
    cluster.nodes.remove("k8s-node3");
    cluster.members.removeIf(member -> member.name().equals("etcd3"));
    cluster.seen("k8s-node3", 13);
    cluster.endpoints = List.of(client(1), client(2));
    cluster.certSans.removeAll(List.of("k8s-node3", "10.200.70.13"));
    cluster.servers.clear();
    cluster.server("k8s-node1", 11, cluster.endpoints);
    cluster.server("k8s-node2", 12, cluster.endpoints);
    hosts.clear();

    assertThat(plan(false, "k8s-node3").nothingToDo()).isTrue();
  }

  @Test
  void kubeProxysThatAskTheHostStandInTheWay() {
    kubeProxy = "https://10.200.70.11:6443";

    assertThat(plan(true, "k8s-node1").refusals().toString()).contains("kube-proxy on every node");
  }

  @Test
  void anEndpointsNameThatOnlyLeadsToTheHostStandsInTheWay() {
    cluster.endpoint = Optional.of("api.example.org:6443");
    behindEndpoint = List.of("10.200.70.11");

    assertThat(plan(true, "k8s-node1").refusals())
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.toString())
              .contains("api.example.org resolves to 10.200.70.11, which is being removed")
              .contains("/etc/hosts on every host");
        });
    assertThat(plan(true, "k8s-node3").refusals()).isEmpty();
  }

  @Test
  void anEndpointsNameThatAlsoLeadsToOthersIsSaid() {
    cluster.endpoint = Optional.of("api.example.org:6443");
    behindEndpoint = List.of("10.200.70.11", "10.200.70.12");

    Plan plan = plan(true, "k8s-node1");

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.notes().toString()).contains("api.example.org also resolves to 10.200.70.11");
    assertThat(plan(true, "k8s-node3").notes().toString()).doesNotContain("api.example.org");
  }

  @Test
  void aBalancerForgetsAnApiServerBeforeItIsStopped() {
    ClusterSpec told = Specs.example("4-add-etcd.ini", "kubegraft_balancer_hook=/opt/pool");

    Plan plan = plan(told, leavers(true, false, "k8s-node3"));

    assertThat(Plans.action(plan, "balancer-out/k8s-node3").inWords())
        .isEqualTo("run locally: /opt/pool out k8s-node3 10.200.70.13:6443");
    assertThat(Plans.before(plan, "delete/k8s-node3")).contains("balancer-out/k8s-node3");
  }

  @Test
  void thePlanCouldBeFollowedByHand() throws IOException {
    Golden.check(
        "plan-removal-control-planes",
        PlanText.render(plan(false, "k8s-node1", "k8s-node3"), Look.plain(), Optional.empty()));
  }

  private void dead(int number) {
    Health off = new Health.Unhealthy("NotReady");
    String name = "k8s-node" + number;
    cluster.node(name, 10 + number, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of(), off);
    cluster.server(name, 10 + number, cluster.endpoints, off);
    deadMember(number);
  }

  private void deadMember(int number) {
    Health off = new Health.Unhealthy("no answer");
    EtcdMember member =
        cluster.members.stream()
            .filter(it -> it.name().equals("etcd" + number))
            .findFirst()
            .orElseThrow();
    cluster.members.set(cluster.members.indexOf(member), member.with(off));
  }

  private static Object action(Plan plan, String id) {
    return plan.steps().stream()
        .filter(step -> step.id().equals(id))
        .findFirst()
        .map(step -> (Object) step.action())
        .orElse("no step " + id + " in " + plan.steps().stream().map(Step::id).toList());
  }

  /// An API server asks the member beside it alone: it must not outlive it.
  @Test
  void whereEtcdRunsBesideApiServersTheControlPlaneStopsBeforeItsMemberLeaves() {
    cluster.endpoints = List.of();
    for (int number : new int[] {1, 2, 3}) {
      cluster.server("k8s-node" + number, 10 + number, List.of("https://127.0.0.1:2379"));
    }

    Plan plan = plan(true, "k8s-node3");

    assertThat(plan.refusals()).isEmpty();
    assertThat(Plans.before(plan, "etcd-remove/k8s-node3")).contains("stop/k8s-node3");
    assertThat(plan.steps().stream().map(it -> it.action().kind()))
        .doesNotContain("etcd-env", "apiserver");
  }

  @Test
  void aDemotionIsRefusedWhileAPodRequiresAControlPlane() {
    assertThat(demote(false).refusals()).isEmpty();
    List<DaemonSet.Term> affinity =
        List.of(
            new DaemonSet.Term(
                List.of(
                    new DaemonSet.Expression(Clusters.CONTROL_PLANE_LABEL, "Exists", List.of()))));
    pods.add(
        new PodInfo(
            "shop",
            "operator",
            "1",
            "k8s-node3",
            Optional.empty(),
            false,
            false,
            List.of(),
            List.of(),
            Resources.NONE,
            Set.of(),
            Map.of(),
            Set.of(),
            affinity));
    cluster.daemonSets.add(
        new DaemonSet("shop", "agent", Map.of(), affinity, List.of(), Set.of(), Set.of(), 3));

    assertThat(demote(false).refusals())
        .singleElement()
        .satisfies(it -> assertThat(it.what()).contains("k8s-node3", "shop/operator"));
    assertThat(demote(true).notes())
        .extracting(Note::text)
        .anyMatch(it -> it.contains("shop/operator"))
        .anyMatch(it -> it.contains("DaemonSet shop/agent"));

    cluster.node(
        "k8s-node3", 13, Map.of(Clusters.CONTROL_PLANE_LABEL, "", RoleChange.LABEL, ""), List.of());
    assertThat(demote(false).steps()).as("an interrupted demotion resumes").isNotEmpty();
  }

  private Plan demote(boolean acceptReferences) {
    return plan(
        new RemovalRequest(
            List.of("k8s-node3"),
            RemovalRequest.Part.CONTROL_PLANE,
            new Eviction(false, false, 300),
            new RemovalRequest.Accepted(false, true, false, acceptReferences),
            false));
  }

  private Plan plan(boolean even, String... names) {
    return plan(leavers(even, false, names));
  }

  private Plan offline(String... names) {
    return plan(leavers(true, true, names));
  }

  private static RemovalRequest leavers(boolean even, boolean offline, String... names) {
    return new RemovalRequest(
        List.of(names),
        RemovalRequest.Part.ALL,
        new Eviction(false, false, 300),
        RemovalRequest.Accepted.NOTHING.with(false, even),
        offline);
  }

  private Plan plan(RemovalRequest leavers) {
    return plan(spec, leavers);
  }

  private Plan plan(ClusterSpec spec, RemovalRequest leavers) {
    Map<String, OnHost> staying = new HashMap<>(hosts);
    leavers.names().forEach(staying::remove);
    return Removal.plan(
        spec,
        cluster.state(),
        new Occupancy(pods, Map.of(), List.of()),
        new HostReferences(
            Optional.of(clusterInfo), Optional.of(kubeProxy), staying, behindEndpoint),
        leavers);
  }
}
