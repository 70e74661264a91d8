package io.kubegraft.plan.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.NodeModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeImagesTest {
  @Test
  void corednsAndSystemDeploymentsComeAlongWhereTheDonorHasThem() {
    String coreDns = "registry.k8s.io/coredns/coredns:v1.12.4";
    NodeModel donor =
        new NodeModel(
            "n",
            "n",
            List.of(),
            Map.of(),
            "containerd.service",
            List.of(coreDns, "registry.k8s.io/coredns/coredns@sha256:aa", "r.example/shop:1"),
            List.of(),
            "https://localhost:6443",
            Optional.empty(),
            "/usr/local/bin",
            List.of(),
            NodeModel.Settings.NONE,
            new NodeModel.Kubelet("", "", "", false));

    assertThat(NodeImages.of(donor, List.of(), List.of()).useful()).containsExactly(coreDns);
    assertThat(
            NodeImages.of(donor, List.of(), List.of("r.example/shop:1", "r.example/absent:1"))
                .useful())
        .containsExactly(coreDns, "r.example/shop:1");
  }
}
