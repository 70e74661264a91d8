package io.kubegraft.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.Installed;
import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.plan.upgrade.Verdicts;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Sha256;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Trials;
import io.kubegraft.release.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One script answers for all three programs, as they do.
class LossSurveyTest {
  private static final String PROGRAM =
      """
      #!/bin/sh
      case $* in
        *dump) ! grep -q odd "$2" || echo 'msg="Ignoring unknown key in TOML" key=odd' ;;
        *validate*) echo 'unknown field "old"'; exit 1 ;;
        *oom-score*) echo "failed to validate kubelet configuration, error: $(grep odd config.yaml), path: " ;;
      esac
      """;

  private static SettingsFiles files(String text) {
    return new SettingsFiles(
        Map.of("config.yaml", text),
        Map.of(),
        new SettingsFiles.OfKubeadm(Optional.empty(), true, Optional.empty()),
        new SettingsFiles.OfContainerd(
            Optional.of("/c.toml"), Map.of("/c.toml", text), List.of(), List.of()));
  }

  @Test
  void eachHostAndConfigMapGetsTheAnswersToItsOwnFiles(@TempDir Path folder) throws Exception {
    Path program =
        Files.writeString(
            Files.createDirectory(folder.resolve("bin")).resolve("containerd"), PROGRAM);
    new ProcessBuilder("tar", "-czf", "c.tar.gz", "bin")
        .directory(folder.toFile())
        .start()
        .waitFor();
    Path archive = folder.resolve("c.tar.gz");
    Version kubernetes = Version.parse("1.36.3").orElseThrow();
    Version containerd = Version.parse("2.3.8").orElseThrow();
    List<Release.Stored> stored = new ArrayList<>();
    for (ReleaseFile file : ReleaseFile.values()) {
      stored.add(new Release.Stored(file, program, Sha256.of(program), 1));
    }
    List<Release> releases = new ArrayList<>();
    List<StoredCompanion> companions = new ArrayList<>();
    for (Architecture machine : Architecture.values()) {
      releases.add(new Release(kubernetes, machine, stored));
      companions.add(
          new StoredCompanion(
              CompanionFile.programs(Companion.CONTAINERD, containerd),
              machine,
              archive,
              Sha256.of(archive),
              1,
              Optional.empty(),
              false));
    }
    KubeletSetup setup =
        new KubeletSetup(
            "",
            Optional.empty(),
            List.of("--config=/var/lib/kubelet/config.yaml"),
            Map.of(),
            2,
            false,
            0,
            "",
            List.of(),
            List.of(),
            Optional.of(new Installed("1.7.23", Optional.empty())),
            Optional.empty());
    LossSurvey survey =
        new LossSurvey(
            new Trials().files(),
            Map.of("w-1", setup, "w-2", setup),
            Map.of("w-1", files("odd = 1"), "w-2", files("")),
            "odd: shared");

    Verdicts verdicts =
        survey.ask(
            new Verdicts(List.of(), Map.of(kubernetes, Map.of()), List.of(), List.of(), Map.of()),
            releases,
            companions,
            "v1beta4",
            "");

    assertThat(verdicts.unasked()).isEmpty();
    assertThat(verdicts.kubelets().get(kubernetes))
        .isEqualTo(Map.of("w-1", List.of("odd = 1"), "w-2", List.of()));
    assertThat(survey.ofContainerd().get(containerd))
        .isEqualTo(Map.of("w-1", List.of("would ignore odd"), "w-2", List.of()));
    assertThat(survey.warnings())
        .isEqualTo(
            Map.of(
                "kubeadm v1.36.3 does not know old",
                List.of("ConfigMap kubeadm-config"),
                "kubelet v1.36.3 would not start on a host that joins later: odd: shared",
                List.of("ConfigMap kubelet-config")));
  }
}
