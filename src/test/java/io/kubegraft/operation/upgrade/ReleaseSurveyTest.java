package io.kubegraft.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.KubeletSetup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What a new kubelet is asked.
class ReleaseSurveyTest {
  private static List<String> asked(String config) {
    return ReleaseSurvey.arguments(
        new KubeletSetup(
            "/usr/bin/kubelet",
            Optional.empty(),
            List.of("--config=" + config),
            Map.of("Own", true),
            2,
            false,
            0,
            "",
            List.of(),
            List.of(),
            Optional.empty(),
            Optional.empty()),
        Map.of("Shared", false));
  }

  @Test
  void gatesOfTheConfigMapCountWhereKubeadmWritesTheFileAnew() {
    assertThat(asked("/var/lib/kubelet/config.yaml"))
        .contains("--feature-gates=Own=true,Shared=false");
    assertThat(asked("/etc/kubernetes/kubelet-config.yaml")).contains("--feature-gates=Own=true");
  }
}
