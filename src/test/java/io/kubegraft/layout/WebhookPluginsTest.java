package io.kubegraft.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookPluginsTest {
  private static final String OTHER = "kind: InitConfiguration # stays\n";

  private static String cluster(String version, String flags) {
    return "{kind: ClusterConfiguration, apiVersion: kubeadm.k8s.io/%s, apiServer: {extraArgs: %s}}"
        .formatted(
            version,
            flags
                .replace("ENABLE", "enable-admission-plugins")
                .replace("DISABLE", "disable-admission-plugins")
                .replace("BOTH", "MutatingAdmissionWebhook,ValidatingAdmissionWebhook"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          v1beta3 | {v: "2"} | {v: "2", DISABLE: "BOTH"}
          v1beta3 | {ENABLE: "A,BOTH,B", DISABLE: C} | {ENABLE: "A,B", DISABLE: "C,BOTH"}
          v1beta4 | [] | [{name: DISABLE, value: "BOTH"}]
          v1beta4 | [{name: ENABLE, value: "BOTH,A"}, {name: DISABLE, value: C}] | [{name: ENABLE, value: A}, {name: DISABLE, value: C}, {name: DISABLE, value: "BOTH"}]
          """)
  void bothAreDisabledNeitherStaysEnabledAndOtherPluginsAreKept(
      String version, String before, String after) {
    List<String> documents =
        YamlTree.documents(WebhookPlugins.disabledIn(OTHER + "---\n" + cluster(version, before)));

    assertThat(documents.getFirst()).isEqualTo(OTHER);
    assertThat(YamlTree.parse(documents.getLast()))
        .isEqualTo(YamlTree.parse(cluster(version, after)));
  }
}
