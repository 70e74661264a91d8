package io.kubegraft.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.upgrade.ApiUse;
import org.junit.jupiter.api.Test;

class ApiUseReaderTest {
  @Test
  void deprecatedApisAreReadFromTheMetricsOfAnApiServer() {
    assertThat(
            ApiUseReader.deprecated(
                """
                # TYPE apiserver_requested_deprecated_apis gauge
                apiserver_requested_deprecated_apis{group="",removed_release="",resource="endpoints",subresource="",version="v1"} 1
                apiserver_requested_deprecated_apis{group="flowcontrol.apiserver.k8s.io",removed_release="1.32",resource="flowschemas",subresource="status",version="v1beta3"} 1
                apiserver_request_total{group="apps",resource="deployments",version="v1"} 7
                """))
        .containsExactly(
            new ApiUse.DeprecatedApi("v1", "endpoints", ""),
            new ApiUse.DeprecatedApi(
                "flowcontrol.apiserver.k8s.io/v1beta3", "flowschemas", "1.32"));
  }
}
