package io.kubegraft.graft.step;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

class RestartMarkTest {
  private static final String SPEC = "spec:\n  containers:\n  - name: a\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "metadata:\n  name: a\n",
        "metadata:\n  annotations:\n    kubeadm.kubernetes.io/a: 10.0.0.1:6443\n  name: a\n",
        "metadata:\n    name: a\n\n    # ours\n    annotations: # some\n        \"a\": b\n",
        "metadata:\n  labels:\n    a: b\n  name: a\n"
      })
  void theMarkIsAllThatAParserFindsAndTakingItOutGivesTheSameBytes(String metadata) {
    String manifest = "kind: Pod\n" + metadata + SPEC;

    String marked = RestartMark.toggled(manifest).orElseThrow();

    ObjectNode expected = parsed(manifest);
    expected.withObject("/metadata/annotations").put("kubegraft.io/restart", "1");
    assertThat(parsed(marked)).isEqualTo(expected);
    assertThat(RestartMark.toggled(marked)).contains(manifest);

    String next = RestartMark.next(marked).orElseThrow();

    expected.withObject("/metadata/annotations").put("kubegraft.io/restart", "2");
    assertThat(parsed(next)).isEqualTo(expected);
    assertThat(RestartMark.toggled(next)).contains(manifest);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "metadata: {name: a}\n",
        "metadata:\n  annotations: {}\n  name: a\n",
        "metadata:\n  annotations:\n  name: a\n",
        "metadata:\r\n  name: a\r\n"
      })
  void whatIsWrittenOtherwiseGetsNoMark(String metadata) {
    assertThat(RestartMark.toggled(metadata + SPEC)).isEmpty();
  }

  private static ObjectNode parsed(String yaml) {
    return new ObjectMapper().valueToTree(new Yaml().load(yaml));
  }
}
