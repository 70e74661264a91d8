package io.kubegraft.plan;

import static io.kubegraft.plan.Plans.action;
import static io.kubegraft.plan.Plans.before;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.ApiFront.Unclear;
import io.kubegraft.cluster.controlplane.ApiFront.Vrrp;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.VrrpNetwork;
import io.kubegraft.graft.controlplane.KeepalivedUpdate;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.front.FrontProbe;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction.HaproxyServers;
import io.kubegraft.plan.step.ControlPlaneAction.KeepalivedPeers;
import io.kubegraft.plan.step.ControlPlaneAction.ShareAddress;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.RemovalAction.LeaveAddress;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// keepalived, haproxy and kube-vip on the control planes follow them.
class ApiFrontsTest {
  private static final String ADDRESS = "10.200.70.10";
  private static final Set<String> BOTH = Set.of("haproxy", "keepalived");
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

  ApiFrontsTest() {
    cluster.version = "v1.35.4";
    cluster.configApiVersion = "kubeadm.k8s.io/v1beta4";
    cluster.read();
    cluster.endpoints = List.of();
    cluster.etcdCertFile = Optional.empty();
    cluster.etcdModels.clear();
    cluster.certSans.clear();
    cluster.endpoint = Optional.of(ADDRESS + ":8443");
    cluster.server("k8s-node1", 11, List.of("https://127.0.0.1:2379"));
    for (int number : new int[] {2, 3}) {
      cluster.seen(
          "k8s-node" + number,
          10 + number,
          facts -> facts.reaches.put(ADDRESS + ":8443", Reach.OPEN));
    }
    first(_ -> {});
  }

  /// haproxy and keepalived for the API, unless a test says otherwise.
  private static final class Front {
    Set<String> parts = BOTH;
    List<String> servers = servers(1);
    List<String> singledOut = List.of();
    List<Vrrp> instances = List.of(multicast("api", ADDRESS));
    List<String> realServers = List.of();
    List<String> held = List.of();
    Map<String, List<String>> names = Map.of();
    List<Unclear> unclear = List.of();
  }

  private static ApiFront front(Consumer<Front> change) {
    Front it = new Front();
    change.accept(it);
    return new ApiFront(
        it.parts,
        Map.of("haproxy", "haproxy", "keepalived", "keepalived"),
        it.servers,
        it.singledOut,
        it.instances,
        it.realServers,
        List.of(),
        it.held,
        it.names,
        it.unclear);
  }

  private static Vrrp multicast(String name, String address) {
    return new Vrrp(name, Optional.empty(), List.of(address), Optional.empty(), Optional.empty());
  }

  private static Vrrp unicast(String address, String own, String... peers) {
    return new Vrrp(
        "of-" + address,
        Optional.empty(),
        List.of(address),
        Optional.of(List.of(peers)),
        Optional.of(own));
  }

  private void first(Consumer<Front> change) {
    cluster.front("k8s-node1", front(change));
  }

  private static List<String> servers(int... numbers) {
    return java.util.Arrays.stream(numbers)
        .mapToObj(number -> "10.200.70.1" + number + ":6443")
        .toList();
  }

  private Plan plan() {
    ClusterSpec spec = Specs.of(THREE);
    return Planner.plan(spec, cluster.state(), cluster.models(), Scope.everything());
  }

  @Test
  void aNewControlPlaneGetsItsPartWhenTheOthersLeadToIt() {
    Plan plan = plan();

    assertThat(plan.leftOut()).isEmpty();
    assertThat(action(plan, "haproxy/k8s-node1"))
        .isEqualTo(
            new HaproxyServers(
                Map.of(
                    "k8s-node1",
                    "10.200.70.11:6443",
                    "k8s-node2",
                    "10.200.70.12:6443",
                    "k8s-node3",
                    "10.200.70.13:6443")));
    assertThat(before(plan, "haproxy/k8s-node1")).contains("join/k8s-node2", "join/k8s-node3");
    assertThat(before(plan, "share-address/k8s-node3")).contains("haproxy/k8s-node1");
    assertThat(before(plan, "verify/k8s-node3")).contains("share-address/k8s-node3");
    assertThat(action(plan, "share-address/k8s-node3"))
        .isInstanceOfSatisfying(
            ShareAddress.class,
            share -> {
              assertThat(share.parts()).containsExactly("haproxy", "keepalived");
              assertThat(share.addresses()).containsExactly(ADDRESS);
              assertThat(share.holders()).containsExactly("k8s-node1");
            });
  }

