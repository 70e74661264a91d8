package io.kubegraft.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.ControlPlaneKeys;
import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlPlaneKeysReaderTest {
  @TempDir Path root;

  /// The pod has the file under another path than the host.
  private ControlPlaneKeys read(String providers) {
    RootedHost host = new RootedHost("cp", root);
    Path file =
        host.file(
            "/etc/keys/enc.yaml",
            "resources: [{resources: [secrets], providers: [" + providers + "]}]");
    host.file(
        "/etc/kubernetes/manifests/kube-apiserver.yaml",
        """
        spec:
          containers:
          - command:
            - --encryption-provider-config=/inside/enc.yaml
            image: mirror:5000/kube-apiserver:v1.35.4@sha256:ab
            volumeMounts:
            - mountPath: /inside
              name: keys
          volumes:
          - hostPath:
              path: %s/
              type: Directory
            name: keys
        """
            .formatted(file.getParent()));
    return ControlPlaneKeysReader.read(host);
  }

  @Test
  void aKeyIsKnownByItsSecretWhichIsNotKept() {
    ControlPlaneKeys before =
        read("{secretbox: {keys: [{name: key, secret: OLD}]}}, {identity: {}}");
    List<String> keys = before.digests().get("encryption-key");
    assertThat(before.kubernetes()).isEqualTo("v1.35.4");
    assertThat(keys).hasSize(2).contains("identity").noneMatch(key -> key.contains("OLD"));
    assertThat(
            read("{secretbox: {keys: [{name: key, secret: NEW}]}}").digests().get("encryption-key"))
        .doesNotContainAnyElementsOf(keys);
    assertThat(
            read("{kms: {name: k}}, {identity: }, {secretbox: {keys: [{secret: OLD, name: key}]}}")
                .digests()
                .get("encryption-key"))
        .containsAll(keys);
  }
}
