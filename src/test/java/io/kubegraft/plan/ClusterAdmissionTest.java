package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kubegraft.cluster.Prerequisites;
import io.kubegraft.cluster.controlplane.EndpointUse;
import io.kubegraft.cluster.node.AddressPool;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeSetup;
import io.kubegraft.cluster.node.PodNetwork;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.host.NodeSetupProbe;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Hint;
import io.kubegraft.problem.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whether the cluster can take a node whose host is fit.
class ClusterAdmissionTest {
  private static final String SIX = "k8s-node6 ip=10.200.70.16";
  private static final String SEVEN = "k8s-node7 ip=10.200.70.17";
  private static final String LIVE = "k8s-node4 ip=10.200.70.14\nk8s-node5 ip=10.200.70.15";
  private static final String PATH = "/etc/cni/net.d/10-net.conflist";

  private final Clusters cluster =
      new Clusters()
          .read()
          .seen("k8s-node2", 12)
          .seen("k8s-node3", 13)
          .seen("k8s-node6", 16)
          .seen("k8s-node7", 17);
  private final Map<String, NodeSetup> setups = new HashMap<>();
  private final Map<String, String> unread = new HashMap<>();
  private final List<Prerequisites.RefusedWrite> refused = new ArrayList<>();
  private final List<String> falseMembers = new ArrayList<>();
  private List<PodNetwork.Allocator> allocators = List.of();
  private PodNetwork.Cilium cilium = PodNetwork.Cilium.NONE;
  private PodNetwork.Calico calico = PodNetwork.Calico.NONE;
  private Optional<EndpointUse> endpoint = Optional.empty();
  private Scope scope = Scope.everything();

  ClusterAdmissionTest() {
    podCidr("k8s-node1", "10.233.64.0/24");
    podCidr("k8s-node4", "10.233.65.0/24");
    podCidr("k8s-node5", "10.233.66.0/24");
    mounting("network", "/etc/cni/net.d");
    cni("k8s-node4", PATH, "host-local", "10.233.65.0/24");
  }

  @Test
  void theLastPodCidrGoesToTheFirstNewcomerAndTheNextIsLeftOut() {
    allocate("10.233.64.0/22", "");

    assertOut(
        workers(SEVEN, SIX),
        "k8s-node7",
        Code.NODE_ADDRESSES,
        "10.233.64.0/22 in blocks of /24",
        "the last one");
  }

  @Test
  void aHostThatIsLeftOutTakesNoPodCidr() {
    allocate("10.233.64.0/22", "");
    cluster.unreachable("k8s-node6");

    assertThat(workers(SIX, SEVEN).leftOut()).map(LeftOut::host).containsExactly("k8s-node6");
  }

  @ParameterizedTest
  @CsvSource({"10.233.64.0/22, 10.233.67.0/26", "10.233.64.0/18 fd00::/64, fd00::/108"})
  void servicesInsideTheRangeTakeBlocksAndEachFamilyMustHaveOne(String pods, String services) {
    allocate(pods, services);

    assertOut(workers(SIX), "k8s-node6", Code.NODE_ADDRESSES, "all are taken");
  }

  @Test
  void aBegunNodeKeepsItsPodCidrAndOneThatWaitsForOneComesFirst() {
    allocate("10.233.64.0/22", "");
    cluster.node("waits", 30, Map.of(), List.of());
    assertOut(workers(SIX), "k8s-node6", Code.NODE_ADDRESSES);

    cluster.begun("k8s-node6", 16);
    podCidr("k8s-node6", "10.233.67.0/24");
    assertThat(workers(SIX).leftOut()).isEmpty();
  }

  @Test
  void aNodeThatLeavesFirstFreesItsPodCidr() {
    allocate("10.233.64.0/22", "10.233.67.0/24");
    ClusterSpec spec = Specs.workers("k8s-node4 ip=10.200.70.14", SIX);
    assertOut(plan(spec), "k8s-node6", Code.NODE_ADDRESSES);

    cluster.nodes.remove("k8s-node5");
    assertThat(plan(spec).leftOut()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"flannel, '', true", "host-local, usePodCidr, true", "calico-ipam, '', false"})
  void noPodCidrStopsANodeOnlyWhereThePodNetworkUsesIt(String type, String subnet, boolean stops) {
    allocate("10.233.64.0/22", "10.233.67.0/24");
    cni("k8s-node4", PATH, type, subnet);

    Plan plan = workers(SIX);

    assertThat(plan.leftOut()).hasSize(stops ? 1 : 0);
    assertThat(notes(plan).contains("k8s-node6 will have no podCIDR")).isEqualTo(!stops);
  }

