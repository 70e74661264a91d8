package io.kubegraft.plan.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.layout.Blueprints;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Plans;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CompletionPlanTest {
  private static final ClusterSpec SPEC = Specs.example("2-add-worker.ini");

  private final Clusters cluster = new Clusters().seen("k8s-node6", 16);

  private Plan growth(Map<String, Bundle> bundles) {
    return Planner.plan(
        SPEC, cluster.state(), cluster.models().withBundles(bundles), Scope.everything());
  }

  private Plan plan(CreationState.Stage stage) {
    Blueprint blueprint =
        new Blueprint(
            SPEC,
            "k8s-node1",
            Blueprints.of("").settings(),
            Blueprint.DEFAULT_VERSION,
            Optional.empty());
    return new CompletionPlan(blueprint, stage, cluster.state(), true).plan(growth(Map.of()));
  }

  @Test
  void aClusterIsCompleteOnlyWhenEveryNodeIsVerified() {
    assertThat(Plans.before(plan(CreationState.Stage.JOINING), "created/k8s-node1"))
        .contains("verify/k8s-node6", "smoke-test/k8s-node1");

    cluster.unreachable("k8s-node6");
    assertThat(plan(CreationState.Stage.JOINING).steps())
        .extracting(Step::id)
        .contains("smoke-test/k8s-node1")
        .doesNotContain("created/k8s-node1");
  }

  @Test
  void aCompleteClusterIsNeverChanged() {
    Plans.assertRefused(plan(CreationState.Stage.DONE), "created already");
  }

  @Test
  void theFirstWorkerOfAnArchitectureCopiesNoBinaryOrImageFromItsDonor() {
    cluster.seen("k8s-node6", 16, it -> it.architecture = "arm64");
    assertThat(growth(Map.of()).leftOut()).extracting(LeftOut::code).containsExactly(Code.DONOR);

    Plan plan = growth(Map.of("arm64", BootstrapPlanTest.bundle("arm64")));

    assertThat(Plans.before(plan, "join/k8s-node6"))
        .map(id -> id.replace("/k8s-node6", ""))
        .containsExactlyInAnyOrder("prepare", "upload", "install", "files", "runtime", "upload/2");
    assertThat(((Action.CopyNodeFiles) Plans.action(plan, "files/k8s-node6")).installed())
        .contains("/usr/local/bin/kubelet");
  }
}
