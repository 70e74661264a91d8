package io.kubegraft.plan.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.observe.host.SettingsProbe;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Hint;
import io.kubegraft.release.Minor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeadmFlagsTest {
  private static final String PATH = "/var/lib/kubelet/kubeadm-flags.env";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          34 | false | ARGS="SOCKET PAUSE"                       | fine
          35 | true  | ARGS="PAUSE --node-labels a=b,c=d --v=2 " | fine
          35 | true  | ARGS=""                                   | fine
          35 | true  | ARGS="--register-node --v=2"              | fine
          33 | false | ARGS="--register-node SOCKET"             | fine
          36 | true  | ' '                                       | fine
          37 | false | ' '                                       | fine
          34 | false | ARGS="--register-node SOCKET"             | corrupt
          35 | true  | ARGS="PAUSE --register-node"              | corrupt
          35 | true  | ARGS="PAUSE"~HTTP_PROXY=proxy             | corrupt
          35 | true  | '# ours~ARGS="--v=2"'                     | fail
          34 | false | ARGS=""                                   | fail
          36 | false | ' '                                       | fail
          """)
  void aFileIsRefusedOnlyWhereThatKubeadmWouldTripOverIt(
      int minor, boolean instanceConfig, String file, String expected) {
    assertThat(refusal(minor, instanceConfig, text(file)).map(Refusal::what).orElse("fine"))
        .contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          34 | ARGS="--register-node SOCKET --v 2"        | --register-node=true SOCKET --v=2
          35 | '# ours~ARGS="PAUSE \\~  --node-labels a=b"' | PAUSE --node-labels=a=b
          34 | ARGS=""                                    | --container-runtime-endpoint=unix:///run/containerd/containerd.sock
          """)
  void theAdviceLeavesTheSameFlagsInAFileThatIsTaken(
      int minor, String file, String flags, @TempDir Path root) {
    RootedHost host = new RootedHost("cp-1", root);
    host.file(PATH, text(file));

    host.must(advice(minor, text(file)), Duration.ofMinutes(1));

    assertThat(refusal(minor, false, host.text(PATH))).isEmpty();
    assertThat(host.text(PATH).replace(root.toString(), ""))
        .isEqualTo(text("ARGS=\"" + flags + "\"\n"));
  }

  @Test
  void noCommandIsAdvisedThatWouldDropAPartOfTheFile() {
    assertThat(advice(35, text("ARGS=\"PAUSE\"~HTTP_PROXY=proxy"))).startsWith("cat ");
    assertThat(advice(35, text("ARGS=PAUSE~HTTP_PROXY=proxy"))).startsWith("cat ");
    assertThat(advice(35, text("ARGS=\"PAUSE --node-labels='a=b'\""))).startsWith("cat ");
  }

  @Test
  void aSocketThatOnlyTheKubeletsConfigurationNamesIsKeptByTheAdvice(@TempDir Path root) {
    RootedHost host = new RootedHost("cp-1", root);
    Supplier<Optional<Refusal>> refusal =
        () -> KubeadmFlags.refusal("cp-1", SettingsProbe.kubeadm(host), new Minor(1, 34));
    String config = "kind: KubeletConfiguration\ncontainerRuntimeEndpoint: unix://";
    host.file(PATH, text("ARGS=\"PAUSE\""));
    host.file("/var/lib/kubelet/config.yaml", config + "/var/run/containerd/containerd.sock\n");
    assertThat(refusal.get()).isEmpty();

    host.file("/var/lib/kubelet/config.yaml", config + "/data/c.sock\n");
    Hint advice = refusal.get().orElseThrow().next().hints().getFirst();
    host.must(((Hint.OnHost) advice).command(), Duration.ofMinutes(1));

    assertThat(refusal.get()).isEmpty();
    assertThat(host.text("/var/lib/kubelet/instance-config.yaml"))
        .isEqualTo("containerRuntimeEndpoint: unix:///data/c.sock\n");
  }

  @ParameterizedTest
  @CsvSource({
    "unix:///data/c.sock, unix:///data/c.sock",
    "'', unix:///run/containerd/containerd.sock"
  })
  void theFlagThatIsAdvisedForAnEmptyFileNamesTheSocketInUse(
      String configured, String used, @TempDir Path root) {
    RootedHost host = new RootedHost("cp-1", root);
    host.file(PATH, text("ARGS=\"\""));
    host.file(
        "/var/lib/kubelet/config.yaml",
        "kind: KubeletConfiguration\ncontainerRuntimeEndpoint: \"" + configured + "\"\n");
    Refusal refusal =
        KubeadmFlags.refusal("cp-1", SettingsProbe.kubeadm(host), new Minor(1, 34)).orElseThrow();

    host.must(((Hint.OnHost) refusal.next().hints().getFirst()).command(), Duration.ofMinutes(1));

    assertThat(host.text(PATH).replace(root.toString(), ""))
        .isEqualTo(text("ARGS=\"--container-runtime-endpoint=" + used + "\"\n"));
  }

  private static String advice(int minor, String text) {
    return ((Hint.OnHost) refusal(minor, false, text).orElseThrow().next().hints().getFirst())
        .command();
  }

  private static Optional<Refusal> refusal(int minor, boolean instanceConfig, String text) {
    return KubeadmFlags.refusal(
        "cp-1",
        new SettingsFiles.OfKubeadm(Optional.of(text), instanceConfig, Optional.empty()),
        new Minor(1, minor));
  }

  private static String text(String file) {
    return file.replace("ARGS", "KUBELET_KUBEADM_ARGS")
        .replace("SOCKET", "--container-runtime-endpoint=unix:///run/c.sock")
        .replace("PAUSE", "--pod-infra-container-image=pause:3.10")
        .replace('~', '\n');
  }
}
