package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.role.OwnNode;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class OwnNodeTest {
  /// What the host of k8s-node4 would be taken for with this difference.
  private static Optional<String> nodeOf(Consumer<Sample> difference) {
    return OwnNode.of(
            Sample.facts(host -> {
              host.hostname = "K8S-NODE4";
              host.machineId = Clusters.machineId(14);
              host.addresses = Set.of("10.200.70.14");
              host.kubeletCa = Optional.of(Sample.CA);
              difference.accept(host);
            }),
            Sample.CA,
            new Clusters().state().nodes())
        .map(Node::name);
  }

  @Test
  void aHostIsTheNodeWithItsMachineIdAndItsNameOrAddress() {
    assertThat(nodeOf(host -> host.hostname = "other")).hasValue("k8s-node4");
    assertThat(nodeOf(host -> host.addresses = Set.of("10.0.2.15"))).hasValue("k8s-node4");
  }

  @Test
  void aCloneAHostThatWasInstalledAnewAndOneOfAnotherClusterAreNoNode() {
    assertThat(
            nodeOf(host -> {
              host.hostname = "clone";
              host.addresses = Set.of("10.200.70.99");
            }))
        .isEmpty();
    assertThat(nodeOf(host -> host.machineId = Clusters.machineId(99))).isEmpty();
    assertThat(nodeOf(host -> host.kubeletCa = Optional.of("another"))).isEmpty();
  }
}
