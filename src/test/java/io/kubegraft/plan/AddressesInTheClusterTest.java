package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.LeftOut;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which of its addresses a newcomer has in the cluster, and which one for etcd.
class AddressesInTheClusterTest {
  private final Clusters cluster = new Clusters();

  private static Consumer<Sample> at(Map<String, Integer> prefixes, String byDefault) {
    return facts -> {
      facts.addresses = prefixes.keySet();
      facts.network = new HostFacts.Network(prefixes, Set.of(byDefault), Optional.empty());
    };
  }

  private Plan plan(String newcomer) {
    return Planner.plan(
        Specs.workers("k8s-node4 ip=10.200.70.14", newcomer),
        cluster.state(),
        cluster.models(),
        Scope.everything());
  }

  private static String address(Plan plan, String host) {
    assertThat(plan.leftOut()).isEmpty();
    return plan.steps().stream()
        .filter(step -> step.host().equals(host))
        .filter(step -> step.action() instanceof Action.CopyNodeFiles)
        .map(step -> ((Action.CopyNodeFiles) step.action()).to().address())
        .findFirst()
        .orElseThrow();
  }

  /// The name that it is reached by says nothing, and nothing has to.
  @ParameterizedTest
  @CsvSource({
    "10.200.70.16/24, 10.200.70.16, 10.200.70.16",
    "10.0.2.15/24 10.200.70.16/24, 10.0.2.15, 10.200.70.16",
    "10.200.70.16/24 10.200.70.17/24, 10.200.70.17, 10.200.70.17",
    "192.0.2.16/32, 192.0.2.16, 192.0.2.16",
  })
  void aHostThatLeavesNoDoubtNeedsNoIp(String addresses, String byDefault, String own) {
    cluster.seen("k8s-node6", 16, at(prefixes(addresses), byDefault));

    assertThat(address(plan("k8s-node6 ansible_host=node6.example"), "k8s-node6")).isEqualTo(own);
    assertThat(address(plan("k8s-node6 ansible_host=127.0.0.1 ansible_port=2206"), "k8s-node6"))
        .isEqualTo(own);
  }

  private static Map<String, Integer> prefixes(String addresses) {
    return List.of(addresses.split(" ")).stream()
        .map(address -> address.split("/"))
        .collect(java.util.stream.Collectors.toMap(it -> it[0], it -> Integer.valueOf(it[1])));
  }

  @Test
  void aHostWithTwoAddressesElsewhereIsAskedForTheRightOne() {
    cluster.seen("k8s-node6", 16, at(Map.of("10.0.2.15", 24, "10.9.0.16", 24), "10.0.2.15"));

    assertThat(plan("k8s-node6").leftOut())
        .singleElement()
        .satisfies(out -> {
          assertThat(out.what()).contains("no ip in the inventory", "10.0.2.15, 10.9.0.16");
          assertThat(out.next().hints().toString()).contains("ip=ADDRESS");
        });
  }

  /// Machines behind the same NAT all have the same address there.
  @Test
  void anAddressThatTwoNewHostsHaveIsNeithers() {
    cluster
        .seen("k8s-node6", 16, at(Map.of("10.0.2.15", 24), "10.0.2.15"))
        .seen("k8s-node7", 17, at(Map.of("10.0.2.15", 24), "10.0.2.15"));

    Plan plan =
        Planner.plan(
            Specs.workers("k8s-node4 ip=10.200.70.14", "k8s-node6", "k8s-node7"),
            cluster.state(),
            cluster.models(),
            Scope.everything());

    assertThat(plan.leftOut()).extracting(LeftOut::host).containsExactly("k8s-node6", "k8s-node7");
    assertThat(plan.leftOut().getFirst().what()).contains("one that no other host has");
  }

  @Test
  void anAddressThatALiveNodeHasIsRefusedAlsoWhereTheHostTellsIt() {
    cluster.seen("k8s-node6", 16, at(Map.of("10.200.70.14", 24), "10.200.70.14"));

    assertThat(plan("k8s-node6").leftOut())
        .singleElement()
        .satisfies(out -> assertThat(out.what()).contains("10.200.70.14"));
  }

  /// The members talk in 10.9.0.0/24, the nodes in 10.200.70.0/24.
  private Plan withEtcdApart(String ofSecond, String ofThird, boolean inIt) {
    cluster.members.clear();
    cluster.members.add(
        new EtcdMember(
            "id11",
            "etcd1",
            List.of("https://10.9.0.11:2380"),
            List.of("https://10.9.0.11:2379"),
            false,
            true,
            Health.healthy(),
            1,
            1,
            cluster.etcdVersion));
    cluster.read();
    cluster.seen("k8s-node1", 11, at(Map.of("10.200.70.11", 24, "10.9.0.11", 24), "10.200.70.11"));
    for (int last : new int[] {12, 13}) {
      Map<String, Integer> prefixes =
          inIt
              ? Map.of("10.200.70." + last, 24, "10.9.0." + last, 24)
              : Map.of("10.200.70." + last, 24, "192.0.2." + last, 24);
      cluster.seen("k8s-node" + (last - 10), last, at(prefixes, "10.200.70." + last));
    }
    return Planner.plan(
        Specs.of(
            """
            [all]
            k8s-node1 ip=10.200.70.11
            k8s-node2 ip=10.200.70.12 %s
            k8s-node3 ip=10.200.70.13 %s
            k8s-node4 ip=10.200.70.14
            [kube_control_plane]
            k8s-node1
            [etcd]
            k8s-node1
            k8s-node2
            k8s-node3
            [kube_node]
            k8s-node4
            """
                .formatted(ofSecond, ofThird)),
        cluster.state(),
        cluster.models(),
        Scope.everything());
  }

  private static EtcdAction.CopyEtcd copied(Plan plan, String host) {
    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.leftOut()).isEmpty();
    return plan.steps().stream()
        .filter(step -> step.host().equals(host))
        .flatMap(step ->
            step.action() instanceof EtcdAction.CopyEtcd copy
                ? java.util.stream.Stream.of(copy)
                : java.util.stream.Stream.empty())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aNewMemberTalksInTheNetworkOfTheOthers() {
    EtcdAction.CopyEtcd copy = copied(withEtcdApart("", "", true), "k8s-node2");

    assertThat(copy.peerUrl()).isEqualTo("https://10.9.0.12:2380");
    assertThat(copy.clientUrl()).isEqualTo("https://10.9.0.12:2379");
    assertThat(copy.to().address()).as("where it listens").isEqualTo("10.9.0.12");
  }

  @Test
  void whatTheInventorySaysOfEtcdsAddressCounts() {
    Plan plan = withEtcdApart("etcd_access_address=10.9.9.12", "etcd_address=10.9.9.13", true);

    assertThat(copied(plan, "k8s-node2").peerUrl()).isEqualTo("https://10.9.9.12:2380");
    assertThat(copied(plan, "k8s-node3").peerUrl()).isEqualTo("https://10.9.9.13:2380");
  }

  @Test
  void aHostWithoutAnAddressInEtcdsNetworkIsNamed() {
    Plan plan = withEtcdApart("", "", false);

    assertThat(plan.leftOut())
        .extracting(LeftOut::what)
        .allSatisfy(what -> assertThat(what).contains("a separate peer network ", "10.9.0.11"))
        .hasSize(2);
  }
}
