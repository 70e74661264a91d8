package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.AddressPool;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.PodNetwork;
import io.kubegraft.cluster.value.Cidr;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodNetworkReaderTest extends AgainstFakeApi {
  private static PodNetwork read(String... daemonSets) {
    return new PodNetworkReader(api)
        .read(
            Stream.of(daemonSets)
                .map(name ->
                    new DaemonSet(
                        "kube-system", name, Map.of(), List.of(), List.of(), Set.of(), Set.of(), 1))
                .toList());
  }

  private static String inWords(List<AddressPool> pools) {
    return pools.stream()
        .map(pool -> pool.range().text() + ">" + pool.blockPrefix())
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --allocate-node-cidrs=true --cluster-cidr=10.0.0.0/16 | 10.0.0.0/16>24
          --allocate-node-cidrs --cluster-cidr 10.0.0.0/16 --node-cidr-mask-size 26 | 10.0.0.0/16>26
          --allocate-node-cidrs=true --cluster-cidr=10.0.0.0/16,fd00::/56 \
          --node-cidr-mask-size-ipv4=25 | 10.0.0.0/16>25 fd00::/56>64
          --allocate-node-cidrs --cluster-cidr=fd00::/112 --node-cidr-mask-size-ipv6=120 | fd00::/112>120
          --allocate-node-cidrs=true --cluster-cidr=10.0.0.0/16 --allocate-node-cidrs=false | ''
          --cluster-cidr=10.0.0.0/16 | ''
          """)
  void theControllerManagersFlagsAreReadAsItReadsThem(String flags, String pools) {
    fake.put(
        "/api/v1/namespaces/kube-system/pods/kcm",
        """
        {"apiVersion": "v1", "kind": "Pod",
         "metadata": {"name": "kcm", "labels": {"component": "kube-controller-manager"},
           "annotations": {"kubernetes.io/config.mirror": "1"}},
         "spec": {"containers": [{"command": ["kube-controller-manager", "%s"]}]}}
        """
            .formatted(flags.replace(" ", "\", \"")));

    assertThat(inWords(read().allocators().getFirst().pools())).isEqualTo(pools);
    assertThat(fake.calls()).hasSize(1);
  }

  @Test
  void calicosPoolsBlocksAndPeersAreRead() {
    calico("ippools/a", "IPPool", "'cidr': '10.0.0.0/24', 'blockSize': 25");
    calico("ippools/b", "IPPool", "'cidr': '10.1.0.0/24', 'disabled': true");
    calico("blockaffinities/a", "BlockAffinity", "'cidr': '10.0.0.0/25', 'node': 'n1'");
    calico("bgppeers/a", "BGPPeer", "'node': 'n1'");
    calico(
        "bgppeers/b",
        "BGPPeer",
        "'nodeSelector': 'kubernetes.io/hostname in {\\'n2\\', \\'n3\\'}'");
    calico("bgppeers/c", "BGPPeer", "'nodeSelector': 'rack == \\'n4\\''");

    PodNetwork.Calico calico = read("calico-node").calico();

    assertThat(inWords(calico.pools())).isEqualTo("10.0.0.0/24>25");
    assertThat(calico.blocks()).isEqualTo(Cidr.all("10.0.0.0/25"));
    assertThat(calico.peered()).containsExactlyInAnyOrder("n1", "n2", "n3");
    assertThat(calico.allPeered()).isTrue();

    calico("bgpconfigurations/default", "BGPConfiguration", "'nodeToNodeMeshEnabled': false");
    assertThat(read("calico-node").calico().allPeered()).isFalse();

    calico("bgppeers/d", "BGPPeer", "'nodeSelector': 'all()'");
    assertThat(read("calico-node").calico().allPeered()).isTrue();
  }

  private static void calico(String path, String kind, String spec) {
    fake.put(
        "/apis/crd.projectcalico.org/v1/" + path,
        "{'apiVersion': 'crd.projectcalico.org/v1', 'kind': '%s', 'spec': {%s}}"
            .formatted(kind, spec)
            .replace('\'', '"'));
  }

  @Test
  void calicoWithItsDataInEtcdTellsNothing() {
    fake.refusing(
        call -> Optional.of(new FakeApi.Refusal(404, 0)).filter(_ -> call.contains("calico")));

    assertThat(read("calico-node").calico()).isEqualTo(PodNetwork.Calico.NONE);
  }

  @ParameterizedTest
  @CsvSource({"cluster-pool, false, 10.0.0.0/22>23", "kubernetes, true, ''"})
  void ciliumHasPoolsOfItsOwnOrUsesThePodCidr(String ipam, boolean podCidr, String pools) {
    fake.put(
        "/api/v1/namespaces/kube-system/configmaps/cilium-config",
        """
        {"apiVersion": "v1", "kind": "ConfigMap", "data": {"ipam": "%s", "enable-ipv6": "false",
         "cluster-pool-ipv4-cidr": "10.0.0.0/22", "cluster-pool-ipv4-mask-size": "23",
         "cluster-pool-ipv6-cidr": "fd00::/104"}}
        """
            .formatted(ipam));

    PodNetwork.Cilium cilium = read("cilium").cilium();

    assertThat(cilium.usesPodCidr()).isEqualTo(podCidr);
    assertThat(inWords(cilium.pools())).isEqualTo(pools);
  }
}
