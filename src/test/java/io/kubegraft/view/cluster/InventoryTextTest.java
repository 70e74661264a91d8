package io.kubegraft.view.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.Clusters;
import io.kubegraft.problem.Operator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InventoryTextTest {
  private final Clusters cluster =
      new Clusters()
          .node(
              "k8s-node1",
              11,
              Map.of(Clusters.CONTROL_PLANE_LABEL, ""),
              List.of(Clusters.CONTROL_PLANE_LABEL + ":NoSchedule"));

  @Test
  void everyNodeIsInTheGroupOfItsRole() {
    assertThat(InventoryText.of(cluster.state(), Operator.Login.PLAIN))
        .isEqualTo(
            """
            # Generated from the live cluster. Check the SSH settings of each host.
            [all]
            k8s-node1 ansible_host=10.200.70.11 ip=10.200.70.11
            k8s-node4 ansible_host=10.200.70.14 ip=10.200.70.14
            k8s-node5 ansible_host=10.200.70.15 ip=10.200.70.15

            [kube_control_plane]
            k8s-node1

            [etcd]
            k8s-node1

            [kube_node]
            k8s-node4
            k8s-node5

            [k8s_cluster:children]
            kube_control_plane
            kube_node
            """);
  }

  @Test
  void aControlPlaneThatTakesWorkloadsIsAWorkerTooAndAMemberBesideTheClusterIsAHost() {
    cluster
        .node("k8s-node2", 12, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of())
        .member("etcd9", 19);

    assertThat(InventoryText.of(cluster.state(), Operator.Login.PLAIN))
        .contains(
            "etcd9 ansible_host=10.200.70.19 ip=10.200.70.19\n",
            "[kube_control_plane]\nk8s-node1\nk8s-node2\n",
            "[etcd]\netcd9\nk8s-node1\n",
            "[kube_node]\nk8s-node2\nk8s-node4\nk8s-node5\n");
  }

  /// Its address would hide what ssh_config says under the name.
  @Test
  void aHostThatSshConfigHasByNameIsLoggedInToByItsName() {
    assertThat(
            InventoryText.of(
                cluster.state().nodes(),
                Map.of("10.200.70.11", "etcd1"),
                Operator.Login.PLAIN,
                Set.of("k8s-node4")))
        .contains(
            "[all]\nk8s-node1 ansible_host=10.200.70.11 ip=10.200.70.11\nk8s-node4 ip=10.200.70.14\n")
        .contains("[etcd]\nk8s-node1\n");
  }

  @Test
  void theLoginThatWorkedIsTakenForAll() {
    Operator.Login login =
        new Operator.Login(
            Optional.empty(),
            Optional.of("/home/me/.ssh/site"),
            Optional.of("ubuntu"),
            Optional.of(2222),
            true,
            Optional.of("me@jump.example"),
            List.of());

    assertThat(InventoryText.of(cluster.state(), login))
        .contains(
            """
            [all:vars]
            ansible_user=ubuntu
            ansible_port=2222
            ansible_ssh_private_key_file=/home/me/.ssh/site
            ansible_ssh_common_args=-J me@jump.example
            ansible_become=true
            """);
  }

  @Test
  void aMemberAtANameGetsNoIpAndNeverTheNameOfAnotherHost() {
    assertThat(
            InventoryText.of(
                cluster.state().nodes(),
                Map.of("db.example.org", "k8s-node4"),
                Operator.Login.PLAIN,
                Set.of()))
        .contains("\ndb.example.org ansible_host=db.example.org\n", "[etcd]\ndb.example.org\n\n");
  }
}