  @Test
  void podCidrsThatAreSetByHandAreNotWaitedFor() {
    allocate("", "");

    assertOut(workers(SIX), "k8s-node6", Code.NODE_ADDRESSES, "--allocate-node-cidrs");
  }

  @Test
  void ciliumsPoolStopsANodeAndCalicosIsANote() {
    cni("k8s-node4", PATH, "other", "");
    cilium = new PodNetwork.Cilium(false, pools("10.0.0.0/22"));
    assertOut(workers(SIX, SEVEN), "k8s-node7", Code.NODE_ADDRESSES, "Cilium");

    cilium = PodNetwork.Cilium.NONE;
    calico = new PodNetwork.Calico(pools("10.0.0.0/23"), Cidr.all("10.0.0.0/24"), Set.of(), true);
    assertThat(notes(workers(SIX))).isEmpty();
    assertThat(notes(workers(SIX, SEVEN))).contains("free blocks for 1 of 2 new nodes");
  }

  @ParameterizedTest
  @CsvSource({"10.233.70.9, 'pods, 10.233.64.0/18'", "10.233.0.9, 'Services, 10.233.0.0/18'"})
  void aHostsAddressMustNotBeAPodsOrAServices(String address, String range) {
    cluster.seen("k8s-node6", 16, facts -> facts.addresses = Set.of(address, "10.200.70.16"));

    assertOut(workers("k8s-node6 ip=" + address), "k8s-node6", Code.NODE_ADDRESSES, range);
    assertThat(notes(workers(SIX))).contains("its additional address " + address);
  }

