package io.kubegraft.operation.fetch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.layout.Blueprints;
import io.kubegraft.plan.create.CreateArtifacts;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.ReleaseServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class FetchForInventoryTest {
  private static final String CRICTL =
      "/kubernetes-sigs/cri-tools/releases/download/v1.34.0/crictl-v1.34.0-linux-arm64.tar.gz";

  @TempDir private Path directory;
  private final ReleaseServer server = new ReleaseServer();

  @BeforeEach
  void publish() {
    server.publish("v1.35.4", "arm64");
    server.publishCompanions("arm64");
    server.publishImage("coredns/coredns", "v1.12.4");
    server.publishImage("pause", "3.10.1");
    server.publishImage("library/nginx", "1.28.2-alpine");
    server.wantsToken("/v2/library/", "anonymous");
    archive(CRICTL, ".sha256");
    archive(
        "/containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-arm64-v1.9.1.tgz",
        ".sha256");
    archive("/helm-v3.19.0-linux-arm64.tar.gz", ".sha256sum");
    server.text(
        "/charts/index.yaml",
        "entries: {net: [{version: 2.0.0}, {version: 1.0.0, urls: [net.tgz], digest: '%s'}]}"
            .formatted(archive("/charts/net.tgz", ".unused")));
  }

  private String archive(String path, String ending) {
    String sum = ReleaseServer.sha256(path.getBytes(StandardCharsets.UTF_8));
    server.text(path, path);
    server.text(path + ending, sum + "  name\n");
    return sum;
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Inventory inventory(String more) {
    return Blueprints.read(
        Blueprints.THREE_HOSTS,
        """
        dl_k8s_io_url: 'URL', github_url: 'URL', get_helm_url: 'URL', kube_image_repo: 'URL', docker_image_repo: 'URL',
        kube_network_plugin: custom_cni, custom_cni_chart_repository_url: 'URL/charts', custom_cni_chart_ref: a/net, custom_cni_chart_version: 1.0.0,
        """
                .replace("URL", server.url())
            + more);
  }

  private void fetch(String more) {
    FetchForInventory.fetch(inventory(more), directory, Set.of(Architecture.ARM64));
  }

  private CreateArtifacts offline() {
    return new ArtifactCollector(
            new ArtifactSource(directory, ArtifactSource.Mode.OFFLINE),
            Blueprint.of(inventory(""), Blueprint.DEFAULT_VERSION, Optional.empty()))
        .forCluster(new TreeMap<>(Map.of(Architecture.ARM64, Set.of(Bundle.Use.values()))), false);
  }

  @Test
  void whatWasFetchedIsAllThatCreateNeeds() {
    assertThatThrownBy(this::offline).hasMessageContaining("is missing");
    fetch("");
    server.requests().clear();

    Bundle bundle = Objects.requireNonNull(offline().bundles().get("arm64"));

    assertThat(server.requests()).isEmpty();
    assertThat(bundle.binaries(Set.of(Bundle.Use.CONTROL_PLANE)))
        .extracting(ReleasedFile::name)
        .containsExactly("kubectl", "net-1.0.0.tgz", "helm-v3.19.0.tar.gz");
    assertThat(bundle.images(Set.of(Bundle.Use.NODE)))
        .hasSize(4)
        .allMatch(file -> file.image().orElseThrow().startsWith("127.0.0.1:"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "v1.35.4/linux-arm64/kubelet",
        "runc/linux-arm64/runc-v1.4.3",
        "charts/net-1.0.0.tgz"
      })
  void aCorruptFileIsRefusedAndTheAdvisedFetchReplacesIt(String file) throws IOException {
    fetch("");
    Files.writeString(directory.resolve(file), "corrupt");

    assertThatThrownBy(this::offline).hasMessageContaining("does not match its checksum");
    fetch("");
    assertThat(offline().bundles()).containsKey("arm64");
  }

  @ParameterizedTest
  @ValueSource(strings = {CRICTL, "/charts/net.tgz"})
  void aDownloadMustMatchItsPublishedChecksum(String path) {
    server.text(path, "replaced");

    assertThatThrownBy(() -> fetch(""))
        .hasMessageContaining("does not match the published checksum");
  }

  @Test
  void aManifestMustMatchItsPinnedChecksum() {
    server.text("/flannel-io/flannel/raw/v0.28.4/Documentation/kube-flannel.yml", "kind: Pod");

    assertThatThrownBy(() -> fetch("kubegraft_network_plugin: flannel"))
        .hasMessageContaining("does not match the published checksum");
  }

  @Test
  void aVersionThatDoesNotExistIsNamed() {
    assertThatThrownBy(() -> fetch("kube_version: 1.35.99"))
        .hasMessageContaining("there is no Kubernetes v1.35.99");
  }
}