  /// A run may have been cut off between the file and its reload.
  @Test
  void aHaproxyWhoseFileIsRightIsToldAllTheSame() {
    first(it -> it.servers = servers(1, 2, 3));

    assertThat(plan().steps()).extracting(Step::id).contains("haproxy/k8s-node1");
  }

  /// Which versions a distribution still has changes from week to week.
  @Test
  void itsProgramsAreInstalledInTheVersionThatItsSystemHas() {
    assertThat(action(plan(), "packages/k8s-node2"))
        .isEqualTo(new Action.InstallPackages(Map.of("haproxy", "", "keepalived", "")));
  }

  @Test
  void nobodyIsAskedToTellABalancerThatIsOurs() {
    assertThat(plan().notes().toString()).doesNotContain("load balancer");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ip=10.200.70.11", "", "ansible_host=203.0.113.11"})
  void whereKeepalivedListsItsPeersTheyLearnTheAddressesOfEachOther(String known) {
    first(it -> it.instances = List.of(unicast(ADDRESS, "10.200.70.11", "10.200.70.19")));

    Plan plan =
        Planner.plan(
            Specs.of(THREE.replace("ip=10.200.70.11", known)),
            cluster.state(),
            cluster.models(),
            Scope.everything());

    assertThat(action(plan, "keepalived/k8s-node1"))
        .isEqualTo(
            new KeepalivedPeers(
                List.of(ADDRESS), List.of("10.200.70.12", "10.200.70.13"), List.of()));
    assertThat(((ShareAddress) action(plan, "share-address/k8s-node2")).peers())
        .containsExactly("10.200.70.11", "10.200.70.13");
  }

  @Test
  void peersOnASecondNetworkGetAddressesOfThatNetworkOrNobodyJoins() {
    first(it -> it.instances = List.of(unicast(ADDRESS, "192.168.5.1", "192.168.5.9")));
    Plans.assertRefused(plan(), "k8s-node2 has no address in that network");

    for (int number : new int[] {2, 3}) {
      cluster.seen(
          "k8s-node" + number,
          10 + number,
          facts -> {
            facts.reaches.put(ADDRESS + ":8443", Reach.OPEN);
            facts.network =
                new HostFacts.Network(
                    Map.of("10.200.70.1" + number, 24, "192.168.5." + number, 24),
                    Set.of(),
                    Optional.empty());
          });
    }

    assertThat(((KeepalivedPeers) action(plan(), "keepalived/k8s-node1")).peers())
        .containsExactly("192.168.5.2", "192.168.5.3");
    assertThat(((ShareAddress) action(plan(), "share-address/k8s-node2")).peers())
        .containsExactly("192.168.5.1", "192.168.5.3");
  }

  @Test
  void anInstanceForSomethingElseGetsNoPeersAndDoesNotGoToTheNewHost() {
    first(it ->
        it.instances =
            List.of(
                multicast("api", ADDRESS),
                unicast("10.200.70.99", "10.200.70.11", "10.200.70.19")));

    Plan plan = plan();

    assertThat(plan.steps()).extracting(Step::id).doesNotContain("keepalived/k8s-node1");
    assertThat(((ShareAddress) action(plan, "share-address/k8s-node2")).addresses())
        .containsExactly(ADDRESS);
    assertThat(plan.notes().toString()).contains("only the API's instance, not of-10.200.70.99");
  }

  @Test
  void instancesOfOneGroupMoveTogetherUnlessTheyListPeers() {
    for (Optional<List<String>> peers :
        List.of(Optional.<List<String>>empty(), Optional.of(List.of("10.200.70.19")))) {
      first(it ->
          it.instances =
              Stream.of(ADDRESS, "fd00::10")
                  .map(address ->
                      new Vrrp(
                          address, Optional.of("both"), List.of(address), peers, Optional.empty()))
                  .toList());
      if (peers.isPresent()) {
        Plans.assertRefused(plan(), "several unicast instances");
      } else {
        assertThat(((ShareAddress) action(plan(), "share-address/k8s-node2")).addresses())
            .containsExactly(ADDRESS, "fd00::10");
      }
    }
  }

  /// With the real keepalived. The second address is in another network.
  @Tag("integration")
  @Test
  void severalInstancesWithPeersBecomeOneByTheAdvice(@TempDir Path folder) {
    String instance =
        """
        vrrp_instance %s {
          version 3
          advert_int 0.2
          interface %s
          virtual_router_id %d
          unicast_peer { %s }
          virtual_ipaddress { %s }
        }
        """;
    String api = instance.formatted("api", "eth0", 51, "10.200.70.19", ADDRESS);
    String inner = instance.formatted("inner", "eth1", 52, "192.168.5.9", "192.168.5.10");
    String group = "vrrp_sync_group both {\n  group {\n    api\n    inner\n  }\n}\n";
    try (VrrpNetwork network = new VrrpNetwork(folder)) {
      var host = network.host("k8s-node1", "eth0 10.200.70.11/24", "eth1 192.168.5.1/24");
      host.files.file(KeepalivedConfig.PATH, group + api + inner);
      host.startKeepalived();
      cluster.front("k8s-node1", FrontProbe.read(host, List.of("front keepalived")));
      assertThat(plan().refusals().getFirst().next().inWords(Operator.unknown()))
          .contains("vrrp_sync_group", "virtual_ipaddress_excluded", "ADDRESS dev INTERFACE");

      host.files.file(
          KeepalivedConfig.PATH,
          group.replace("    inner\n", "")
              + api.replace("\n}", "\n  virtual_ipaddress_excluded { 192.168.5.10 dev eth1 }\n}"));
      cluster.front("k8s-node1", FrontProbe.read(host, List.of("front keepalived")));
      KeepalivedUpdate update =
          new KeepalivedUpdate(host, (KeepalivedPeers) action(plan(), "keepalived/k8s-node1"));
      update.act((_, _, _) -> {});
      update.verify((_, _, _) -> {});

      assertThat(host.loaded()).contains("peer 10.200.70.12").doesNotContain("inner");
      Awaitility.await("each address is on its interface")
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() ->
              assertThat(host.sh("ip -o addr"))
                  .containsPattern("eth0 +inet " + ADDRESS)
                  .containsPattern("eth1 +inet 192.168.5.10"));
    }
  }

