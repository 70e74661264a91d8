package io.kubegraft.plan;

import static io.kubegraft.plan.Plans.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.upgrade.ApiUse;
import io.kubegraft.plan.upgrade.Verdicts;
import io.kubegraft.problem.Operator;
import io.kubegraft.release.RefusedSetting;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What would break on a later stretch of the way is found before the first one.
class UpgradeObstaclesTest {
  private static final String API = "networking.k8s.io/v1beta1";
  private static final Version LAST = Version.parse("v1.37.2").orElseThrow();

  private final UpgradeWorld world =
      new UpgradeWorld("v1.35.4").has("v1.35.9", "v1.36.3", "v1.37.2");

  @ParameterizedTest
  @CsvSource({"1.36, 1", "1.37, 1", "1.38, 0", "1.35, 0", "'', 0"})
  void anApiInUseStopsAnUpgradeOnlyIfItGoesOnTheWay(String removedIn, int refusals) {
    world.deprecated.add(new ApiUse.DeprecatedApi(API, "servicecidrs", removedIn));

    assertThat(world.plan("1.37").refusals()).hasSize(refusals);
  }

  @Test
  void eachApiIsAcceptedByItsOwnName() {
    world.deprecated.add(new ApiUse.DeprecatedApi(API, "servicecidrs", "1.37"));
    world.acceptedApis.add("storage.k8s.io/v1beta1");
    assertThat(world.plan("1.37").refusals().getFirst().next().inWords(Operator.unknown()))
        .contains("--accept-removed-api " + API);

    world.acceptedApis.add(API);
    assertThat(world.plan("1.37").refusals()).isEmpty();
  }

  @Test
  void aServerThatDoesNotTellWhatIsInUseStopsAllButAPatch() {
    world.unread.put("cp-2", "it answers 403");

    assertRefused(world.plan("1.36"), "the API server on cp-2 does not report");
    assertThat(world.plan("1.35").refusals()).isEmpty();
  }

  private static Map<Component.Name, Component> gates(String gates) {
    return Map.of(
        Component.Name.API_SERVER,
        new Component(Map.of("feature-gates", List.of(gates)), List.of()));
  }

  @Test
  void aListOfEtcdInKubeadmConfigThatLacksAMemberIsRefused() {
    world.cluster.endpoints = List.of("https://10.200.70.21:2379");

    assertRefused(world.plan("1.36"), "its list of etcd endpoints lacks https://10.200.70.22:2379");
  }

  private void aGateThatGoes() {
    world.cluster.kubeadm = gates("Stays=true,Goes=true");
    world.models.put(
        "cp-1",
        new ControlPlaneModel(
            "cp-1",
            List.of(),
            Map.of(),
            Optional.empty(),
            Map.of(),
            Set.of(),
            Map.of(),
            Optional.empty(),
            world.cluster.kubeadm,
            Map.of(),
            ApiFront.NONE));
    world.components.add(
        new Verdicts.OfComponent(
            Component.Name.API_SERVER,
            LAST,
            new RefusedSetting(
                "feature-gates", Optional.of("Goes=true"), "unrecognized feature gate: Goes")));
  }

  @Test
  void aSettingThatHasToGoIsTakenOutOfKubeadmConfigAloneAndNoOtherMayGoWithIt() {
    aGateThatGoes();
    assertRefused(
        world.plan("1.37"), "apiServer.extraArgs: unrecognized feature gate: Goes (v1.37.2)");

    world.cluster.kubeadm = gates("Stays=true");
    assertThat(world.plan("1.37").refusals()).isEmpty();
    assertThat(world.plan("1.37").notes())
        .anyMatch(note -> note.text().endsWith("kube-apiserver --feature-gates"));

    world.cluster.kubeadm = Map.of();
    assertRefused(world.plan("1.37"), "differs from what is running");
  }

  @Test
  void allThatStandsInTheWayIsToldAtOnce() {
    aGateThatGoes();
    world.deprecated.add(new ApiUse.DeprecatedApi(API, "servicecidrs", "1.37"));
    world.damaged.add("releases/v1.37.2/linux-amd64/kubeadm");
    world.refused.put(LAST, Map.of("w-1", List.of("unknown flag: --old")));
    world.setup("w-1").cgroup = 1;

    Plan plan = world.plan("1.37");

    assertRefused(plan, API + " servicecidrs: removed in 1.37");
    assertRefused(plan, "feature gate: Goes");
    assertRefused(plan, "linux-amd64/kubeadm");
    assertThat(plan.leftOut().getFirst().what()).contains("--old", "cgroup v1");
  }

  @ParameterizedTest
  @CsvSource({
    "1.36, true, '', 1, 0",
    "1.36, true, w-1, 1, 0",
    "1.36, true, w-1 w-2, 0, 0",
    "1.36, false, w-1, 0, 1",
    "1.35, true, w-1, 0, 0"
  })
  void aWebhookThatADrainSilencesIsRefusedWhereItWouldBlockItself(
      String to, boolean judgesItself, String nodes, int refusals, int notes) {
    world.webhooks.add(
        new ApiUse.Webhook(
            "validatingwebhookconfiguration/policy",
            "guard/hook",
            judgesItself,
            nodes.isEmpty() ? Set.of() : Set.of(nodes.split(" "))));

    Plan plan = world.plan(to);

    assertThat(plan.refusals()).hasSize(refusals);
    assertThat(plan.notes()).filteredOn(note -> note.text().contains("guard/hook")).hasSize(notes);
  }

  @Test
  void whatCouldNotBeFoundOutIsSaid() {
    world.unasked.add("kubelet v1.36.3 (it printed nothing)");
    world.cluster.kubeadm =
        Map.of(
            Component.Name.API_SERVER,
            new Component(Map.of("runtime-config", List.of("api/all=true")), List.of()));

    assertThat(world.plan("1.36").notes())
        .anyMatch(note -> note.text().contains("kubelet v1.36.3 (it printed nothing)"))
        .anyMatch(note -> note.text().contains("alpha APIs"));
  }
}
