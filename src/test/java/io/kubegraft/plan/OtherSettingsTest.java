package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Note;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Machines of different size have settings of their own, and a newcomer gets its donor's.
class OtherSettingsTest {
  private final Clusters cluster =
      new Clusters().seen("k8s-node5", 15).seen("k8s-node6", 16).seen("k8s-node7", 17);

  private Plan plan(String... workers) {
    return Planner.plan(
        Specs.workers(workers), cluster.state(), cluster.models(), Scope.everything());
  }

  private static String donorOf(Plan plan, String host) {
    return plan.steps().stream()
        .filter(step -> step.host().equals(host))
        .map(step -> step.action() instanceof Action.CopyNodeFiles copy ? copy.donor() : "")
        .filter(donor -> !donor.isEmpty())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aSettingThatTheDonorHasOtherwiseIsNamed() {
    Plan plan =
        plan(
            "k8s-node4 ip=10.200.70.14 kubelet_max_pods=110 rack=1",
            "k8s-node5 ip=10.200.70.15 kubelet_max_pods=110 rack=2",
            "k8s-node6 ip=10.200.70.16 kubelet_max_pods=250 containerd_storage_dir=/data rack=3");

    assertThat(donorOf(plan, "k8s-node6")).isEqualTo("k8s-node4");
    assertThat(plan.notes())
        .contains(
            new Note(
                "k8s-node6 gets the donor's settings, which differ from the inventory's:"
                    + " containerd_storage_dir /data (k8s-node4: not set); Kubespray's next run applies them"));
  }

  @Test
  void aDonorWithTheSameSettingsIsTakenBeforeTheFirstByName() {
    cluster.donor("k8s-node5");
    Plan plan =
        plan(
            "k8s-node4 ip=10.200.70.14 kubelet_max_pods=250",
            "k8s-node5 ip=10.200.70.15 kubelet_max_pods=110",
            "k8s-node6 ip=10.200.70.16 kubelet_max_pods=110",
            "k8s-node7 ip=10.200.70.17 kubelet_max_pods=250");

    assertThat(donorOf(plan, "k8s-node6")).isEqualTo("k8s-node5");
    assertThat(donorOf(plan, "k8s-node7")).isEqualTo("k8s-node4");
    assertThat(plan.notes()).extracting(Note::text).noneMatch(text -> text.contains("max_pods"));
  }

  @Test
  void whatIsTheSameForAllIsNoSettingOfOne() {
    Plan plan =
        plan(
            "k8s-node4 ip=10.200.70.14",
            "k8s-node5 ip=10.200.70.15",
            "k8s-node6 ip=10.200.70.16",
            "[kube_node:vars]",
            "ansible_user=root");

    assertThat(plan.notes()).extracting(Note::text).noneMatch(text -> text.contains("settings"));
    assertThat(plan.steps()).isNotEmpty();
  }

  /// Nodes of two runtimes side by side, each host with its own in the inventory.
  @Test
  void theRuntimeMayBeSetForEachHost() {
    cluster.node("k8s-node5", 15, Map.of(), java.util.List.of());
    Plan plan =
        plan(
            "k8s-node4 ip=10.200.70.14 container_manager=containerd",
            "k8s-node5 ip=10.200.70.15 container_manager=docker",
            "k8s-node6 ip=10.200.70.16 container_manager=containerd",
            "k8s-node7 ip=10.200.70.17 container_manager=crio");

    assertThat(plan.refusals()).isEmpty();
    assertThat(donorOf(plan, "k8s-node6")).isEqualTo("k8s-node4");
    assertThat(plan.leftOut())
        .singleElement()
        .satisfies(out -> {
          assertThat(out.host()).isEqualTo("k8s-node7");
          assertThat(out.what()).contains("container_manager crio");
        });
  }
}