  @Test
  void aHaproxyThatHasTheNamesOfNodesIsKnownAsWell() {
    first(it -> it.servers = List.of("k8s-node1:6443"));

    assertThat(plan().steps()).extracting(Step::id).contains("haproxy/k8s-node1");
  }

  @Test
  void programsThatServeSomethingElseAreLeftAlone() {
    first(it -> {
      it.servers = List.of("10.200.70.11:30080");
      it.instances = List.of(multicast("web", "10.200.70.99"));
    });

    assertThat(plan().steps().stream().map(step -> step.action().kind()))
        .doesNotContain("haproxy", "share-address", "packages");
  }

  @Test
  void aHaproxyOfTheApiMakesNoKeepalivedTheApis() {
    first(it -> it.instances = List.of(multicast("web", "10.200.70.99")));

    Plan plan = plan();

    assertThat(((ShareAddress) action(plan, "share-address/k8s-node2")).parts())
        .containsExactly("haproxy");
    assertThat(action(plan, "packages/k8s-node2"))
        .isEqualTo(new Action.InstallPackages(Map.of("haproxy", "")));
    assertThat(plan.notes().toString()).contains("load balancer", "it is left unchanged");
  }

  @Test
  void anAddressIsKnownAsTheEndpointByItsNameInDns() {
    cluster.endpoint = Optional.of("api.example.org:8443");
    for (int number : new int[] {2, 3}) {
      cluster.seen(
          "k8s-node" + number,
          10 + number,
          facts -> facts.reaches.put("api.example.org:8443", Reach.OPEN));
    }
    first(it -> it.names = Map.of("api.example.org", List.of(ADDRESS)));

    assertThat(((ShareAddress) action(plan(), "share-address/k8s-node2")).parts())
        .containsExactly("haproxy", "keepalived");
  }

