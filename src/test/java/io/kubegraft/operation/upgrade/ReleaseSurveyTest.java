package io.kubegraft.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.UpgradeWorld;
import io.kubegraft.plan.upgrade.Verdicts;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.release.Trials;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What a new kubelet is asked.
class ReleaseSurveyTest {
  @Test
  void gatesOfTheHostsFileAreAskedAsFlags() {
    KubeletSetup setup =
        new KubeletSetup(
            "/usr/bin/kubelet",
            Optional.empty(),
            List.of("--config=/var/lib/kubelet/config.yaml"),
            Map.of("Own", true),
            2,
            false,
            0,
            "",
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty());

    assertThat(ReleaseSurvey.arguments(setup)).contains("--feature-gates=Own=true");
  }

  @Test
  void aPatchReleaseToWhichTheClusterGoesBackIsCheckedLikeAnyOther() {
    ReleaseSurvey survey =
        new ReleaseSurvey(
            new Trials(),
            Specs.example("2-add-worker.ini"),
            new Clusters().state(),
            new RunningVersions(Map.of("k8s-node1", Set.of("v1.36.4")), Optional.empty(), "", ""),
            Map.of(),
            Map.of());

    Verdicts verdicts =
        survey.verdicts(
            WantedVersion.parse("1.36.3").orElseThrow(),
            new UpgradeWorld("v1.36.4").has("v1.36.3").releases,
            List.of());

    assertThat(verdicts.damaged()).contains("releases/v1.36.3/linux-amd64/kubelet");
  }

  @Test
  void aNodeOfAnotherArchitectureOutsideTheInventoryTurnsNoCheckOff() {
    Clusters cluster = new Clusters();
    cluster.nodes.put(
        "stranger",
        new Node(
            "stranger",
            Set.of("10.200.70.99"),
            Optional.of("10.200.70.99"),
            Health.healthy(),
            false,
            Map.of(),
            List.of(),
            "v1.20.2",
            "containerd://1.6.20",
            "arm64",
            "debian 12",
            "6.1.0",
            "machine",
            "uuid",
            Instant.EPOCH));
    ReleaseSurvey survey =
        new ReleaseSurvey(
            new Trials(),
            Specs.example("2-add-worker.ini"),
            cluster.state(),
            new RunningVersions(Map.of("k8s-node1", Set.of("v1.20.2")), Optional.empty(), "", ""),
            Map.of(),
            Map.of());

    // No file of this release exists.
    Verdicts verdicts =
        survey.verdicts(
            WantedVersion.parse("1.36").orElseThrow(),
            new UpgradeWorld("v1.35.4").has("v1.36.3").releases,
            List.of());

    assertThat(verdicts.damaged()).contains("releases/v1.36.3/linux-amd64/kubelet");
  }
}
