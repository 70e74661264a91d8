package io.kubegraft.plan;

import static io.kubegraft.plan.Plans.action;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.OwnedPackage;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.PlannedFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A donor whose programs are from packages.
class PackagedDonorTest {
  private static final String KUBELET = "/usr/local/bin/kubelet";
  private static final List<OwnedPackage> OWNED =
      List.of(
          new OwnedPackage("kubelet", "1.35.4-1.1", true, List.of(KUBELET)),
          new OwnedPackage("cri-tools", "1.34.0-1.1", false, List.of("/usr/local/bin/crictl")));

  private final Clusters cluster = new Clusters().read().seen("k8s-node6", 16);

  private Plan plan(String... available) {
    Models read = cluster.models();
    Map<String, NodeModel> nodes = new HashMap<>();
    read.nodes().forEach((host, model) -> nodes.put(host, packaged(model)));
    Models models =
        new Models(nodes, read.controlPlanes(), read.etcd(), read.troubles())
            .having(Map.of("k8s-node6", Set.of(available)));
    return Planner.plan(
        Specs.example("2-add-worker.ini"), cluster.state(), models, Scope.everything());
  }

  private static NodeModel packaged(NodeModel model) {
    return new NodeModel(
        model.node(),
        model.host(),
        model.files(),
        model.packages(),
        model.runtimeUnit(),
        model.images(),
        model.startImages(),
        model.kubeletServer(),
        model.joinConfig(),
        model.binDir(),
        model.hostsBlock(),
        model.settings().from(OWNED),
        model.kubelet());
  }

  private static List<String> copied(Plan plan) {
    return ((Action.CopyNodeFiles) action(plan, "files/k8s-node6"))
        .files().stream().map(PlannedFile::path).toList();
  }

  @Test
  void itsProgramsAreInstalledAndHeldWhereTheNewHostCanGetAllOfThem() {
    Plan plan = plan("kubelet=1.35.4-1.1", "cri-tools=1.34.0-1.1");

    assertThat(((Action.InstallPackages) action(plan, "packages/k8s-node6")).packages())
        .containsEntry("kubelet", "1.35.4-1.1")
        .containsEntry("cri-tools", "1.34.0-1.1");
    assertThat(((Action.InstallPackages) action(plan, "packages/k8s-node6")).held())
        .containsExactly("kubelet");
    assertThat(copied(plan)).isNotEmpty().doesNotContain(KUBELET);
    assertThat(((Action.CopyNodeFiles) action(plan, "files/k8s-node6")).installed())
        .contains(KUBELET);
  }

  /// Some of one version and some of another are no node that anybody has tried.
  @Test
  void whereOneIsMissingAllAreCopied() {
    Plan plan = plan("kubelet=1.35.4-1.1");

    assertThat(action(plan, "node-programs/k8s-node6").writes())
        .extracting(PlannedFile::path)
        .contains(KUBELET);
    assertThat(plan.steps().stream())
        .filteredOn(step -> step.action() instanceof Action.InstallPackages)
        .allSatisfy(step ->
            assertThat(((Action.InstallPackages) step.action()).packages())
                .doesNotContainKey("kubelet"));
  }
}
