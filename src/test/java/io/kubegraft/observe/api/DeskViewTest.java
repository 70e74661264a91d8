package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.observe.call.ObserveException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeskViewTest extends AgainstFakeApi {
  @TempDir private Path folder;
  private Path kubeconfig = Path.of("");

  @BeforeEach
  void anOperatorsKubeconfig() throws IOException {
    kubeconfig = folder.resolve("config");
    Files.writeString(
        kubeconfig,
        fake.kubeconfig().replaceAll("https://[^,} \"]*", "https://127.0.0.1:" + fake.port()));
    node("cp1", "10.0.0.1", "node-role.kubernetes.io/control-plane");
    node("w1", "10.0.0.2", "some/label");
  }

  private static void node(String name, String address, String label) {
    fake.put(
        "/api/v1/nodes/" + name,
        """
        {"metadata": {"name": "%s", "labels": {"%s": ""}, "creationTimestamp": "2026-01-01T00:00:00Z"},
         "spec": {},
         "status": {"addresses": [{"type": "InternalIP", "address": "%s"}],
          "conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": {}}}
        """
            .formatted(name, label, address));
  }

  private static void kubeadm(String etcd) {
    fake.put(
        "/api/v1/namespaces/kube-system/configmaps/kubeadm-config",
        "{\"metadata\": {\"name\": \"kubeadm-config\"}, \"data\": {\"ClusterConfiguration\": \""
            + etcd
            + "\"}}");
  }

  @Test
  void whereKubeadmRunsEtcdItsMembersAreTheControlPlanes() {
    kubeadm("etcd: {local: {dataDir: /var/lib/etcd}}");

    DeskView seen = DeskView.through(kubeconfig);

    assertThat(seen.nodes()).extracting(Node::name).containsExactly("cp1", "w1");
    assertThat(seen.etcd()).containsExactly("10.0.0.1");
  }

  @Test
  void otherMembersAreFoundInKubeadmsConfiguration() {
    kubeadm("etcd: {external: {endpoints: ['https://10.0.0.9:2379']}}");

    assertThat(DeskView.through(kubeconfig).etcd()).containsExactly("10.0.0.9");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "no: kubeconfig\n", "[all]\nhost\n"})
  void aFileThatIsNoKubeconfigLeadsToNoRequest(String text) throws IOException {
    Files.writeString(kubeconfig, text);

    assertThatThrownBy(() -> DeskView.through(kubeconfig))
        .isInstanceOf(ObserveException.class)
        .hasMessageStartingWith(kubeconfig + " is ");
    assertThat(fake.calls()).isEmpty();
  }

  @Test
  void aKubeconfigThatLeadsNowhereIsNamedWithTheCommandThatMustWork() throws IOException {
    Files.writeString(
        kubeconfig,
        Files.readString(kubeconfig).replaceAll("https://[^,} \"]*", "https://127.0.0.1:1"));

    assertThatThrownBy(() -> DeskView.through(kubeconfig))
        .isInstanceOf(ObserveException.class)
        .hasMessageContaining("the cluster can't be read with " + kubeconfig);
  }
}