  @Test
  void realServersAreLeftToTheOperatorWithAWord() {
    first(it -> {
      it.parts = Set.of("keepalived");
      it.servers = List.of();
    });
    assertThat(plan().notes().toString()).contains("listens on the endpoint's port on k8s-node1");

    first(it -> it.realServers = servers(1));
    assertThat(plan().notes().toString()).contains("real_server");

    OnHost stays =
        files(
            front(it -> {
              it.servers = servers(1, 2, 3);
              it.realServers = servers(1, 2, 3);
              it.singledOut = servers(1);
            }));
    assertThat(without("k8s-node1", false, Map.of("k8s-node2", stays)).notes().toString())
        .contains("First remove those of the departing hosts", "with only a departing host in it");
  }

  private static ApiFront unclear(String... about) {
    return front(it -> {
      it.servers = servers(1, 2, 3);
      it.unclear = List.of(new Unclear("/etc/x.conf:7", "why", "change it", List.of(about), false));
    });
  }

  @Test
  void whatIsNotUnderstoodIsRefusedWhereItMayConcernTheApi() {
    cluster.front("k8s-node1", unclear("10.200.70.11:30080"));
    assertThat(plan().refusals()).isEmpty();

    cluster.front("k8s-node1", unclear("10.200.70.11:6443"));
    Plans.assertRefused(plan(), "k8s-node1: /etc/x.conf:7 can't be interpreted");
    Plans.assertRefused(
        without("k8s-node1", false, Map.of("k8s-node2", files(unclear()))),
        "k8s-node2: /etc/x.conf:7 can't be interpreted");
  }

  private static ApiFront withCondition(Vrrp instance, String about) {
    return front(it -> {
      it.servers = servers(1, 2, 3);
      it.instances = List.of(instance);
      it.unclear = List.of(new Unclear("/etc/x.conf:7", "why", "change it", List.of(about), true));
    });
  }

  private Plan withoutTheFirst(ApiFront others) {
    return without("k8s-node1", false, Map.of("k8s-node2", files(others)));
  }

  @Test
  void aConditionStopsOnlyWhatCopiesOrEditsItsInstance() {
    ApiFront conditional = withCondition(multicast("api", ADDRESS), ADDRESS);
    cluster.front("k8s-node1", withCondition(multicast("api", ADDRESS), "10.200.70.99"));
    assertThat(plan().refusals()).isEmpty();

    cluster.front("k8s-node1", conditional);
    Plans.assertRefused(plan(), "can't be interpreted");

    assertThat(withoutTheFirst(conditional).steps())
        .extracting(Step::id)
        .contains("leave-address/k8s-node1", "haproxy/k8s-node2");
  }

  @Test
  void nobodyLeavesWhereAConditionMayBeAboutPeers() {
    Plans.assertRefused(
        withoutTheFirst(withCondition(unicast(ADDRESS, "10.200.70.12"), ADDRESS)),
        "can't be interpreted");
  }

  @Test
  void nobodyLeavesWhereTheApisAddressIsInAVariable() {
    Plans.assertRefused(
        withoutTheFirst(withCondition(multicast("api", "$VIP"), ADDRESS)), "can't be interpreted");
  }

