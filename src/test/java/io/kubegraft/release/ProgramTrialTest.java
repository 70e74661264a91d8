package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A script answers in the words of the kubelets 1.35 to 1.37, as they were recorded.
class ProgramTrialTest {
  private static final String KUBELET =
      """
      #!/bin/sh
      for argument; do
        case $argument in
          --pod-infra-container-image* | --cloud-provider*)
            echo "E1221 21:50:30.844556   11511 run.go:72] \\"command failed\\" err=\\"failed to parse kubelet flag: unknown flag: ${argument%%=*}\\"" >&2
            exit 1
            ;;
          --v=x)
            echo 'err="failed to parse kubelet flag: invalid argument \\"x\\" for \\"-v, --v\\" flag: invalid syntax"' >&2
            exit 1
            ;;
          --) break ;;
          --version) echo Kubernetes v1.36.3; exit 0 ;;
          --feature-gates=*CPUManager=*)
            echo 'E1221 21:50:30.905440   11519 run.go:72] "command failed" err="failed to set feature gates from initial flags-based config: unrecognized feature gate: CPUManager"' >&2
            exit 1
            ;;
          --feature-gates=SidecarContainers=false)
            echo 'E1221 21:50:31.013303   11535 run.go:72] "command failed" err="failed to set feature gates from initial flags-based config: cannot set feature gate SidecarContainers to false, feature is locked to true"' >&2
            exit 1
            ;;
          --node-labels=kubernetes.io/kubegraft=)
            echo 'failed to validate kubelet flags: unknown kubernetes.io labels' >&2
            exit 1
            ;;
        esac
      done
      touch "$0.started"
      """;

  @TempDir private Path folder;
  private Path kubelet = Path.of("");

  @BeforeEach
  void program() throws IOException {
    kubelet = Files.writeString(folder.resolve("kubelet"), KUBELET);
  }

  private List<String> refuses(String... arguments) throws IOException {
    List<String> refused =
        new ProgramTrial(kubelet)
            .refuses(List.of(arguments)).stream().map(RefusedSetting::words).toList();
    assertThat(folder.resolve("kubelet.started")).doesNotExist();
    return refused;
  }

  @Test
  void everyFlagThatItDoesNotTakeIsNamedHoweverItIsWritten() throws IOException {
    assertThat(
            refuses(
                "--v",
                "x",
                "--pod-infra-container-image=pause:3.9",
                "--cloud-provider",
                "external"))
        .containsExactly(
            "invalid value: --v=x",
            "unknown flag: --pod-infra-container-image",
            "unknown flag: --cloud-provider");
  }

  @Test
  void everyGateThatItDoesNotTakeIsNamed() throws IOException {
    assertThat(refuses("--feature-gates=NodeSwap=true,CPUManager=true,SidecarContainers=false"))
        .containsExactly(
            "unrecognized feature gate: CPUManager",
            "cannot set feature gate SidecarContainers to false, feature is locked to true");
  }

  @Test
  void whereItTakesAllNothingIsRefusedAndNoArgumentMakesItStart() throws IOException {
    assertThat(refuses("--v=2", "--feature-gates=NodeSwap=true", "--")).isEmpty();
  }

  @Test
  void anAnswerThatIsNeitherYesNorNoIsNoYes() throws IOException {
    Files.writeString(kubelet, "#!/bin/sh\necho 'GLIBC_2.40 not found'; exit 1\n");

    assertThatThrownBy(() -> refuses("--v=2")).hasMessage("it printed: GLIBC_2.40 not found");
  }
}
