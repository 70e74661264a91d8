package io.kubegraft.release;

import static io.kubegraft.release.ReleaseServer.content;
import static io.kubegraft.release.ReleaseServer.path;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class FetchTest {
  private static final Version VERSION = new Version(new Minor(1, 37), 2);
  private static final String KUBELET = path("v1.37.2", "amd64", "kubelet");
  private static final byte[] WHOLE = content("v1.37.2", "amd64", "kubelet");
  private static final int HALF = WHOLE.length / 2;

  @TempDir private Path root;
  private ReleaseServer server = new ReleaseServer();
  private final List<String> told = Collections.synchronizedList(new ArrayList<>());

  @BeforeEach
  void publish() {
    server.publish("v1.37.2", "amd64");
  }

  @AfterEach
  void end() {
    server.close();
  }

  @Test
  void aFetchedReleaseIsCompleteAndItsProgramsCanBeRun() throws Exception {
    Fetch.Result result = fetch();

    assertThat(result.troubles()).isEmpty();
    assertThat(result.fetched()).isEqualTo(7);
    Release release = new ReleaseFolder(root).release(VERSION, Architecture.AMD64).orElseThrow();
    assertThat(release.files())
        .allSatisfy(stored -> {
          assertThat(stored.path())
              .hasBinaryContent(content("v1.37.2", "amd64", stored.file().fileName()));
          assertThat(Files.isExecutable(stored.path())).isNotEqualTo(stored.file().isImage());
        });
    Process check =
        new ProcessBuilder("sha256sum", "--check", "--strict", "--quiet", "SHA256SUMS")
            .directory(result.folder().toFile())
            .start();
    assertThat(check.waitFor()).isZero();
    assertThat(names()).hasSize(8);
  }

  @Test
  void whatIsThereIsNotFetchedAgain() {
    fetch();
    server.requests().clear();

    Fetch.Result again = fetch();

    assertThat(again.troubles()).isEmpty();
    assertThat(again.fetched()).isZero();
    assertThat(server.requests()).hasSize(7).allMatch(request -> request.endsWith(".sha256"));
  }

  @Test
  void aFileThatWasDamagedSinceIsFetchedAgainAndNoOther() throws IOException {
    Path kubelet = fetch().folder().resolve("kubelet");
    Files.writeString(kubelet, "damaged");
    server.requests().clear();

    assertThat(fetch().fetched()).isOne();

    assertThat(kubelet).hasBinaryContent(WHOLE);
    assertThat(server.downloads()).containsExactly("GET " + KUBELET);
  }

  @Test
  void aFileWhoseChecksumDiffersIsNeverLeftUnderItsName() throws IOException {
    server.text(KUBELET, "something else");

    Fetch.Result result = fetch();

    assertThat(result.troubles())
        .singleElement()
        .isEqualTo(
            new Trouble.Differs(
                URI.create(server.url() + KUBELET),
                new Sha256(ReleaseServer.sha256(WHOLE)),
                new Sha256(
                    ReleaseServer.sha256("something else".getBytes(StandardCharsets.UTF_8)))));
    assertThat(names()).hasSize(6).noneMatch(name -> name.contains("kubelet"));
    assertThat(new ReleaseFolder(root).releases()).isEmpty();
  }

  @Test
  void aTransferThatBreaksOffGoesOnWhereItStopped() {
    server.breaksOff(KUBELET, HALF);

    Fetch.Result result = fetch();

    assertThat(result.troubles()).isEmpty();
    assertThat(result.folder().resolve("kubelet")).hasBinaryContent(WHOLE);
    assertThat(told).containsExactly("v1.37.2/linux-amd64/kubelet NoAnswer");
    assertThat(resumed()).isPositive();
  }

  @Test
  void aTransferThatStandsStillIsBrokenOffAndGoesOn() {
    server.standsStill(KUBELET, HALF);

    Fetch.Result result = fetch(new Patience(Duration.ofSeconds(2), Duration.ofMillis(1), 4));

    assertThat(result.troubles()).isEmpty();
    assertThat(result.folder().resolve("kubelet")).hasBinaryContent(WHOLE);
    assertThat(resumed()).isPositive();
  }

  @Test
  void whatAnInterruptedRunLeftIsGoneOnWith() throws IOException {
    begun(Arrays.copyOf(WHOLE, HALF));

    assertThat(fetch().troubles()).isEmpty();

    assertThat(root.resolve("v1.37.2/linux-amd64/kubelet")).hasBinaryContent(WHOLE);
    assertThat(server.downloads()).contains("GET " + KUBELET + " " + HALF);
  }

  @Test
  void aWholeFileThatOnlyLacksItsNameIsNotSentAgain() throws IOException {
    begun(WHOLE);

    assertThat(fetch().troubles()).isEmpty();

    assertThat(server.downloads())
        .filteredOn(request -> request.contains("kubelet"))
        .containsExactly("GET " + KUBELET + " " + WHOLE.length);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 10_000_000})
  void rubbishOfAnEarlierRunIsReplaced(int length) throws IOException {
    begun(new byte[length]);

    assertThat(fetch().troubles()).isEmpty();

    assertThat(root.resolve("v1.37.2/linux-amd64/kubelet")).hasBinaryContent(WHOLE);
  }

  @Test
  void aServerThatKnowsNoRangesSendsTheWholeFile() throws IOException {
    begun(new byte[HALF]);
    server.once(
        KUBELET,
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, WHOLE.length);
            exchange.getResponseBody().write(WHOLE);
          }
        });

    assertThat(fetch().troubles()).isEmpty();

    assertThat(root.resolve("v1.37.2/linux-amd64/kubelet")).hasBinaryContent(WHOLE);
    assertThat(server.downloads()).filteredOn(request -> request.contains("kubelet")).hasSize(1);
  }

  @Test
  void aServerThatIsBusyIsAskedAgain() {
    server.once(
        KUBELET,
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(503, -1);
          }
        });

    assertThat(fetch().troubles()).isEmpty();
    assertThat(told).containsExactly("v1.37.2/linux-amd64/kubelet Status");
  }

  @Test
  void aSiteThatLacksAFileStillGivesTheOthers() throws IOException {
    server.remove(KUBELET);

    assertThat(fetch().troubles())
        .containsExactly(new Trouble.Status(URI.create(server.url() + KUBELET), 404));
    assertThat(names()).hasSize(6).doesNotContain("kubelet", "SHA256SUMS");
  }

  @Test
  void aReleaseOfWhichTheSiteHasNothingIsNoRelease() {
    Version none = new Version(new Minor(1, 37), 99);

    assertThatThrownBy(() -> fetch(Patience.USUAL, none))
        .isInstanceOfSatisfying(
            TroubleException.class,
            e -> assertThat(e.trouble()).isInstanceOf(Trouble.NoSuchVersion.class));
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void whereThereIsNoRoomNothingIsFetched() {
    server.size(KUBELET, Long.MAX_VALUE / 2);

    assertThatThrownBy(this::fetch)
        .isInstanceOfSatisfying(
            TroubleException.class,
            e -> assertThat(e.trouble()).isInstanceOf(Trouble.NoRoom.class));
    assertThat(server.downloads()).isEmpty();
  }

  @Test
  void aTextThatNeverEndsIsNotReadToItsEnd() {
    server.text(
        KUBELET + ".sha256", ReleaseServer.sha256(WHOLE) + "  kubelet" + " ".repeat(50_000_000));

    assertThat(fetch().troubles()).isEmpty();
  }

  private long resumed() {
    return server.downloads().stream()
        .filter(request -> request.startsWith("GET " + KUBELET + " "))
        .count();
  }

  private void begun(byte[] content) throws IOException {
    Path folder = Files.createDirectories(root.resolve("v1.37.2/linux-amd64"));
    Files.write(folder.resolve(".kubelet.part"), content);
  }

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(root.resolve("v1.37.2/linux-amd64"))) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  private Fetch.Result fetch() {
    return fetch(new Patience(Duration.ofSeconds(30), Duration.ofMillis(1), 4));
  }

  private Fetch.Result fetch(Patience patience) {
    return fetch(patience, VERSION);
  }

  private Fetch.Result fetch(Patience patience, Version version) {
    try (ReleaseSite site = ReleaseSite.at(server.url(), Map.of(), patience).orElseThrow()) {
      return new Fetch(site, new ReleaseFolder(root), new Told())
          .fetch(Set.of(version), Set.of(Architecture.AMD64))
          .getFirst();
    }
  }

  private final class Told implements Fetch.Watcher {
    @Override
    public void arrived(Path file, long here, long size) {
      assertThat(here).isLessThanOrEqualTo(size);
    }

    @Override
    public void fetched(Path file, long size) {
      assertThat(size).isPositive();
    }

    @Override
    public void brokeOff(Path file, Trouble why) {
      told.add(file + " " + why.getClass().getSimpleName());
    }
  }
}
