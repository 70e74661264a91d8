package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodProxiesTest {
  private static final String PATCH = "/run/kubegraft-patches/kube-apiserver~proxy+strategic.json";

  @TempDir private Path folder;
  private RootedHost host;

  @BeforeEach
  void aControlPlane() {
    host = new RootedHost("k8s-node1", folder);
  }

  private PodProxies with(String env) {
    host.file(
        ApiServerManifest.PATH,
        """
        spec:
          containers:
          - name: kms
            env: [{name: HTTP_PROXY, value: of-a-sidecar}]
          - name: kube-apiserver
            command: [kube-apiserver, --advertise-address=10.0.0.1]
            env: [%s]
        """
            .formatted(env));
    return PodProxies.on(host);
  }

  @Test
  void withoutAnyKubeadmGetsNothing() {
    PodProxies none = with("{name: GOGC, value: '50'}");

    assertThat(none.asPatchesOn(host, Optional.empty()).folder()).isEmpty();
    assertThat(none.exports()).isEmpty();
  }

  @Test
  void eachPodGetsItsOwnInAnyCaseAndNothingElse() {
    with("{name: GOGC, value: '50'}, {name: Https_Proxy, value: 'http://a:\"b@p:3128'}")
        .asPatchesOn(host, Optional.empty());

    assertThat(host.path("/run/kubegraft-patches").toFile().list()).hasSize(1);
    assertThat(host.text(PATCH))
        .isEqualTo(
            """
            {"spec":{"containers":[{"name":"kube-apiserver",\
            "env":[{"name":"Https_Proxy","value":"http://a:\\"b@p:3128"}]}]}}\
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "localhost, 10.0.0.1|localhost, 10.0.0.1,10.0.1.2",
        "10.0.0.0/24|10.0.0.0/24,10.0.1.2",
        "10.0.0.1,10.0.0.0/16|10.0.0.1,10.0.0.0/16",
        "10.0.0.1,10.0.1.2|10.0.0.1,10.0.1.2",
        "10.0.0.11,.svc|10.0.0.11,.svc"
      })
  void aNewControlPlaneIsInNoProxyIfItsDonorIs(String donors, String wanted) {
    with("{name: NO_PROXY, value: '" + donors + "'}")
        .alsoFor("10.0.1.2")
        .asPatchesOn(host, Optional.empty());

    assertThat(host.text(PATCH)).contains("\"value\":\"" + wanted + "\"");
  }

  @Test
  void aKubeadmThatTakesNoPatchesGetsThemAsTheyAre() {
    String exports = with("{name: https_proxy, value: \"it's $(x)\"}").exports();

    assertThat(host.must(exports + "printenv https_proxy", Duration.ofSeconds(30)))
        .isEqualTo("it's $(x)\n");
  }

  @Test
  void aBrokenManifestIsNamedAndNotQuoted() {
    assertThatThrownBy(() -> with("{name: https_proxy, value: 'http://me:secret@p"))
        .hasMessageContaining("kube-apiserver.yaml is not valid YAML")
        .hasMessageNotContaining("secret")
        .hasNoCause();
  }
}
