package io.kubegraft.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.inventory.LiveRoles.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Inventories in the shapes that people have, for a cluster of one control plane and one worker.
class LiveRolesTest {
  private static final List<Live> NODES =
      List.of(
          new Live("node-a", Set.of("10.0.0.1"), true, false, false),
          new Live("node-b", Set.of("10.0.0.2"), false, true, false));

  @TempDir Path folder;

  /// `c` is the control plane, `w` the worker; `c2` and `w2` are new.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[master]\n%1$s\n[workers]\n%2$s\n",
        "[masters]\n%1$s\n[slave]\n%2$s\n",
        "[control-planes]\n%1$s\n[k8s-nodes]\n%2$s\n",
        "[kube_control_plane]\n%1$s\n[minions]\n%2$s\n",
        "[kube-master]\n%1$s\n[kube-worker]\n%2$s\n",
        "[a]\n%1$s\n[b]\n%2$s\n[k8s_nodes:children]\na\nb\n",
        "[kube_control_plane]\n%1$s\n[kube_worker]\n%2$s\n",
        "[first_master]\nc\n[masters]\n%1$s\n[worker_nodes]\n%2$s\n",
        "[k8s]\n%1$s\n%2$s\n[master_node]\nc\nc2\n[worker_node]\nw\nw2\n",
        "[kubemaster]\n%1$s\n[kubeworker]\n%2$s\n[kubernetes:children]\nkubemaster\nkubeworker\n"
      })
  void aGroupMeansWhatItsHostsAreInTheCluster(String shape) throws IOException {
    assertThat(
            roles(
                shape.formatted(
                    "c ansible_host=10.0.0.1\nc2 ansible_host=10.0.0.3",
                    "w ansible_host=10.0.0.2\nw2 ansible_host=10.0.0.4")))
        .isEqualTo(
            Map.of(
                "c", Set.of(Role.CONTROL_PLANE),
                "c2", Set.of(Role.CONTROL_PLANE),
                "w", Set.of(Role.WORKER),
                "w2", Set.of(Role.WORKER)));
  }

  @Test
  void inOneGroupOfAllAVariableSaysWhatANewHostIs() throws IOException {
    assertThat(
            roles(
                """
                [kubernetes]
                10.0.0.1
                10.0.0.2
                c2 kubernetes_role=control_plane
                w2 kubernetes_role=node
                unclear
                """))
        .isEqualTo(
            Map.of(
                "10.0.0.1", Set.of(Role.CONTROL_PLANE),
                "10.0.0.2", Set.of(Role.WORKER),
                "c2", Set.of(Role.CONTROL_PLANE),
                "w2", Set.of(Role.WORKER),
                "unclear", Set.of()));
  }

  @Test
  void aNewHostOfTwoMindsGetsNoRole() throws IOException {
    assertThat(roles("[m]\nnode-a\nx\n[w]\nnode-b\nx\n")).containsEntry("x", Set.of());
  }

  @Test
  void hostsGoByTheNamesOfTheirNodes() throws IOException {
    ClusterSpec spec = spec("[m]\nc ansible_host=10.0.0.1\n[w]\nw ansible_host=10.0.0.2\n");

    assertThat(spec.nodeNames()).isEqualTo(Map.of("c", "node-a", "w", "node-b"));
  }

  @Test
  void kubespraysInventoriesAndThoseThatMeanToBeOneKeepTheirMeaning() throws IOException {
    for (String own :
        List.of(
            "[kube_control_plane]\na\n[kube_node]\nb\n",
            "[kube_control_planes]\na\n[kube_node]\nb\n",
            "[kube-master]\na\n[kube-node]\nb\n")) {
      assertThat(LiveRoles.areNeeded(inventory(own))).as(own).isFalse();
    }
  }

  @Test
  void theClusterIsLookedForWhereControlPlanesSeemToBe() throws IOException {
    assertThat(LiveRoles.likely(inventory("[workers]\na\nb\n[masters]\nc\n"))).containsExactly("c");
    assertThat(LiveRoles.likely(inventory("[x]\na\nb\n"))).containsExactly("a", "b");
  }

  @Test
  void whileNobodyAnswersWhoSeemsToBeAControlPlaneIsOne() throws IOException {
    ClusterSpec spec =
        ClusterSpec.of(LiveRoles.unseen(inventory("[workers]\na\nb\n[masters]\nc\n")));

    assertThat(spec.with(Role.CONTROL_PLANE)).extracting(HostSpec::name).containsExactly("c");
  }

  @Test
  void aNewHostWithoutAClearRoleIsToldTheVariableThatGivesItOne() throws IOException {
    String mixed = "[hosts]\nnode-a\nnode-b\nnew";

    assertThat(spec(mixed).host("new").orElseThrow().roleAdvice().orElseThrow())
        .contains("kubernetes_role=node");
    assertThat(roles(mixed + " kubernetes_role=node")).containsEntry("new", Set.of(Role.WORKER));
  }

  private Map<String, Set<Role>> roles(String ini) throws IOException {
    return spec(ini).hosts().stream().collect(Collectors.toMap(HostSpec::name, HostSpec::roles));
  }

  private ClusterSpec spec(String ini) throws IOException {
    Inventory inventory = inventory(ini);
    assertThat(LiveRoles.areNeeded(inventory)).isTrue();
    return LiveRoles.of(inventory, NODES).spec();
  }

  private Inventory inventory(String ini) throws IOException {
    Path file = folder.resolve("inventory.ini");
    Files.writeString(file, ini);
    return InventoryReader.read(List.of(file), List.of());
  }
}
