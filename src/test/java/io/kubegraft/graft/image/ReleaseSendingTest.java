package io.kubegraft.graft.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.plan.step.UpgradeAction.CopyRelease;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import io.kubegraft.plan.step.UpgradeAction.SendRelease;
import io.kubegraft.release.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real scripts on hosts under a scratch folder, whose ctr is a script that does what the real
/// one was seen doing.
class ReleaseSendingTest {
  private static final String KUBELET = "/var/lib/kubegraft/v1.36.3/kubelet";
  private static final String IMAGE = "registry.example.org/kube-proxy:v1.36.3";

  @TempDir private Path folder;
  private Path release = Path.of("");
  private RootedHost first;
  private final List<ReleasedFile> files = new ArrayList<>();

  @BeforeEach
  void aRelease() throws IOException {
    release = Files.createDirectories(folder.resolve("release"));
    first = host("k8s-node1");
    add("kubelet", "a new kubelet", Optional.empty());
    // As it is released: with the architecture in its name.
    add(
        "kube-proxy.tar",
        "registry.k8s.io/kube-proxy-amd64:v1.36.3 sha256:1 complete true\nend\n",
        Optional.of(IMAGE));
  }

  private RootedHost host(String name) {
    RootedHost host = new RootedHost(name, folder.resolve(name));
    host.tool("ctr", ImageCopyTest.resource("ctr"));
    host.file("/var/lib/ctr/table", "");
    host.file("/var/lib/ctr/import-help", ImageCopyTest.resource("ctr-2.2-import-help.txt"));
    return host;
  }

  private void add(String name, String text, Optional<String> image) throws IOException {
    Path file = Files.writeString(release.resolve(name), text);
    files.add(new ReleasedFile(name, name, Sha256.of(file).toString(), text.length(), image));
  }

  private ReleaseSending sending() {
    return new ReleaseSending(
        first, new SendRelease("v1.36.3", release.toString(), "linux/amd64", files));
  }

  @Test
  void programsLieBesideThoseThatRunAndImagesHaveTheNamesOfTheCluster() {
    ReleaseSending sending = sending();
    assertThat(sending.check()).isFalse();

    sending.act((_, _, _) -> {});
    sending.verify((_, _, _) -> {});

    assertThat(first.text(KUBELET)).isEqualTo("a new kubelet");
    assertThat(first.path(KUBELET)).isExecutable();
    assertThat(first.text("/var/lib/ctr/table")).contains(IMAGE + " sha256:1");
    assertThat(sending().check()).isTrue();
  }

  @Test
  void etcdGetsTheTagOfTheClustersRegistryWhicheverItWasFetchedBy() throws IOException {
    add(
        "etcd.tar",
        "registry.k8s.io/etcd:3.6.16-0 sha256:2 complete true\nend\n",
        Optional.of("quay.io/coreos/etcd:v3.6.16"));

    sending().act((_, _, _) -> {});

    assertThat(first.text("/var/lib/ctr/table")).contains("quay.io/coreos/etcd:v3.6.16 sha256:2");
  }

  @Test
  void theNewKubeProxyIsPinnedAlsoIfItIsThereAndOnlyOurOldPinOfItGoes() {
    String old = IMAGE.replace("36.3", "35.4");
    String others = IMAGE.replace("36.3", "34.1");
    String dns = "registry.example.org/coredns:v1.12.4";
    String pin = " io.cri-containerd.pinned=pinned";
    String mark = " io.kubegraft.pinned=true";
    sending().act((_, _, _) -> {});
    first.file(
        "/var/lib/ctr/table", first.text("/var/lib/ctr/table") + old + " sha256:0 complete true\n");
    first.file(
        "/var/lib/ctr/labels",
        String.join("\n", old + pin, old + mark, others + pin, dns + pin, dns + mark, ""));
    assertThat(sending().check()).isFalse();

    sending().act((_, _, _) -> {});

    assertThat(first.text("/var/lib/ctr/labels").lines().filter(line -> line.endsWith(pin)))
        .containsExactlyInAnyOrder(IMAGE + pin, others + pin, dns + pin);
  }

  @Test
  void aFileThatHasChangedSinceItWasFetchedIsNeverSent() throws IOException {
    Files.writeString(release.resolve("kubelet"), "another kubelet");

    assertThatThrownBy(() -> sending().act((_, _, _) -> {}))
        .hasMessageContaining("a different checksum than when it was fetched");
    assertThat(first.has(KUBELET)).isFalse();
  }

  @Test
  void theNextHostGetsItsProgramsFromThere() {
    sending().act((_, _, _) -> {});
    RootedHost next = host("k8s-node4");
    ReleaseCopy copy =
        new ReleaseCopy(
            new CopyRoutes(Map.of()),
            first,
            next,
            new CopyRelease("v1.36.3", "k8s-node1", "", files.subList(0, 1)));
    assertThat(copy.check()).isFalse();

    copy.act((_, _, _) -> {});
    copy.verify((_, _, _) -> {});

    assertThat(next.text(KUBELET)).isEqualTo("a new kubelet");
    assertThat(copy.check()).isTrue();
  }
}
