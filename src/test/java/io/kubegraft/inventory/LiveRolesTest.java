package io.kubegraft.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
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
  private final List<LiveNode> nodes =
      new ArrayList<>(
          List.of(plane("node-a", "10.0.0.1"), worker("node-b", "10.0.0.2", "fd00::2")));

  /// What hosts say when they are asked which node they are.
  private final Map<String, String> answers = new HashMap<>();

  private final List<String> asked = new ArrayList<>();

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
        "[kube_master]\n%1$s\n[kube_nodes]\n%2$s\n",
        "[kube_control_plane]\n%1$s\n[kube_nodes]\n%2$s\n",
        "[kube_control_planes]\n%1$s\n[kubenode]\n%2$s\n",
        "[prod_masters]\n%1$s\n[prod_workers]\n%2$s\n[new]\nc2\nw2\n",
        "[a]\n%1$s\n[b]\n%2$s\n[k8s_cluster:children]\na\nb\n",
        "[masters]\n%1$s\n[workers]\n%2$s\n[rack1]\nc\nw2\n[rack2]\nw\nc2\n",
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
    assertThat(roles("[masters]\nnode-a\nx\n[workers]\nnode-b\nx\n")).containsEntry("x", Set.of());
  }

  @Test
  void hostsGoByTheNamesOfTheirNodes() throws IOException {
    ClusterSpec spec = spec("[m]\nc ansible_host=10.0.0.1\n[w]\nw ansible_host=10.0.0.2\n");

    assertThat(spec.nodeNames()).isEqualTo(Map.of("c", "node-a", "w", "node-b"));
  }

  @Test
  void anInventoryWithKubespraysGroupOfWorkersKeepsItsMeaning() throws IOException {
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
    assertThat(LiveRoles.likely(inventory("[x]\na\n[control]\nlocalhost ansible_connection=local")))
        .contains("a");
    assertThat(LiveRoles.likely(inventory("[k8s]\na\n[db_master]\nd\n[mail]\nm\n")))
        .containsExactly("a", "d");
    assertThat(LiveRoles.likely(inventory("[servers]\na\n[agents]\nb\n[db_master]\nd\n")))
        .containsExactly("a", "d");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[control]\n127.0.0.1", "[ansible_controller]\ndesk", "controller"})
  void theOperatorsOwnMachineDoesNotHideTheCluster(String desk) throws IOException {
    assertThat(LiveRoles.likely(inventory(desk + " ansible_connection=local\n[pool]\na\n")))
        .contains("a");
  }

  @Test
  void aHostWithoutARoleTakesNoNodeFromOneWithKubespraysGroups() throws IOException {
    answers.put("node-a.example.org", "node-a");
    Inventory inventory =
        inventory("[kube_control_plane]\nnode-a.example.org\n[kube_node]\n[ntp]\nnode-a");

    assertThat(ClusterSpec.of(NodeTies.withNodeNames(inventory, nodes, this::ask)).nodeNames())
        .containsEntry("node-a.example.org", "node-a");
  }

  @Test
  void whileNobodyAnswersWhoSeemsToBeAControlPlaneIsOne() throws IOException {
    ClusterSpec spec = LiveRoles.unseen(inventory("[workers]\na\nb\n[masters]\nMaster_1\n"));

    assertThat(spec.with(Role.CONTROL_PLANE))
        .extracting(HostSpec::name)
        .containsExactly("Master_1");
  }

  @Test
  void aNewHostWithoutAClearRoleIsToldTheVariableThatGivesItOne() throws IOException {
    String mixed = "[hosts]\nnode-a\nnode-b\nnew";

    assertThat(spec(mixed).host("new").orElseThrow().roleAdvice().orElseThrow())
        .contains("kubernetes_role=node");
    assertThat(roles(mixed + " kubernetes_role=node")).containsEntry("new", Set.of(Role.WORKER));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[masters]\nnode-a\n[workers]\nnode-b\n[haproxy]\nnode-a\nx",
        "[masters]\nnode-a\n[workers]\nnode-b\n[rack2]\nnode-b\nx",
        "[masters]\nnode-a\n[workers]\nnode-b\n[db_master]\nnode-a\nx",
        "[masters]\nnode-a\n[workers]\nnode-b\n[node_exporter]\nnode-b\nx",
        "[masters]\nnode-a\n[workers]\nnode-b\n[jenkins_workers]\nnode-b\nx",
        "[masters]\nnode-a\n[rack2]\nnode-b\nx\n[databases]\nx",
        "[blue]\nnode-a\n[green]\nnode-b\n[rack2]\nnode-b\nx",
        "[k8s]\nnode-a\nnode-b\n[haproxy]\nnode-a\nx",
        "[haproxy]\nnode-a\nx\n[workers]\nnode-b",
        "node-a\n[rack2]\nnode-b\nx",
        "[k8s]\nnode-a\nx",
        "[masters_workers]\nnode-a\nx",
        "[workers]\nnode-a\nx",
        "[masters]\nnode-a\n[workers]\nx\n[k8s:children]\nmasters\nworkers"
      })
  void aGroupThatOnlyHappensToHoldANodeGivesNoRole(String ini) throws IOException {
    assertThat(roles(ini)).containsEntry("x", Set.of());
  }

  @Test
  void aGroupWithSomeOfTheWorkersCountsOnlyIfItIsNamedForWorkers() throws IOException {
    nodes.add(worker("node-c", "10.0.0.3"));
    String ini = "[masters]\nnode-a\n[%s]\nnode-b\nx\n[%s]\nnode-c\n";

    assertThat(roles(ini.formatted("rack1", "rack2"))).containsEntry("x", Set.of());
    assertThat(roles(ini.formatted("workers1", "workers2")))
        .containsEntry("x", Set.of(Role.WORKER));
  }

  @Test
  void theGroupEtcdMakesNoControlPlaneAndAWorkerBringsNoMember() throws IOException {
    nodes.set(0, new LiveNode("node-a", List.of(), true, false, List.of("10.0.0.1"), false));
    nodes.set(1, new LiveNode("node-b", List.of(), false, true, List.of("10.0.0.2"), false));

    assertThat(roles("[masters]\nnode-a\nc\n[etcd]\nnode-a\ne\n[workers]\nnode-b\nw"))
        .containsEntry("e", Set.of(Role.ETCD))
        .containsEntry("c", Set.of(Role.CONTROL_PLANE))
        .containsEntry("w", Set.of(Role.WORKER));
    assertThat(roles("[masters]\nnode-a\nc"))
        .containsEntry("c", Set.of(Role.CONTROL_PLANE, Role.ETCD));
  }

  @Test
  void aWorkerThatReportsAMembersAddressIsAnEtcdHostOnlyIfTheInventoryAgrees() throws IOException {
    nodes.set(
        1,
        new LiveNode(
            "node-b", List.of("10.0.0.2", "10.0.0.9"), false, true, List.of("10.0.0.9"), false));
    String ini = "[masters]\nnode-a\n[workers]\nnode-b";

    assertThat(roles(ini + " ip=10.0.0.2")).containsEntry("node-b", Set.of(Role.WORKER));
    for (String confirmed : List.of(" ansible_host=10.0.0.9", "\n[etcd]\nnode-b")) {
      assertThat(roles(ini + confirmed)).containsEntry("node-b", Set.of(Role.WORKER, Role.ETCD));
    }
  }

  /// kubeadm labels it some time after it has registered.
  @Test
  void aControlPlaneThatIsHalfJoinedIsNoWorker() throws IOException {
    nodes.add(new LiveNode("half", List.of(), false, true, List.of(), true));

    assertThat(roles("[masters]\nnode-a\nhalf\nnext\n[workers]\nnode-b"))
        .containsEntry("half", Set.of(Role.CONTROL_PLANE))
        .containsEntry("next", Set.of(Role.CONTROL_PLANE));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node-b.example.org",
        "NODE-B",
        "Node-B.Example.Org",
        "Worker_1 ansible_host=node-b.example.org",
        "w ansible_ssh_host=10.0.0.2",
        "w ansible_host=203.0.113.9 access_ip=10.0.0.2",
        "w ansible_host=FD00:0:0::0002",
        "w ip6=fd00::2",
        "10.0.0.2:2222"
      })
  void aHostIsTiedToItsNodeWithoutALoginHoweverItIsCalled(String line) throws IOException {
    assertThat(spec("[masters]\nnode-a\n[misc]\n" + line).with(Role.WORKER))
        .extracting(HostSpec::nodeName)
        .containsExactly("node-b");
    assertThat(asked).isEmpty();
  }

  @Test
  void aShortNameFindsItsNodeAndAnotherDomainDoesNot() throws IOException {
    nodes.add(worker("w3.one.example"));
    nodes.add(worker("w4.one.example"));

    assertThat(spec("[masters]\nnode-a\n[workers]\nw3\nw4.two.example").nodeNames())
        .containsEntry("w3", "w3.one.example")
        .containsEntry("w4.two.example", "w4.two.example");
  }

  @Test
  void whatFitsTwoHostsIsLeftToTheirOwnWord() throws IOException {
    answers.put("node-b.prod.example", "node-b");

    assertThat(roles("[masters]\nnode-a\n[x]\nnode-b.test.example\n[y]\nnode-b.prod.example"))
        .containsEntry("node-b.test.example", Set.of())
        .containsEntry("node-b.prod.example", Set.of(Role.WORKER));
  }

  @Test
  void aNameDoesNotTieAHostThatIsReachedAtAnotherNode() throws IOException {
    nodes.add(worker("node-c", "10.0.0.3"));

    assertThat(
            spec("[masters]\nnode-a\n[workers]\nnode-b ansible_host=10.0.0.3\nnode-c ansible_host=10.0.0.2")
                .nodeNames())
        .containsEntry("node-b", "node-c")
        .containsEntry("node-c", "node-b");
  }

  @Test
  void aMachineThatIsListedTwiceIsOneNode() throws IOException {
    answers.putAll(Map.of("lb", "node-a", "cp", "node-a"));

    assertThat(
            roles(
                "[haproxy]\nlb ansible_host=10.0.0.1\n[masters]\ncp ansible_host=10.0.0.1\n[workers]\nnode-b"))
        .containsEntry("cp", Set.of(Role.CONTROL_PLANE))
        .containsEntry("lb", Set.of());
  }

  @Test
  void hostsBehindForwardedPortsAreAskedAndBystandersAreNot() throws IOException {
    answers.putAll(Map.of("one", "node-a", "two", "node-b"));

    ClusterSpec spec =
        spec(
            """
            [masters]
            one ansible_host=127.0.0.1 ansible_port=2201
            [workers]
            two ansible_host=127.0.0.1 ansible_port=2202
            three ansible_host=127.0.0.1 ansible_port=2203
            [databases]
            db
            """);

    assertThat(spec.with(Role.WORKER))
        .extracting(HostSpec::nodeName)
        .containsExactly("node-b", "three");
    assertThat(asked).containsExactly("one", "two", "three");
  }

  @Test
  void aHostIsNoControlPlaneByItsOwnWordAlone() throws IOException {
    nodes.add(plane("node-c", "10.0.0.3"));
    answers.put("w", "node-c");

    assertThat(roles("[masters]\nnode-a\n[workers]\nnode-b\nw"))
        .containsEntry("w", Set.of(Role.WORKER));
  }

  @Test
  void whereNoHostIsRecognisedThatIsTheError() {
    assertThatThrownBy(() -> spec("[masters]\none\n"))
        .hasMessageContaining("No host was recognised as a control plane")
        .hasMessageContaining("node-a");
  }

  @Test
  void withKubespraysGroupsOnlyItsOwnWordTiesAHostOfAnotherName() throws IOException {
    answers.put("node-a.example.org", "node-a");
    Inventory inventory =
        inventory(
            "[kube_control_plane]\nnode-a.example.org\n[kube_node]\nnew ip=10.0.0.2\n[db]\nd");

    assertThat(ClusterSpec.of(NodeTies.withNodeNames(inventory, nodes, this::ask)).nodeNames())
        .containsEntry("node-a.example.org", "node-a")
        .containsEntry("new", "new");
    assertThat(asked).doesNotContain("d");
  }

  private Map<String, Set<Role>> roles(String ini) throws IOException {
    return spec(ini).hosts().stream().collect(Collectors.toMap(HostSpec::name, HostSpec::roles));
  }

  private ClusterSpec spec(String ini) throws IOException {
    Inventory inventory = inventory(ini);
    assertThat(LiveRoles.areNeeded(inventory)).isTrue();
    return LiveRoles.of(inventory, nodes, this::ask).spec();
  }

  private Map<String, String> ask(List<String> hosts) {
    asked.addAll(hosts);
    return answers;
  }

  private static LiveNode plane(String name, String... addresses) {
    return new LiveNode(name, List.of(addresses), true, false, List.of(), false);
  }

  private static LiveNode worker(String name, String... addresses) {
    return new LiveNode(name, List.of(addresses), false, true, List.of(), false);
  }

  private Inventory inventory(String ini) throws IOException {
    Path file = folder.resolve("inventory.ini");
    Files.writeString(file, ini);
    return InventoryReader.read(List.of(file), List.of());
  }
}
