package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.controlplane.KubeadmPermission;
import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.observe.host.RecordedControlPlane;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.upgrade.Losses;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What an upgrade would drop, overwrite or give back is in its plan.
class UpgradeLossesTest {
  private static final String FLAGS = "KUBELET_KUBEADM_ARGS=\"--v=2\"";

  private final UpgradeWorld world = new UpgradeWorld("v1.35.4").withOldCompanions().has("v1.36.3");

  @BeforeEach
  void aControlPlaneOfKubeadm() {
    world.setup("cp-1").config = "/var/lib/kubelet/config.yaml";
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
            Map.of(),
            Map.of(),
            ApiFront.NONE));
  }

  private static SettingsFiles files(
      Map<String, String> kubelet, String flags, String... deprecated) {
    return new SettingsFiles(
        Map.of(),
        kubelet,
        new SettingsFiles.OfKubeadm(Optional.of(flags), false, Optional.empty()),
        new SettingsFiles.OfContainerd(Optional.empty(), Map.of(), List.of(deprecated), List.of()));
  }

  @Test
  void onlyHostsThatWouldLoseSomethingKeepTheirContainerdAndThePlanSaysWhat() {
    world.losses =
        new Losses(
            Map.of(
                "w-2", files(Map.of(), FLAGS, "runtime-v1"),
                "w-3", files(Map.of(), FLAGS, "cri-registry-mirrors")),
            Map.of(
                Version.parse("2.3.8").orElseThrow(),
                Map.of("w-1", List.of("would ignore registry.configs.harbor.tls"))),
            Map.of(),
            Map.of(),
            List.of());

    Plan plan = world.plan("1.36");

    assertThat(plan.steps())
        .filteredOn(step -> step.action() instanceof CompanionAction.Containerd)
        .map(Step::host)
        .containsExactlyInAnyOrder("cp-1", "cp-2", "cp-3", "w-3");
    assertThat(plan.notes().toString())
        .contains(
            "on w-1: v2.3.8 would ignore registry.configs.harbor.tls",
            "hosts.toml",
            "delete all tables registry.mirrors",
            "on w-2: v2.3.8 lacks runtime-v1");
  }

  @Test
  void aHostWithImagesOfSchemaOneKeepsTheContainerdThatCanPullThem() {
    SettingsFiles old =
        new SettingsFiles(
            Map.of(),
            Map.of(),
            files(Map.of(), FLAGS).kubeadm(),
            new SettingsFiles.OfContainerd(
                Optional.empty(), Map.of(), List.of(), List.of("old.example/a:1")));
    world.losses = new Losses(Map.of("w-1", old), Map.of(), Map.of(), Map.of(), List.of());

    Plan plan = world.plan("1.36");

    assertThat(plan.steps())
        .extracting(Step::id)
        .contains("new-containerd/w-2")
        .doesNotContain("new-containerd/w-1");
    assertThat(plan.notes().toString()).contains("images of schema 1: old.example/a:1");
  }

  @Test
  void aBindingThatKubeadmMustWriteToConvertItsConfigurationIsNamedAsComingBack() {
    world.cluster.configApiVersion = "kubeadm.k8s.io/v1beta3";
    world.losses =
        new Losses(
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(new KubeadmPermission("Role a", true, KubeadmPermission.OF_KUBEADM_CONFIG)));

    assertThat(world.plan("1.36").notes().toString())
        .contains("edit them again after the upgrade: Role a (deleted)")
        .doesNotContain("are left unchanged, although");
  }

  @Test
  void warningsOwnKubeletSettingsAndDeletedBindingsAreNamed() {
    world.losses =
        new Losses(
            Map.of("cp-1", files(Map.of("maxPods", "250", "resolvConf", "/r", "port", "1"), FLAGS)),
            Map.of(),
            Map.of("kubelet v1.36.3 does not know typo", List.of("w-1")),
            Map.of("port", "1", "serverTLSBootstrap", "true"),
            List.of(new KubeadmPermission("RoleBinding a", true, KubeadmPermission.OF_TOKENS)));

    assertThat(world.plan("1.36").notes().toString())
        .contains(
            "w-1: kubelet v1.36.3 does not know typo",
            "differ in: maxPods, serverTLSBootstrap.",
            "are left unchanged, although kubeadm alone would regenerate them: RoleBinding a (deleted)");
  }

  @Test
  void flagsThatKubeadmCannotReadAreRefusedBeforeAnythingChanges() {
    world.losses =
        new Losses(
            Map.of("cp-1", files(Map.of(), "# ours\n" + FLAGS)),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of());

    assertThat(world.plan("1.36").refusals().toString()).contains("cp-1: kubeadm 1.36 would fail");
  }

  @Test
  void aPatchReleaseRunsKubeadmTooButAWorkerThatCatchesUpDoesNot() {
    world.losses =
        new Losses(
            Map.of("cp-1", files(Map.of(), "# ours\n" + FLAGS)),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(new KubeadmPermission("RoleBinding a", true, KubeadmPermission.OF_TOKENS)));
    world.has("v1.35.4").has("v1.35.5");
    world.kubelets.put("w-1", "v1.35.3");

    assertThat(world.plan("1.35.5").refusals().toString()).contains("kubeadm 1.35 would fail");
    assertThat(world.plan("1.35.4").refusals()).isEmpty();
    assertThat(world.plan("1.35.4").notes().toString()).doesNotContain("RoleBinding");
  }

  @Test
  void aManifestThatWasEditedByHandStopsOnlyAnUpgradeOfControlPlanes() {
    world.models.put(
        "cp-1",
        new RecordedControlPlane("2.31")
            .edited("kube-apiserver", "  containers:\n", "  containers:\n  - {name: kms}\n")
            .model());
    world.has("v1.35.4");
    world.kubelets.put("w-1", "v1.35.3");

    assertThat(world.plan("1.36").refusals().toString()).contains("container kms");
    assertThat(world.plan("1.35.4").refusals()).isEmpty();
  }

  @Test
  void anEditOfTheConfigMapThatReachesNoNodeIsNamedOnceWithTheWayToTakeIt() {
    world.setup("w-1").config = "/var/lib/kubelet/config.yaml";
    world.setup("w-2").config = "/etc/kubernetes/kubelet-config.yaml";
    SettingsFiles old = files(Map.of("maxPods", "110"), FLAGS);
    world.losses =
        new Losses(
            Map.of("cp-1", old, "w-1", old, "w-2", old),
            Map.of(),
            Map.of(),
            Map.of("maxPods", "250"),
            List.of());

    assertThat(world.plan("1.36").notes())
        .filteredOn(note -> note.text().contains("maxPods"))
        .singleElement()
        .satisfies(note ->
            assertThat(note.text())
                .contains("cp-1", "w-1", "\nkubeadm upgrade node phase kubelet-config")
                .doesNotContain("w-2"));
  }
}