  @Test
  void aDeadHostIsRemovedAllTheSame() {
    Plan plan =
        without(
            "k8s-node1", true, Map.of("k8s-node2", files(unclear()), "k8s-node3", balancing(1, 3)));

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.steps())
        .extracting(Step::id)
        .contains("haproxy/k8s-node3")
        .doesNotContain("haproxy/k8s-node2");
    assertThat(plan.notes().toString()).contains("/etc/x.conf:7", "manually");
  }

  @Test
  void oneThatLeavesIsNoPeerOnASecondNetworkAnyMore() {
    cluster.seen("k8s-node1", 11, facts -> facts.addresses = Set.of("10.200.70.11", "192.168.5.1"));
    Map<String, OnHost> hosts = new HashMap<>();
    for (int number : new int[] {2, 3}) {
      Vrrp api =
          unicast(ADDRESS, "192.168.5." + number, "192.168.5.1", "192.168.5." + (5 - number));
      hosts.put("k8s-node" + number, files(front(it -> it.instances = List.of(api))));
    }

    KeepalivedPeers told =
        (KeepalivedPeers) action(without("k8s-node1", false, hosts), "keepalived/k8s-node2");

    assertThat(told.peers()).containsExactly("192.168.5.3");
    assertThat(told.gone()).contains("192.168.5.1");
  }

  /// It may have the address, and would not be told of the new one.
  @Test
  void whileAControlPlaneIsNotLookedAtNobodyJoins() {
    joined(2);
    cluster.controlPlane("k8s-node2", List.of());
    assertThat(plan().refusals()).isEmpty();

    cluster.controlPlanes.remove("k8s-node2");

    assertThat(plan().refusals().getFirst().what())
        .contains("k8s-node2 was not inspected", "could also claim the address");
  }

  @Test
  void whileTwoHostsHaveTheAddressNobodyJoins() {
    ApiFront holding = front(it -> it.held = List.of(ADDRESS));
    joined(2);
    cluster.controlPlane("k8s-node2", List.of());
    cluster.front("k8s-node1", holding);
    assertThat(plan().refusals()).isEmpty();

    cluster.front("k8s-node2", holding);

    Plans.assertRefused(plan(), ADDRESS + " is on more than one host: k8s-node1, k8s-node2");
  }

  @Test
  void aHaproxyWhoseServersNobodyKnowsIsLeftToItsOperator() {
    first(it -> it.servers = List.of("cp.example.org:6443"));

    Plan plan = plan();

    assertThat(plan.steps()).extracting(Step::id).doesNotContain("haproxy/k8s-node1");
    assertThat(plan.notes().toString()).contains("by names that no node has");
  }

  @Test
  void theOnlyHostThatCanHaveTheAddressDoesNotLeaveWithIt() {
    cluster.seen("k8s-node1", 11, facts -> facts.addresses = Set.of("10.200.70.11", ADDRESS));
    OnHost plain = new OnHost.Files(List.of(), Map.of(), Map.of(), Map.of());

    Plan plan = without("k8s-node1", false, Map.of("k8s-node2", plain, "k8s-node3", plain));

    assertThat(plan.refusals().toString())
        .contains("k8s-node1 holds the API's virtual IP " + ADDRESS);
  }

  private void kubeVip(String address, Map<String, String> nodes) {
    cluster.daemonSets.removeIf(set -> set.name().equals("vip"));
    cluster.daemonSets.add(
        new DaemonSet(
            "kube-system",
            "vip",
            nodes,
            List.of(),
            List.of(new DaemonSet.Toleration("", "Exists", "", "")),
            Set.of("ghcr.io/kube-vip/kube-vip:v1.0.0"),
            Set.of(),
            3,
            Set.of(address)));
  }

  /// Whether it has the address now or not: it may win the next election.
  @Test
  void kubeVipOfADaemonSetIsEndedBeforeTheApiServerOfItsHost() {
    kubeVip(ADDRESS, Map.of(Clusters.CONTROL_PLANE_LABEL, ""));

    Plan plan = without("k8s-node1", false, Map.of());

    assertThat(action(plan, "leave-address/k8s-node1").inWords())
        .isEqualTo(
            "stop the kubelet and the pod of kube-vip's DaemonSet; another control plane must take"
                + " over "
                + ADDRESS);
    assertThat(before(plan, "leave-address/k8s-node1")).contains("drain/k8s-node1");
    assertThat(before(plan, "stop/k8s-node1")).contains("leave-address/k8s-node1");
    assertThat(plan.notes().toString()).doesNotContain("load balancer");
  }

  @Test
  void kubeVipOfADaemonSetMayHaveTheEndpointByItsName() {
    cluster.endpoint = Optional.of("api.example.org:6443");
    kubeVip("api.example.org", Map.of());

    assertThat(before(without("k8s-node1", false, Map.of()), "stop/k8s-node1"))
        .contains("leave-address/k8s-node1");
  }

  @Test
  void aDaemonSetForAnotherAddressOrForOtherNodesTakesNothingOver() {
    cluster.seen("k8s-node1", 11, facts -> facts.addresses = Set.of("10.200.70.11", ADDRESS));

    kubeVip("10.200.70.99", Map.of());
    Plans.assertRefused(without("k8s-node1", false, Map.of()), "holds the API's virtual IP ");

    kubeVip(ADDRESS, Map.of("only", "the first"));
    Plans.assertRefused(without("k8s-node1", false, Map.of()), "holds the API's virtual IP ");
  }

  @Test
  void aNewControlPlaneGetsKubeVipFromItsDaemonSet() {
    cluster.front("k8s-node1", ApiFront.NONE);
    kubeVip(ADDRESS, Map.of());

    assertThat(plan().steps())
        .extracting(Step::id)
        .contains("join/k8s-node2")
        .doesNotContain("share-address/k8s-node2");
    assertThat(plan().notes().toString()).doesNotContain("load balancer");
  }

  private void joined(int number) {
    String host = "k8s-node" + number;
    cluster.node(host, 10 + number, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of());
    cluster.server(host, 10 + number, List.of("https://127.0.0.1:2379"));
    cluster.member(host, 10 + number);
  }

  private Plan without(String name, boolean offline, Map<String, OnHost> hosts) {
    joined(2);
    joined(3);
    cluster.coordinator = "k8s-node2";
    if (offline) {
      Health off = new Health.Unhealthy("no answer");
      cluster.node(name, 11, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of(), off);
      cluster.server(name, 11, List.of("https://127.0.0.1:2379"), off);
      cluster.members.replaceAll(member ->
          member.peerUrls().contains("https://10.200.70.11:2380") ? member.with(off) : member);
    }
    ClusterSpec spec = Specs.of(THREE);
    return Removal.plan(
        spec,
        cluster.state(),
        new Occupancy(List.of(), Map.of(), List.of()),
        new HostReferences(Optional.empty(), Optional.empty(), hosts, List.of()),
        new RemovalRequest(
            List.of(name),
            RemovalRequest.Part.ALL,
            new Eviction(false, false, 300),
            RemovalRequest.Accepted.NOTHING.with(true, true),
            offline));
  }

  private static OnHost balancing(int... servers) {
    return files(front(it -> it.servers = servers(servers)));
  }

  private static OnHost files(ApiFront front) {
    return new OnHost.Files(front.servers(), Map.of(), Map.of(), Map.of(), true, List.of(), front);
  }

  @Test
  void oneThatLeavesGivesTheAddressUpBeforeAnythingOfItStops() {
    Map<String, OnHost> hosts = new HashMap<>();
    hosts.put("k8s-node2", balancing(1, 2, 3));
    hosts.put("k8s-node3", balancing(1, 2, 3));

    Plan plan = without("k8s-node1", false, hosts);

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.notes().toString()).doesNotContain("first remove ");
    assertThat(action(plan, "leave-address/k8s-node1"))
        .isInstanceOfSatisfying(
            LeaveAddress.class, leave -> assertThat(leave.endpoint()).isEqualTo(ADDRESS + ":8443"));
    assertThat(before(plan, "haproxy/k8s-node2")).contains("leave-address/k8s-node1");
    assertThat(before(plan, "stop/k8s-node1")).contains("haproxy/k8s-node2", "haproxy/k8s-node3");
  }

  @Test
  void ofADeadOneOnlyTheOthersLearn() {
    Plan plan =
        without("k8s-node1", true, Map.of("k8s-node2", balancing(1, 2), "k8s-node3", balancing(2)));

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.leftOut()).isEmpty();
    assertThat(plan.steps()).extracting(Step::id).doesNotContain("leave-address/k8s-node1");
    assertThat(action(plan, "haproxy/k8s-node2")).isInstanceOf(HaproxyServers.class);
  }

  /// In one run one comes and another goes: what was read knows the newcomer not yet.
  @Test
  void aControlPlaneThatHasJustJoinedForgetsOneThatLeavesAsWell() {
    Plan plan = without("k8s-node1", false, Map.of("k8s-node2", balancing(1, 2)));

    assertThat(plan.steps()).extracting(Step::id).contains("haproxy/k8s-node3");
  }
}
