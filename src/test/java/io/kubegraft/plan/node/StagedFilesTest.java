package io.kubegraft.plan.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StagedFilesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "/etc/kubernetes/kubelet.env",
        "/etc/kubernetes/cloud.toml",
        "/var/lib/kubelet/config.json",
        "/.docker/config.json",
        "/etc/containerd/certs.d/r.example/client.key",
        "/etc/systemd/system/kubelet.service",
        "/usr/local/bin/calicoctl.sh"
      })
  void whatTheRuntimeStartsWithoutWaitsForTheRealRun(String path) {
    assertThat(StagedFiles.includes(path)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "  password = \"hunter2\"",
        "password='hunter2' # ours\r",
        "\"identitytoken\" = \"hunter2\"",
        "auth = { username = \"u\", password = \"hunter2\" }",
        "Authorization = [\n \"Basic hunter2\",\n]",
        "password = \"\"\"\nhunter2\"\"\"",
        "Environment=\"HTTP_PROXY=bob:hunter2@proxy:3128\"",
        "Environment=NO_PROXY=a \\\n TEAM=hunter2",
        "header = { Cookie = \"hunter2\" }",
        "#Environment=HTTP_PROXY=bob:hunter2@proxy",
        "  # X-Any = \"hunter2\"",
        "# Password: hunter2",
        "# x-custom = [\n#   \"hunter2\"]",
        "header.Cookie = \"hunter2\"",
        "Environment=\"AWS_SECRET_ACCESS_KEY=hunter2\""
      })
  void aCredentialGoesWithAllItsLines(String lines) {
    assertThat(StagedFiles.withoutCredentials("[r.auth]\n" + lines + "\nroot = \"/data\"\n"))
        .isEqualTo("[r.auth]\nroot = \"/data\"\n");
  }

  @Test
  void aProxyWithoutALoginStays() {
    String unit = "[Service]\nEnvironment=\"HTTP_PROXY=http://proxy:3128\" \"NO_PROXY=a,b\"\n";
    assertThat(StagedFiles.withoutCredentials(unit + "EnvironmentFile=/etc/more"))
        .isEqualTo(unit + "EnvironmentFile=-/etc/more");
  }

  @Test
  void aMirrorLosesItsLoginAndAllHeaders() {
    assertThat(
            StagedFiles.withoutCredentials(
                "[host.\"https://u:it's@m\"]\n  [host.\"https://m\".header]\n  X-Any = [\"hunter2\"]\n[host.other]\n"))
        .isEqualTo("[host.\"https://m\"]\n[host.other]\n");
  }

  @Test
  void nothingIsLeftOfAFileWithAKey() {
    assertThat(StagedFiles.withoutCredentials("-----BEGIN EC PRIVATE KEY-----\nAAAA\n")).isEmpty();
  }
}
