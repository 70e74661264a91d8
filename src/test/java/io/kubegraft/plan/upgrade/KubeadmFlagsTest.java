package io.kubegraft.plan.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.SettingsFiles;
import io.kubegraft.release.Minor;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeadmFlagsTest {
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
          34 | false | ARGS="--register-node SOCKET"             | garble
          35 | true  | ARGS="PAUSE --register-node"              | garble
          35 | true  | ARGS="PAUSE"~HTTP_PROXY=proxy             | garble
          35 | true  | '# ours~ARGS="--v=2"'                     | fail
          34 | false | ARGS=""                                   | fail
          36 | false | ' '                                       | fail
          """)
  void aFileIsRefusedOnlyWhereThatKubeadmWouldTripOverIt(
      int minor, boolean instanceConfig, String file, String expected) {
    String text =
        file.replace("ARGS", "KUBELET_KUBEADM_ARGS")
            .replace("SOCKET", "--container-runtime-endpoint=unix:///run/c.sock")
            .replace("PAUSE", "--pod-infra-container-image=pause:3.10")
            .replace('~', '\n');

    assertThat(
            KubeadmFlags.refusal(
                    "cp-1",
                    new SettingsFiles.OfKubeadm(Optional.of(text), instanceConfig),
                    new Minor(1, minor))
                .map(refusal -> refusal.what())
                .orElse("fine"))
        .contains(expected);
  }
}
