package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.operation.fetch.AskedRelease;
import io.kubegraft.operation.fetch.FetchFromNode;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.ReleaseFolder;
import io.kubegraft.release.SilentWatcher;
import io.kubegraft.release.Trouble;
import io.kubegraft.release.TroubleException;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.session.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The real scripts on a control plane under a scratch folder.
@Timeout(60)
class FetchFromNodeTest {
  @TempDir private Path root;
  @TempDir private Path folder;
  private RootedHost host;

  @BeforeEach
  void aControlPlane() {
    host = new RootedHost("cp-1", root);
    host.tool("uname", "echo aarch64");
    host.tool("systemctl", "[ $1 != cat ] || echo ExecStart=/usr/local/bin/${2%.service}");
    host.tool("kubelet", "echo Kubernetes v1.36.3");
    host.tool("kubeadm", "echo v1.36.3");
    host.tool("kubectl", "echo Client Version: v1.36.3; echo Kustomize Version: v5.7.1");
    host.tool("containerd", "echo containerd github.com/containerd/containerd/v2 v2.3.8 1c4457e");
    host.tool("containerd-shim-runc-v2", "");
    host.tool("runc", "echo runc version 1.1.14; echo spec: 1.4.3");
    images("complete", "echo \"archive of $last\"");
  }

  private void images(String proxy, String export) {
    host.tool(
        "ctr",
        """
        for last; do :; done
        case $last in
          --help) ;;
          check)
            echo REF TYPE DIGEST STATUS SIZE UNPACKED
            for name in apiserver controller-manager scheduler; do
              echo own.example/kube-$name:v1.36.3 oci sha256:1 complete true
            done
            echo own.example/kube-proxy:v1.36.3 oci sha256:1 %s true ;;
          *) %s ;;
        esac
        """
            .formatted(proxy, export));
  }

  private FetchFromNode.Taken take(String version) {
    return new FetchFromNode(host, folder, Companions.USUAL, it -> Next.kubegraft("fetch " + it))
        .take(AskedRelease.of(version, _ -> Next.none()), new SilentWatcher());
  }

  private List<Release> releases() throws IOException {
    return new ReleaseFolder(folder).releases();
  }

  @Test
  void whatTheNodeRunsBecomesACompleteReleaseOfItsArchitecture() throws IOException {
    take("1.36");

    Release release = releases().getFirst();
    assertThat(release.file(ReleaseFile.KUBELET).path())
        .isEqualTo(folder.resolve("v1.36.3/linux-arm64/kubelet"))
        .hasSameBinaryContentAs(host.path("/usr/local/bin/kubelet"));
    assertThat(release.file(ReleaseFile.KUBE_PROXY).path())
        .hasContent("archive of own.example/kube-proxy:v1.36.3");
    assertThat(host.path("/var/lib")).isEmptyDirectory();
  }

  @Test
  void ofCompanionsOnlyThoseAreTakenThatGoWithTheVersion() {
    assertThat(take("1.36.3").companions())
        .extracting(got -> got.file().toString())
        .containsExactly("containerd v2.3.8");

    Path archive = folder.resolve("containerd/linux-arm64/containerd-v2.3.8.tar.gz");
    assertThat(host.must("tar -tzf " + archive, Duration.ofSeconds(30)).lines())
        .containsExactly("bin/containerd", "bin/containerd-shim-runc-v2", "bin/ctr");
  }

  @Test
  void whatIsThereStaysAndWhatIsDamagedComesAgain() throws IOException {
    take("1.36");
    assertThat(take("1.36").release().fetched()).isZero();

    Path kubelet = Files.writeString(folder.resolve("v1.36.3/linux-arm64/kubelet"), "damaged");
    take("1.36");

    assertThat(kubelet).hasSameBinaryContentAs(host.path("/usr/local/bin/kubelet"));
  }

  @ParameterizedTest
  @CsvSource({"1.37", "1.36.4"})
  void anotherVersionIsRefusedWithTheOneThatItHas(String asked) {
    assertThatThrownBy(() -> take(asked))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e ->
                assertThat(e.problem().next().inWords(Operator.unknown()))
                    .startsWith("kubegraft fetch 1.36.3"));
  }

  @Test
  void allThatItLacksIsNamedBeforeAnythingIsSaved() {
    host.tool("kubeadm", "echo v1.35.4");
    images("incomplete", "true");

    assertThatThrownBy(() -> take("1.36"))
        .hasMessage("cp-1 lacks this of v1.36.3: kubeadm, the whole image kube-proxy");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void anExportThatEndsHalfWayMakesNoRelease() throws IOException {
    images("complete", "echo half; echo content digest not found >&2; exit 1");

    assertThatThrownBy(() -> take("1.36"))
        .isInstanceOf(RemoteException.class)
        .hasMessageContaining("content digest not found");
    assertThat(releases()).isEmpty();
  }

  @Test
  void aFileThatArrivesWithAnotherChecksumIsNotKept() {
    host.tool("sha256sum", "echo '%s  -'".formatted("0".repeat(64)));

    assertThatThrownBy(() -> take("1.36"))
        .isInstanceOfSatisfying(
            TroubleException.class,
            e -> assertThat(e.trouble()).isInstanceOf(Trouble.Differs.class));
    assertThat(folder.resolve("v1.36.3/linux-arm64")).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-u root --from http://127.0.0.1:1 | --user is only for --from-node",
        "--from-node 127.0.0.1 --arch arm64 | --arch can't be used with --from-node",
        "--from-node 127.0.0.1 1.37 | a node has only one version",
      })
  void optionsThatDoNotGoTogetherAreRefused(String options, String words) {
    Cli ran = Cli.run(("fetch 1.36 --into " + folder + " " + options).split(" "));

    assertThat(ran.exit()).isEqualTo(3);
    assertThat(ran.err()).contains(words);
  }
}
