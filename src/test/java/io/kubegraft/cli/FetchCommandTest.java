package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kubegraft.cli.upgrade.FetchCommand;
import io.kubegraft.release.Patience;
import io.kubegraft.release.ReleaseServer;
import io.kubegraft.session.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Every command here names its site, on 127.0.0.1.
@Timeout(120)
@Tag("integration")
class FetchCommandTest {
  private static final Patience PATIENCE =
      new Patience(Duration.ofSeconds(30), Duration.ofMillis(1), 2);
  private static final String KUBELET = ReleaseServer.path("v1.37.2", "amd64", "kubelet");

  @TempDir private Path temporary;
  private final ReleaseServer server = new ReleaseServer();
  private Path folder = Path.of("");

  @BeforeEach
  void publish() {
    folder = temporary.resolve("releases");
    server.publish("v1.36.9", "amd64");
    server.publish("v1.37.2", "amd64");
    server.publish("v1.37.2", "arm64");
  }

  @AfterEach
  void end() {
    server.close();
  }

  @Test
  void aMinorVersionStandsForItsNewestRelease() {
    Cli ran = fetch("1.37");

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.OK);
    assertThat(ran.out())
        .isEqualTo(
            "v1.37.2 for amd64 is complete in "
                + folder.resolve("v1.37.2/linux-amd64")
                + ": 7 of 7 files are new\n");
    assertThat(ran.err()).contains("v1.37.2/linux-amd64/kubelet  ");
    assertThat(folder.resolve("v1.37.2/linux-amd64/SHA256SUMS")).exists();
  }

  private Cli withCompanions(String... more) {
    List<String> words =
        new ArrayList<>(List.of("1.37", "--github", server.url(), "--registry", server.url()));
    words.addAll(List.of(more));
    return fetch(words.toArray(String[]::new));
  }

  @Test
  void whatGoesWithAReleaseComesWithItAndWhatIsMissingIsNamed() {
    server.publishCompanions("amd64");
    server.publishImage("etcd", "3.5.35-0");
    server.publishImage("etcd", "3.6.16-0");

    Cli without = withCompanions();
    server.publishImage("coredns/coredns", "v1.14.6");
    Cli with = withCompanions();

    assertThat(without.exit()).isEqualTo(ExitCode.PARTIAL);
    assertThat(without.out())
        .contains(
            "containerd v2.3.8 for amd64 is new", "CoreDNS v1.14.6 (image) for amd64 is missing");
    assertThat(without.complaint())
        .contains("/v2/coredns/coredns/manifests/v1.14.6: HTTP status 404");
    assertThat(with.exit()).as(with.err()).isEqualTo(ExitCode.OK);
    assertThat(with.out())
        .contains(
            "etcd v3.6.16 for amd64 was already present",
            "containerd v2.3.8 (static) for amd64 is not available");
  }

  @ParameterizedTest
  @CsvSource({
    "--keep=calico, --keep does not know `calico`",
    "--with=etcd, patch releases of 3.5 and 3.6",
    "--with=containerd=1.7.30, patch releases of 2.2 and 2.3",
    "--with=etcd=3.5.21, no safe upgrade to 3.6 from an etcd older than 3.5.32",
    "--keep=etcd --with=etcd=3.6.10, etcd is named twice"
  })
  void aWrongChoiceOfCompanionsIsRefusedBeforeAnythingIsAsked(String options, String said) {
    Cli ran = withCompanions(options.split(" "));

    assertThat(ran.exit()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(ran.complaint()).contains(said);
    assertThat(server.requests()).isEmpty();
  }

  @Test
  void theSecondTimeNothingIsDownloadedAndItSaysSo() {
    fetch("1.37");
    server.requests().clear();

    Cli ran = fetch("1.37");

    assertThat(ran.exit()).isEqualTo(ExitCode.OK);
    assertThat(ran.out()).contains("nothing was downloaded, all files were present");
    assertThat(server.downloads()).isEmpty();
  }

  @Test
  void severalReleasesComeForSeveralKindsOfMachines() {
    Cli ran = fetch("v1.37.2", "1.37", "--arch", "arm64", "--arch", "amd64");

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.OK);
    assertThat(ran.out().lines())
        .hasSize(2)
        .satisfiesExactly(
            line -> assertThat(line).startsWith("v1.37.2 for arm64 is complete"),
            line -> assertThat(line).startsWith("v1.37.2 for amd64 is complete"));
    assertThat(server.downloads()).hasSize(14);
  }

  @Test
  void aReleaseThatLacksAFileIsNamedWithItsAddressAndTheOthersAreWhole() {
    server.remove(KUBELET);

    Cli ran = fetch("1.36", "1.37");

    assertThat(ran.exit()).isEqualTo(ExitCode.PARTIAL);
    assertThat(ran.out())
        .contains("v1.36.9 for amd64 is complete", "v1.37.2 for amd64 is not complete");
    assertThat(ran.complaint())
        .contains(
            server.url() + KUBELET + ": HTTP status 404",
            "kubegraft fetch 1.36 1.37 --into "
                + folder
                + " --keep all # downloads it from the official sites");
  }

  @Test
  void aWrongChecksumIsToldWithBothAndWithWhatToDo() {
    server.text(KUBELET, "something else");

    Cli ran = fetch("1.37");

    assertThat(ran.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(ran.complaint())
        .contains(
            server.url() + KUBELET,
            ReleaseServer.sha256("something else".getBytes(StandardCharsets.UTF_8)),
            ReleaseServer.sha256(ReleaseServer.content("v1.37.2", "amd64", "kubelet")),
            "Next: kubegraft fetch 1.37 --into " + folder + " --from " + server.url(),
            "KG-RELEASE-CHECKSUM");
  }

  @ParameterizedTest
  @CsvSource({
    "latest, `latest` is not a released Kubernetes version",
    "1.37.0-rc.1, `1.37.0-rc.1` is not a released Kubernetes version",
    "1.25, 1.25 is too old: kubegraft fetches 1.26 and newer",
    "v1.25.16, v1.25.16 is too old: kubegraft fetches 1.26 and newer",
  })
  void aWordThatIsNoVersionIsRefusedBeforeAnythingIsAsked(String word, String said) {
    Cli ran = fetch("1.37", word);

    assertThat(ran.exit()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(ran.complaint())
        .contains(said)
        .containsPattern("Next: kubegraft fetch 1\\.(26|37) ");
    assertThat(server.requests()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.99", "1.37.99"})
  void aVersionThatThereIsNotIsNamedAndNothingIsFetched(String version) {
    Cli ran = fetch("1.36", version);

    assertThat(ran.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.complaint())
        .contains(
            "there is no Kubernetes ", version, "curl -fL " + server.url() + "/release/stable.txt");
    assertThat(folder).doesNotExist();
  }

  @Test
  void aFolderThatCannotBeMadeIsNamed() throws IOException {
    Files.writeString(folder, "a file");

    Cli ran = fetch("1.37");

    assertThat(ran.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.complaint())
        .contains(
            folder + "/v1.37.2/linux-amd64 can't be written: ", "Next: ls -ld " + temporary + " ");
    assertThat(server.downloads()).isEmpty();
  }

  @Test
  void aSiteThatDoesNotAnswerIsNamedWithTheProxyOnTheWay() throws IOException {
    int closed = closedPort();

    Cli direct = run(Map.of(), "http://127.0.0.1:" + closed, "1.37.2");
    Cli byProxy =
        run(Map.of("http_proxy", "http://me:hunter2@127.0.0.1:" + closed), server.url(), "1.37");

    assertThat(direct.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(direct.complaint())
        .contains("127.0.0.1:" + closed + "/release/v1.37.2/", ": connection refused")
        .doesNotContain("proxy 127");
    assertThat(byProxy.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(byProxy.complaint())
        .contains(
            server.url() + "/release/stable-1.37.txt",
            "through the proxy 127.0.0.1:" + closed + " from the environment: connection refused");
    assertThat(byProxy.err()).doesNotContain("hunter2");
  }

  @Test
  void aPasswordInAnAddressIsNeverPrinted() {
    server.remove(KUBELET);
    String secret = server.url().replace("//", "//me:hunter2@");

    for (String from :
        List.of(secret, secret + "?x", "ftp://me:hunter2@127.0.0.1", "//me:hunter2@/")) {
      Cli ran = run(Map.of(), from, "1.37");

      assertThat(ran.exit()).isNotZero();
      assertThat(ran.err() + ran.out()).doesNotContain("hunter2");
    }
    assertThat(run(Map.of(), secret, "1.99").complaint()).contains(server.url());
    assertThat(
            run(Map.of("HTTP_PROXY", "socks5://me:hunter2@127.0.0.1:1"), secret, "1.37")
                .complaint())
        .contains("HTTP_PROXY names no proxy that kubegraft can use")
        .contains("--from http://USER:PASSWORD@127.0.0.1")
        .doesNotContain("hunter2");
  }

  /// These are refused before anything is asked.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--from URL fetch 1.37 --into x",
        "--from URL",
        "fetch URL --into x --from URL",
        "fetch 1.37 --into x --from URL --arch URL",
      })
  void aPasswordAtAWrongPlaceIsNotPrintedEither(String words) {
    String closed = "https://me:hunt:er2@127.0.0.1:1";

    Cli ran = Cli.run(words.replace("URL", closed).split(" "));

    assertThat(ran.exit()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(ran.err()).contains("//USER:PASSWORD@127.0.0.1:1").doesNotContain("hunt", "er2");
  }

  @Test
  void whatAServerSaysCannotSteerTheTerminal() {
    server.text("/release/stable-1.37.txt", "\u001b[2J\u001b]0;owned\u0007<html>\nv1.37.2");

    Cli ran = fetch("1.37");

    assertThat(ran.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.err()).contains("<html>").doesNotContain("\u001b", "\u0007", "owned");
  }

  /// Only another process can hold the file, or be interrupted.
  @Test
  void anInterruptedRunSaysThatItCanBeContinuedAndItIs() throws Exception {
    int half = ReleaseServer.content("v1.37.2", "amd64", "kubelet").length / 2;
    server.standsStill(KUBELET, half);
    Path begun = folder.resolve("v1.37.2/linux-amd64/.kubelet.part");
    try (OwnProgram first =
        OwnProgram.start(
            temporary,
            // Whoever runs the tests in the background has SIGINT ignored, and so would the
            // program.
            List.of("env", "--default-signal=INT"),
            Map.of("HTTP_PROXY", "", "http_proxy", ""),
            Main.class,
            "fetch",
            "1.37",
            "--into",
            folder.toString(),
            "--keep=all",
            "--from",
            server.url())) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> Files.exists(begun) && Files.size(begun) == half);

      Cli second = fetch("1.37");
      first.signal("INT");

      assertThat(second.exit()).isEqualTo(ExitCode.FAILED);
      assertThat(second.complaint()).contains("kubelet is being fetched by another kubegraft");
      assertThat(first.await()).isEqualTo(ExitCode.INTERRUPTED);
      assertThat(first.said()).contains("Interrupted: the same command resumes");
    }

    assertThat(fetch("1.37").exit()).isEqualTo(ExitCode.OK);
    assertThat(server.downloads()).contains("GET " + KUBELET + " " + half);
  }

  private static int closedPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private Cli fetch(String... words) {
    return run(Map.of(), server.url(), words);
  }

  /// With an environment that no proxy of this machine is in.
  private Cli run(Map<String, String> environment, String from, String... words) {
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.addAll(List.of("--into", folder.toString(), "--from", from));
    if (!arguments.contains("--github")) {
      arguments.add("--keep=all");
    }
    CommandLine command =
        new CommandLine(new FetchCommand(environment, PATIENCE))
            .setExecutionExceptionHandler(new Problems());
    return Cli.run(command, arguments.toArray(String[]::new));
  }
}
