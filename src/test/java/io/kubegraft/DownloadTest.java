package io.kubegraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.kubegraft.observe.host.LocalHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The sources of the lab's binaries, against a server that is laid out as the release sites and a
/// conda channel are.
@Tag("integration")
class DownloadTest {
  @TempDir Path folder;
  private HttpServer server;

  @BeforeEach
  void serve() throws IOException {
    Path published = Files.createDirectories(folder.resolve("published"));
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            Path file = published.resolve(exchange.getRequestURI().getPath().substring(1));
            boolean there = Files.isRegularFile(file);
            exchange.sendResponseHeaders(there ? 200 : 404, 0);
            if (there) {
              Files.copy(file, exchange.getResponseBody());
            }
          }
        });
    server.createContext("/stalled/", _ -> {});
    server.createContext(
        "/cut/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(
                200, exchange.getRequestURI().getPath().endsWith(".sha256") ? 64 : 1000);
            exchange.getResponseBody().write("0".repeat(64).getBytes(StandardCharsets.US_ASCII));
            exchange.getResponseBody().flush();
          }
        });
    server.start();
    assumeTrue(Stream.of("curl", "dpkg").allMatch(LocalHost::has), "no curl or dpkg");
  }

  @AfterEach
  void end() {
    server.stop(0);
  }

  @Test
  void everyGroupIsMadeOfWhatItsMakerPublishes() throws Exception {
    run(PUBLISH);

    for (String group : groupsOfTheDemo()) {
      assertThat(download(group)).as(group).startsWith("exit 0");
      assertThat(folder.resolve(group + "/version")).as(group).exists();
    }

    assertThat(programs("etcd-3.6")).containsExactly("etcd", "etcdctl", "etcdutl");
    assertThat(programs("containerd-2.2"))
        .containsExactly("containerd", "containerd-shim-runc-v2", "ctr");
    assertThat(programs("cni-plugins-1.9")).containsExactly("bridge", "loopback");
    assertThat(programs("kubernetes-1.35"))
        .containsExactly(
            "kube-apiserver",
            "kube-controller-manager",
            "kube-proxy",
            "kube-scheduler",
            "kubeadm",
            "kubectl",
            "kubelet");
  }

  @Test
  void theReleasesComeFirstAndAreDownloadedOnce() throws Exception {
    run(PUBLISH);

    assertThat(get("auto", "runc-1.4", ""))
        .startsWith("exit 0")
        .contains("runc from http://127.0.0.1:");
    assertThat(cached()).containsExactly("runc-1.4-releases");
    assertThat(get("auto", "runc-1.4", "")).isEqualTo("exit 0\n");
  }

  @Test
  void aWrongChecksumStopsEvenTheAutomaticChoice() throws Exception {
    run(PUBLISH + "\nfind . -name 'runc.a*' -exec sh -c 'echo more >>\"$1\"' - {} \\;");

    assertThat(get("auto", "runc-1.4", ""))
        .startsWith("exit 1")
        .contains("has a wrong checksum", "Next: lab/lab up --source distribution");
    assertThat(cached()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "$server/none, 404",
    "http://joe:secret@127.0.0.1:1, (7)",
    "$server/stalled, too slow",
    "$server/cut, (18)"
  })
  void aFailedDownloadNamesItsCauseAndKeepsNothing(String mirror, String cause) throws Exception {
    String failed = get("releases", "kubernetes-1.35", "dl_k8s_io_url=" + mirror);

    assertThat(failed)
        .startsWith("exit 1")
        .contains("/kube-apiserver", cause, "Next: lab/lab up --source distribution")
        .doesNotContain("secret");
    assertThat(cached()).isEmpty();
    String advised = failed.replaceFirst("(?s).*Next: .* --source (\\w+).*", "$1");
    assertThat(get(advised, "kubernetes-1.35", "dl_k8s_io_url=" + mirror))
        .isEqualTo("exit 0\nto compile: kubernetes-1.35\n");
  }

  @Test
  void anUnreachableSiteIsTriedOnceAndWhatIsLeftIsCompiled() throws Exception {
    run(PUBLISH);

    assertThat(get("auto", "etcd-3.6 crictl-1.34 kubernetes-1.35", "github_url=http://127.0.0.1:1"))
        .containsOnlyOnce("skipping http://127.0.0.1:1")
        .endsWith("to compile: crictl-1.34 etcd-3.6\n");
    assertThat(cached()).containsExactly("kubernetes-1.35-releases");
  }

  @Test
  void theSourcesThatTestsUseIgnoreTheReleases() throws Exception {
    run(PUBLISH);

    for (String source : List.of("distribution", "compile")) {
      assertThat(get(source, "etcd-3.6", "")).isEqualTo("exit 0\nto compile: etcd-3.6\n");
    }
  }

  @Test
  void anInterruptedDownloadIsNotUsedAndTheSameCommandFinishesIt() throws Exception {
    run(PUBLISH);
    String interrupt =
        "github_url=$server/stalled; { timeout 30 sh -c 'until pgrep -f ^curl.*$github_url; do sleep 0.2; done'; kill $$; } &";

    assertThat(get("auto", "etcd-3.6", interrupt))
        .startsWith("exit 1")
        .contains("interrupted", "Run the same command again");
    assertThat(cached()).isEmpty();
    assertThat(get("auto", "etcd-3.6", "")).startsWith("exit 0");
    assertThat(cached()).containsExactly("etcd-3.6-releases");
  }

  @Test
  void condaForgeIsNextAndItsChecksumsAreVerified() throws Exception {
    assumeTrue(LocalHost.has("micromamba"), "micromamba is not installed");
    String publish = Files.readString(Path.of("src/test/resources/publish-conda.sh"));
    assertThat(get("auto", "kubernetes-1.34", ""))
        .contains("micromamba could not")
        .endsWith("to compile: kubernetes-1.34\n");

    run(publish + "sed -i -E 's/[0-9a-f]{64}/" + "0".repeat(64) + "/' repodata.json");
    assertThat(get("auto", "kubernetes-1.34", ""))
        .startsWith("exit 1")
        .contains("wrong checksum", "Next: lab/lab up --source compile");
    assertThat(cached()).isEmpty();

    run(publish);
    assertThat(get("auto", "kubernetes-1.34", ""))
        .startsWith("exit 0")
        .contains("404", "kubernetes from conda-forge");
    assertThat(cached()).containsExactly("kubernetes-1.34-conda");
  }

  @Test
  void aStalledCondaChannelIsGivenUp() throws Exception {
    assumeTrue(LocalHost.has("micromamba"), "micromamba is not installed");

    assertThat(get("distribution", "kubernetes-1.34", "server+=/stalled"))
        .startsWith("exit 1")
        .contains("too slow", "Next: lab/lab up --source compile");
  }

  /// Gets the groups as `lab/lab up` does, but stops where it would start to compile.
  private String get(String source, String groups, String setup) throws Exception {
    return run(
        """
        set -eo pipefail
        LAB_DIR=$lab KUBEGRAFT_CACHE=$HOME/cache ERA_GROUPS=(%s)
        for f in common era left cache sources; do . "$lab/lib/$f.sh"; done
        go_get() { echo "to compile: ${TO_COMPILE[*]}"; exit; }
        source_choose %s
        %s
        echo "{mirrored_channels: {conda-forge: ['$server/conda-forge']}}" >~/.condarc
        get_binaries
        """
            .formatted(groups, source, setup));
  }

  private List<String> cached() throws Exception {
    return run("ls ../cache | sed -nE 's/-[0-9a-f]{12}$//p'").lines().skip(1).toList();
  }

  @Test
  void theTimeThatIsLeftFollowsWhatTheFirstPartsTook() throws Exception {
    assertThat(
            run(
                """
                . "$lab/lib/left.sh"
                CACHE=$PWD
                mkdir runc-1.4-0
                left_of runc-1.4-0 crictl-1 cni-plugins-1 kubernetes-1.35-0
                left_in_words
                left_less crictl-1 60000
                left_in_words
                left_less kubernetes-1.35-0 1200000
                left_in_words
                left_less cni-plugins-1 50000
                left_in_words
                """))
        .isEqualTo(
            """
            exit 0
             (about 6 min left)
             (about 10 min left)
             (less than a minute left)
            """);
  }

  private static List<String> groupsOfTheDemo() {
    return List.of(
        "kubernetes-1.35",
        "etcd-3.6",
        "containerd-2.2",
        "runc-1.4",
        "crictl-1.34",
        "cni-plugins-1.9",
        "coredns-1.12");
  }

  private List<String> programs(String group) throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve(group + "/bin"))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  private String download(String group) throws Exception {
    return run(
        "mkdir ../%1$s ../%1$s.work; \"$lab/make/binaries/releases.sh\" %1$s ../%1$s ../%1$s.work"
            .formatted(group));
  }

  /// Runs a script in the folder of what is published, and returns how it ended and what it said.
  private String run(String script) throws Exception {
    Path said = folder.resolve("said");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-uc", script)
            .directory(folder.resolve("published").toFile())
            .redirectErrorStream(true)
            .redirectOutput(said.toFile());
    String address = "http://127.0.0.1:" + server.getAddress().getPort();
    builder
        .environment()
        .putAll(
            Map.of(
                "lab",
                Path.of("lab").toAbsolutePath().toString(),
                "dl_k8s_io_url",
                address + "/k8s",
                "github_url",
                address + "/github",
                "server",
                address,
                "HOME",
                folder.toString(),
                "no_proxy",
                "127.0.0.1"));
    Process process = builder.start();
    if (!process.waitFor(60, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new IllegalStateException("it is still running: " + Files.readString(said));
    }
    return "exit " + process.exitValue() + "\n" + Files.readString(said);
  }

  /// Small stand-ins for the programs, packed, named and summed up as each maker does it.
  private static final String PUBLISH = script();

  private static String script() {
    try {
      return Files.readString(Path.of("src/test/resources/publish-releases.sh"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
