package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.plan.step.UpgradeAction;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KubeletGateTest {
  private final FakePlanes planes = new FakePlanes("cp1", "cp2");
  private final Map<String, Set<String>> versions =
      new HashMap<>(Map.of("cp1", Set.of("v1.36.3"), "cp2", Set.of("v1.36.3")));

  private void pass(String node) {
    new KubeletGate(
            planes, () -> new RunningVersions(versions, Optional.empty(), "", ""), Duration.ZERO)
        .pass(
            new UpgradeAction.Kubelet(node, "v1.36.3", List.of("kubelet"), List.of()),
            (_, _, _) -> {});
  }

  @Test
  void aKubeletIsNeverNewerThanAControlPlane() {
    versions.put("cp2", Set.of("v1.35.4", "v1.36.3"));

    assertThatThrownBy(() -> pass("worker")).hasMessageContaining("on cp2 runs v1.35.4");
  }

  @Test
  void anUnknownVersionIsNotNewEnough() {
    versions.put("cp2", Set.of("latest"));
    assertThatThrownBy(() -> pass("worker")).hasMessageContaining("on cp2 runs latest");

    versions.clear();
    assertThatThrownBy(() -> pass("worker")).hasMessageContaining("not known");
  }

  @Test
  void aControlPlaneIsNotRestartedWhileAnotherIsDown() {
    planes.byNode.put("cp2", FakePlanes.SICK);

    assertThatThrownBy(() -> pass("cp1")).hasMessageContaining("the API server on cp2");
    assertThatCode(() -> pass("cp2")).doesNotThrowAnyException();
    assertThatCode(() -> pass("worker")).doesNotThrowAnyException();
  }

  @Test
  void aControlPlaneIsNotRestartedWhileEtcdIsNotHealthy() {
    planes.etcd = FakePlanes.SICK;

    assertThatThrownBy(() -> pass("cp1")).hasMessageContaining("etcd is");
  }
}
