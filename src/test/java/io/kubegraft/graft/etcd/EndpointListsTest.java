package io.kubegraft.graft.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class EndpointListsTest {
  private static final List<String> URLS =
      List.of("https://10.0.0.2:2379", "https://[fd00::3]:2379");
  private static final String JOINED = "https://10.0.0.2:2379,https://[fd00::3]:2379";

  static Stream<Arguments> settings() {
    return Stream.of(
        Arguments.of("etcd_endpoints", "https://10.0.0.1:2379", JOINED),
        Arguments.of(
            "config",
            "{\"etcd_endpoints\": \"https://10.0.0.1:2379,https://a:2379\", \"x\": 1}",
            "{\"etcd_endpoints\": \"" + JOINED + "\", \"x\": 1}"),
        Arguments.of(
            "cni_network_config",
            "\"etcd_endpoints\": \"__ETCD_ENDPOINTS__\"",
            "\"etcd_endpoints\": \"__ETCD_ENDPOINTS__\""),
        Arguments.of(
            "/usr/local/bin/calicoctl.sh",
            "ETCD_ENDPOINTS=https://10.0.0.1:2379 \\\ncalicoctl",
            "ETCD_ENDPOINTS=" + JOINED + " \\\ncalicoctl"),
        Arguments.of(
            "etcd-config",
            "---\nendpoints:\n  - https://10.0.0.1:2379\n\nca-file: \"/ca\"",
            "---\nendpoints:\n  - https://10.0.0.2:2379\n  - https://[fd00::3]:2379\n\nca-file: \"/ca\""),
        Arguments.of("k8s-api-server", "https://10.0.0.1:6443", "https://10.0.0.1:6443"));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void onlyTheListOfMembersChanges(String key, String text, String expected) {
    assertThat(EndpointLists.with(key, text, URLS)).isEqualTo(expected);
    assertThat(EndpointLists.with(key, expected, URLS)).isEqualTo(expected);
  }
}
