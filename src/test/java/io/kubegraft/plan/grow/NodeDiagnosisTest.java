package io.kubegraft.plan.grow;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeHealth;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Operator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeDiagnosisTest {
  private static final Node NODE =
      new Node(
          "n1",
          Set.of("10.0.0.1"),
          Optional.of("10.0.0.1"),
          new Health.Unknown("silent"),
          false,
          Map.of(),
          List.of(),
          "v1.34.4",
          "containerd://2.1.5",
          "",
          "",
          "",
          "",
          "4c4c4544-0001",
          Instant.EPOCH);

  private static Optional<NodeDiagnosis> diagnose(
      String kubelet, String containerd, boolean configured, String address, String full) {
    return diagnose(kubelet, containerd, configured, address, full, "4C4C4544-0001");
  }

  private static Optional<NodeDiagnosis> diagnose(
      String kubelet,
      String containerd,
      boolean configured,
      String address,
      String full,
      String uuid) {
    return NodeDiagnosis.of(
        "n1",
        NODE,
        new NodeHealth(
            new NodeHealth.Unit("kubelet", kubelet, Optional.of("swap is on")),
            new NodeHealth.Unit("containerd", containerd, Optional.empty()),
            Optional.empty(),
            configured,
            List.of("127.0.0.1", address),
            Optional.of(full).filter(mount -> !mount.isEmpty()),
            uuid,
            false));
  }

  @ParameterizedTest
  @CsvSource({
    "activating, failed, true, 10.0.0.1, /var, /var is full, du -xh",
    "activating, inactive, true, 10.0.0.1, '', containerd is stopped, enable --now containerd",
    "activating, active, true, 10.0.0.1, '', fails at startup: swap is on, restart kubelet",
    "inactive, active, true, 10.0.0.1, '', kubelet is stopped, enable --now kubelet",
    "missing, active, true, 10.0.0.1, '', kubelet.service is missing, copy the unit",
    "missing, missing, false, 10.0.0.1, '', reinstalled, kubegraft apply",
    "missing, missing, false, 10.0.0.9, '', does not have the node, check ansible_host"
  })
  void theRootCauseIsNamedAndNotItsSymptom(
      String kubelet,
      String containerd,
      boolean configured,
      String address,
      String full,
      String cause,
      String next) {
    NodeDiagnosis diagnosis =
        diagnose(kubelet, containerd, configured, address, full).orElseThrow();

    assertThat(diagnosis.cause()).contains(cause);
    assertThat(diagnosis.next().inWords(Operator.unknown())).contains(next);
  }

  @Test
  void aHostThatShowsNoFaultGetsNoDiagnosis() {
    assertThat(diagnose("active", "active", true, "10.0.0.1", "")).isEmpty();
  }

  @Test
  void onlyAReinstalledHostKeepsAPlanFromSayingNoChanges() {
    Plan empty = Plan.refused(List.of());
    List<NodeDiagnosis> blank =
        diagnose("missing", "missing", false, "10.0.0.1", "").stream().toList();
    List<NodeDiagnosis> failing =
        diagnose("failed", "active", true, "10.0.0.1", "").stream().toList();

    assertThat(NodeDiagnosis.addTo(empty, blank).leftOut())
        .extracting(LeftOut::code)
        .containsExactly(Code.NODE_REINSTALLED);
    assertThat(NodeDiagnosis.addTo(empty, failing).nothingToDo()).isTrue();
    assertThat(NodeDiagnosis.addTo(empty, failing).notes()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1, 4C4C4544-0001, REINSTALLED",
    "10.0.0.1, '', UNKNOWN_MACHINE",
    "10.0.0.1, 4c4c4544-0002, UNKNOWN_MACHINE",
    "10.0.0.9, 4c4c4544-0001, UNKNOWN_MACHINE"
  })
  void anotherMachineAtTheAddressIsNotTakenForTheNode(
      String address, String uuid, NodeDiagnosis.Kind kind) {
    NodeDiagnosis diagnosis =
        diagnose("missing", "missing", false, address, "", uuid).orElseThrow();
    assertThat(diagnosis.kind()).isEqualTo(kind);
    assertThat(NodeDiagnosis.addTo(Plan.refused(List.of()), List.of(diagnosis)).nothingToDo())
        .isFalse();
  }

  @Test
  void aRescueSystemIsNotTakenForANewInstallation() {
    NodeHealth.Unit none = new NodeHealth.Unit("kubelet", "missing", Optional.empty());
    NodeHealth rescue =
        new NodeHealth(
            none,
            none,
            Optional.empty(),
            false,
            List.of("10.0.0.1"),
            Optional.empty(),
            NODE.systemUuid(),
            true);

    assertThat(NodeDiagnosis.of("n1", NODE, rescue).orElseThrow().kind())
        .isEqualTo(NodeDiagnosis.Kind.UNKNOWN_MACHINE);
  }
}