  @Test
  void aPodRangeThatHoldsTheNodesInServiceTakesOneMoreUnlessItIsInANodesBlock() {
    cluster.podSubnet = "10.0.0.0/8";
    assertThat(workers(SIX).leftOut()).isEmpty();
    assertThat(notes(workers(SIX))).isEmpty();

    podCidr("k8s-node5", "10.200.70.16/28");
    assertOut(workers(SIX), "k8s-node6", Code.NODE_ADDRESSES, "pod CIDR of k8s-node5");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          peer_with_router=true peers="[{'router_id': '10.0.0.1'}]"  | peers (
          peer_with_router=yes peers="{{ tor[ansible_facts.rack] }}" | peers (
          peer_with_router=true local_as=64512                       | local_as (
          calico_group_id=rr1                                        | calico_group_id (
          kube_router_annotations_node="['a=b']"                     | annotations_node (
          kube_network_plugin=kube-router                            | network is kube-router
          kube_network_plugin=macvlan                                | network is macvlan
          """)
  void whatKubesprayWouldSetUpForTheNodeLeavesItOut(String variables, String said) {
    Plan plan = workers(SIX + " " + variables);

    assertOut(plan, "k8s-node6", Code.NODE_NETWORK, said);
    assertThat(next(plan)).contains("scale.yml");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "peer_with_router=true peers=\"[{'router_id': '10.0.0.1', 'scope': 'global'}]\"",
        "peer_with_router=false local_as=1 peers=\"[{'router_id': '10.0.0.1'}]\"",
        "kube_network_plugin=flannel peer_with_router=true local_as=1",
        "calico_group_id=rr1 node_labels=\"{'calico-group-id': 'rr1'}\"",
        "kube_router_annotations_all=[] kube_router_annotations_master=\"['a=b']\""
      })
  void whatNeedsNothingForTheNodeIsNoObstacle(String variables) {
    assertThat(workers(SIX + " " + variables).leftOut()).isEmpty();
  }

  @Test
  void aWorkloadThatKubeadmTakesForAMemberStopsNewControlPlanes() {
    falseMembers.add("shop-etcd-0");

    assertThat(controlPlanes().refusals().getFirst().what()).contains("shop-etcd-0");
  }

  @Test
  void aRouteReflectorIsKubespraysToAddWithOrWithoutARole() {
    assertOut(
        workers(SIX, "[calico_rr]", "k8s-node6"), "k8s-node6", Code.NODE_NETWORK, "calico_rr");
    assertThat(notes(workers("[calico_rr]", SIX)))
        .contains("cluster.yml")
        .doesNotContain("kube_node");
  }

  @Test
  void whereTheDonorHasBgpPeersOfItsOwnAndThereIsNoMeshTheNewNodeMustHaveSome() {
    calico = new PodNetwork.Calico(List.of(), List.of(), Set.of("k8s-node4"), false);
    assertOut(workers(SIX), "k8s-node6", Code.NODE_NETWORK, "BGPPeer");

    calico = new PodNetwork.Calico(List.of(), List.of(), Set.of("k8s-node4"), true);
    assertThat(workers(SIX).leftOut()).isEmpty();
    assertThat(notes(workers(SIX))).contains("BGPPeer for the donor, and none for k8s-node6");

    calico = new PodNetwork.Calico(List.of(), List.of(), Set.of("k8s-node4", "k8s-node6"), false);
    assertThat(workers(SIX + " peer_with_router=true peers=\"[{'as': 1}]\"").leftOut()).isEmpty();
  }

  @Test
  void aCniConfigurationThatNoDaemonSetWritesMustBeOnTheHostWithAnotherSubnet() {
    cluster.daemonSets.removeLast();
    mounting("kube-multus-ds", "/etc/cni/net.d");
    mounting("node-exporter", "/");
    assertOut(workers(SIX), "k8s-node6", Code.NODE_NETWORK, PATH, "10.233.65.0/24");

    cni("k8s-node6", PATH, "host-local", "10.233.65.0/24");
    assertOut(workers(SIX), "k8s-node6", Code.NODE_NETWORK);

    cni("k8s-node6", PATH, "host-local", "10.233.67.0/24");
    assertThat(workers(SIX).leftOut()).isEmpty();
  }

  @Test
  void kubespraysKubeRouterIsKnownByItsFileThoughItsPodMountsTheFolder() {
    cni("k8s-node4", "/etc/cni/net.d/10-kuberouter.conflist", "host-local", "10.233.65.0/24");

    assertOut(workers(SIX), "k8s-node6", Code.NODE_NETWORK, "10-kuberouter.conflist");
  }

  @Test
  void aDonorThatDidNotTellIsNotTakenForOneWithNothingOfItsOwn() {
    unread.put("k8s-node4", "the connection was lost");

    assertOut(workers(SIX), "k8s-node6", Code.DONOR, "the connection was lost");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a://i-4          | kubelet_custom_flags="['--provider-id=a://i-6']"      | a://i-6
          a://i-4          | kubelet_config_extra_args="{'providerID': 'a://i-6'}" | a://i-6
          a://i-4          | kubelet_custom_flags="['--provider-id=']"             | ``
          a://z/k8s-node4  | ``                                                    | a://z/k8s-node6
          a://10.200.70.14 | ``                                                    | a://10.200.70.16
          """)
  void aNewNodeGetsItsOwnProviderId(String donors, String variables, String own) {
    providerId(donors);

    assertThat(files(workers(SIX + " " + variables)).to().providerId()).isEqualTo(own);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "kubelet_custom_flags=\"['--provider-id=a://i-4']\"",
        "kubelet_custom_flags=\"['--provider-id={{ ansible_ec2_instance_id }}']\""
      })
  void aNewNodeNeverGetsItsDonorsProviderId(String variables) {
    providerId("a://i-4");

    assertOut(workers(SIX + " " + variables), "k8s-node6", Code.NODE_PROVIDER_ID, "a://i-4");
  }

  @Test
  void twoNewNodesNeverGetOneProviderId() {
    String id = " kubelet_custom_flags=\"['--provider-id=a://i-6']\"";

    assertOut(workers(SIX + id, SEVEN + id), "k8s-node7", Code.NODE_PROVIDER_ID, "k8s-node6");
  }

  @Test
  void theDonorsZoneIsNamedUnlessTheNewNodeHasItsOwn() {
    cluster.kubeletEnv += "KUBELET_ARGS=\"--node-labels=topology.kubernetes.io/zone=a,env=x\"\n";
    cluster.donor("k8s-node4");
    assertThat(notes(workers(SIX)))
        .contains("k8s-node6 will have no label topology.kubernetes.io/zone");

    String flags = " kubelet_custom_flags=\"['--node-labels=topology.kubernetes.io/zone=%s']\"";
    Plan plan =
        plan(
            Specs.workers(
                "k8s-node4 ip=10.200.70.14" + flags.formatted("a"), SIX + flags.formatted("b")));
    assertThat(files(plan).labels()).containsEntry("topology.kubernetes.io/zone", "b");
    assertThat(notes(plan)).doesNotContain("zone");
  }

  @ParameterizedTest
  @CsvSource({
    "Deny=any;Allow=localhost link-local 10.200.70.11 10.200.70.120, true",
    "Deny=0.0.0.0/0;Allow=10.200.70.0/24;Allow=;Allow=10.200.70.11, true",
    "Deny=10.200.70.8/29, true",
    "Deny=any;Allow=localhost;Allow=10.200.70.12  10.200.70.13, false",
    "Deny=any;Allow=10.200.0.0/16, false",
    "Deny=any;Allow=any, false",
    "Deny=any;Deny=, false",
    "Deny=multicast ::/0, false",
    "Allow=10.200.70.11, false"
  })
  void aControlPlaneJoinsOnlyWhereEveryKubeletLetsItIn(String lines, boolean closed) {
    hardened(lines);

    assertThat(controlPlanes().leftOut())
        .hasSize(closed ? 2 : 0)
        .allSatisfy(
            out -> assertThat(out.what()).contains("IPAddressAllow of the kubelet on k8s-node5 "));
    assertThat(workers(SIX).leftOut()).isEmpty();
  }

  @Test
  void theAdvisedCommandLetsAllNewControlPlanesIn(@TempDir Path root) {
    hardened("Deny=any");
    RootedHost host = new RootedHost("k8s-node5", root);
    host.tool(
        "systemctl",
        "echo IPAddressDeny=any; cat "
            + host.path("/etc/systemd/system/kubelet.service.d")
            + "/*.conf");

    Hint.OnHost advice =
        (Hint.OnHost) controlPlanes().leftOut().getFirst().next().hints().getFirst();
    host.must(advice.command(), Duration.ofMinutes(1));
    setups.put(advice.host(), NodeSetupProbe.read(host));

    assertThat(controlPlanes().leftOut()).isEmpty();
    assertThat(notes(controlPlanes())).contains("unit on k8s-node1 was not read");
  }

  @Test
  void aDaemonSetThatMountsEtcdsCertificatesCanBeAccepted() {
    mounting("monitor", "/etc/ssl/etcd/ssl");
    assertThat(next(workers(SIX))).contains("--accept-daemonset kube-system/monitor");

    scope =
        new Scope(
            Optional.empty(),
            Optional.empty(),
            new Scope.Accepted(false, false, Set.of("kube-system/monitor")));
    assertThat(workers(SIX).leftOut()).isEmpty();
  }

  @Test
  void aWriteThatADryRunFoundRefusedRefusesThePlan() {
    refused.add(
        new Prerequisites.RefusedWrite("a bootstrap token", "failed calling webhook \"a\""));

    Plans.assertRefused(
        workers(SIX), "a bootstrap token, which this run needs: failed calling webhook");
  }

  @ParameterizedTest
  @CsvSource({
    "10.200.70.11, 10.200.70.11, '', false, true",
    "k8s-node1, k8s-node1, 127.0.1.1, false, true",
    "api.example, api.example, 10.200.70.11, false, true",
    "10.200.70.11, '', '', false, true",
    // Kubespray's default, with and without kube-proxy.
    "10.200.70.11, 127.0.0.1, '', true, false",
    "10.200.70.11, '', '', true, false",
    "api.example, api.example, 10.200.70.11, true, false",
    "api.example, api.example, 10.200.70.11 10.200.70.12, false, false",
    "api.example, api.example, 127.0.0.1, false, false",
    "api.example, api.example, '', false, false",
    "10.200.70.100, 10.200.70.100, '', false, false"
  })
  void anEndpointThatLeadsToOneNodeIsNamedWhereNodesDependOnIt(
      String host, String kubeProxy, String addresses, boolean localProxy, boolean named) {
    cluster.endpoint = Optional.of(host + ":6443");
    endpoint =
        Optional.of(
            new EndpointUse(
                Optional.of("https://" + kubeProxy + ":6443").filter(_ -> !kubeProxy.isEmpty()),
                addresses.isEmpty() ? List.of() : List.of(addresses.split(" ")),
                localProxy));

    assertThat(
            notes(controlPlanes()).matches("(?s).*points only to k8s-node1.*kubegraft endpoint.*"))
        .isEqualTo(named);
    assertThat(notes(workers(SIX))).isEmpty();
  }

  private void podCidr(String name, String cidr) {
    cluster.nodes.computeIfPresent(
        name,
        (_, it) ->
            new Node(
                name,
                it.addresses(),
                it.internalIp(),
                it.ready(),
                false,
                it.labels(),
                it.taints(),
                it.kubeletVersion(),
                it.containerRuntime(),
                it.architecture(),
                it.osImage(),
                it.kernel(),
                it.machineId(),
                it.systemUuid(),
                it.created(),
                List.of(cidr)));
  }

  private static List<AddressPool> pools(String ranges) {
    return Cidr.all(ranges).stream()
        .map(range -> new AddressPool(range, range.isIpv6() ? 64 : 24))
        .toList();
  }

  private void allocate(String pods, String services) {
    allocators = List.of(new PodNetwork.Allocator(pools(pods), Cidr.all(services)));
  }

  private void mounting(String name, String path) {
    cluster.daemonSets.add(
        new DaemonSet(
            "kube-system", name, Map.of(), List.of(), List.of(), Set.of(), Set.of(path), 1));
  }

  private void cni(String host, String path, String type, String subnet) {
    NodeSetup.CniConfig config =
        new NodeSetup.CniConfig(
            path, "kubernetes", Set.of(type), subnet.isEmpty() ? Set.of() : Set.of(subnet));
    setups.put(host, new NodeSetup(Optional.empty(), List.of(), Optional.of(config)));
  }

  private void providerId(String id) {
    setups.put("k8s-node4", new NodeSetup(Optional.of(id), List.of(), Optional.empty()));
  }

  private void hardened(String lines) {
    List<String> list = Stream.of(lines.split(";")).map(line -> "IPAddress" + line).toList();
    setups.put("k8s-node5", new NodeSetup(Optional.empty(), list, Optional.empty()));
  }

  private Plan workers(String... lines) {
    return plan(Specs.workers(LIVE, String.join("\n", lines)));
  }

  private Plan controlPlanes() {
    return plan(
        Specs.workers(
            LIVE,
            "[kube_control_plane]",
            "k8s-node2 ip=10.200.70.12",
            "k8s-node3 ip=10.200.70.13"));
  }

  private Plan plan(ClusterSpec spec) {
    Prerequisites found =
        new Prerequisites(
            new PodNetwork(allocators, cilium, calico),
            refused,
            falseMembers,
            setups,
            unread,
            endpoint,
            Map.of(),
            List.of());
    Plan plan = Planner.plan(spec, cluster.state(), cluster.models().with(found), scope);
    assertThat(plan.refusals()).hasSize(refused.size() + falseMembers.size());
    return plan;
  }

  private static void assertOut(Plan plan, String host, Code code, String... words) {
    assertThat(plan.leftOut()).map(LeftOut::host, LeftOut::code).containsExactly(tuple(host, code));
    Stream.of(words).forEach(word -> assertThat(plan.leftOut().getFirst().what()).contains(word));
    assertThat(plan.steps()).noneMatch(step -> step.host().equals(host));
  }

  private static String notes(Plan plan) {
    return plan.notes().stream().map(Note::text).collect(Collectors.joining("\n"));
  }

  private static String next(Plan plan) {
    return plan.leftOut().getFirst().next().inWords(Operator.unknown());
  }

  private static Action.CopyNodeFiles files(Plan plan) {
    return (Action.CopyNodeFiles)
        plan.steps().stream()
            .filter(step -> step.id().equals("files/k8s-node6"))
            .findFirst()
            .orElseThrow()
            .action();
  }
}
