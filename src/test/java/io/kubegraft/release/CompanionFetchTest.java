package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class CompanionFetchTest {
  private static final Patience PATIENCE =
      new Patience(Duration.ofSeconds(30), Duration.ofMillis(1), 2);
  private static final CompanionFile ETCD =
      CompanionFile.programs(Companion.ETCD, Version.parse("3.6.16").orElseThrow());
  private static final CompanionFile IMAGE = CompanionFile.image(Companion.ETCD, ETCD.version());
  private static final String ARCHIVE =
      "/etcd-io/etcd/releases/download/v3.6.16/etcd-v3.6.16-linux-arm64.tar.gz";

  @TempDir private Path root;
  private final ReleaseServer server = new ReleaseServer();

  @AfterEach
  void end() {
    server.close();
  }

  private boolean fetch(CompanionFile file) {
    try (ReleaseSite github = ReleaseSite.at(server.url(), Map.of(), PATIENCE).orElseThrow();
        ReleaseSite registry =
            ReleaseSite.at(server.url() + "/k8s", Map.of(), PATIENCE).orElseThrow()) {
      return new CompanionFetch(github, registry, new CompanionFolder(root), new SilentWatcher())
          .fetch(file, Architecture.ARM64);
    }
  }

  private Trouble trouble(CompanionFile file) throws IOException {
    Trouble trouble = catchThrowableOfType(TroubleException.class, () -> fetch(file)).trouble();
    assertThat(new CompanionFolder(root).stored(file, Architecture.ARM64)).isEmpty();
    return trouble;
  }

  private Map<String, String> archive() throws IOException {
    Map<String, String> entries = new HashMap<>();
    Path file = new CompanionFolder(root).stored(IMAGE, Architecture.ARM64).orElseThrow().path();
    try (var tar = new TarArchiveInputStream(Files.newInputStream(file))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        entries.put(entry.getName(), new String(tar.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return entries;
  }

  private static String sum(String text) {
    return ReleaseServer.sha256(text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void programsAreComparedWithTheirLineOfTheListAndFetchedOnce() {
    server.publishCompanions("arm64");

    assertThat(fetch(ETCD)).isTrue();
    server.requests().clear();

    assertThat(fetch(ETCD)).isFalse();
    assertThat(server.requests()).isEmpty();
    assertThat(root.resolve("etcd/linux-arm64/etcd-v3.6.16.tar.gz")).hasContent(ARCHIVE);
  }

  @Test
  void aFileThatWasDamagedHereIsFetchedAgain() throws IOException {
    server.publishCompanions("arm64");
    fetch(ETCD);
    Path file = root.resolve("etcd/linux-arm64/etcd-v3.6.16.tar.gz");
    Files.writeString(file, "rotten");

    assertThat(fetch(ETCD)).isTrue();
    assertThat(file).hasContent(ARCHIVE);
  }

  @Test
  void programsThatAreNotWhatWasPublishedAreNotKept() throws IOException {
    server.publishCompanions("arm64");
    server.text(ARCHIVE, "something else");

    assertThat(trouble(ETCD)).isInstanceOf(Trouble.Differs.class);
  }

  @Test
  void anImageIsSavedWithThePartsOfItsKindOfMachine() throws IOException {
    server.publishImage("k8s/etcd", "3.6.16-0");

    fetch(IMAGE);

    Map<String, String> entries = archive();
    assertThat(entries).containsEntry("blobs/sha256/" + sum("layer of arm64"), "layer of arm64");
    assertThat(entries.values()).noneMatch(content -> content.contains("amd64"));
    assertThat(entries.get("index.json")).contains("/k8s/etcd:3.6.16-0");
    assertThat(root.resolve("etcd/linux-arm64")).isDirectoryNotContaining("glob:**/.*");
  }

  @ParameterizedTest
  @CsvSource({
    "COREDNS, 1.14.2, coredns/coredns, v1.14.2",
    "COREDNS, 1.14.2, coredns, v1.14.2",
    "ETCD, 3.6.16, etcd, 3.6.16-0",
    "ETCD, 3.6.16, etcd, v3.6.16",
    "ETCD, 3.6.16, etcd, 3.6.16",
    "ETCD, 3.6.16, coreos/etcd, v3.6.16"
  })
  void anImageIsFoundInEachLayoutOfAMirrorAndTheFolderKnowsWhere(
      Companion companion, String version, String repository, String tag) throws IOException {
    CompanionFile file = CompanionFile.image(companion, Version.parse(version).orElseThrow());
    server.publishImage("k8s/" + repository, tag);

    fetch(file);

    assertThat(new CompanionFolder(root).stored(file, Architecture.ARM64).orElseThrow().image())
        .contains(server.url().replace("http://", "") + "/k8s/" + repository + ":" + tag);
  }

  @Test
  void theStaticContainerdLiesBesideTheUsualOne() {
    String name = "containerd-static-2.3.8-linux-arm64.tar.gz";
    String address = "/containerd/containerd/releases/download/v2.3.8/" + name;
    server.text(address, "static");
    server.text(address + ".sha256sum", sum("static") + "  " + name + "\n");

    fetch(CompanionFile.staticContainerd(Version.parse("2.3.8").orElseThrow()));

    assertThat(root.resolve("containerd/linux-arm64/containerd-static-v2.3.8.tar.gz"))
        .hasContent("static");
  }

  @ParameterizedTest
  @CsvSource({"bin, false", "bin/etcd, true"})
  void anArchiveOfANodesProgramsIsToldFromThatOfTheMakers(String packed, boolean isRepacked)
      throws IOException, InterruptedException {
    Files.writeString(Files.createDirectory(root.resolve("bin")).resolve("etcd"), "etcd");
    CompanionFolder folder = new CompanionFolder(root);
    Path file = folder.path(ETCD, Architecture.ARM64);
    folder.reopen(file);
    new ProcessBuilder("tar", "-C", root.toString(), "-czf", file.toString(), packed)
        .start()
        .waitFor();
    folder.complete(file, Sha256.of(file));

    assertThat(folder.stored(ETCD, Architecture.ARM64).orElseThrow().isRepacked())
        .isEqualTo(isRepacked);
  }

  @Test
  void aLayerThatIsNotWhatItsDigestSaysIsNotKept() throws IOException {
    server.publishImage("k8s/etcd", "3.6.16-0");
    server.text("/v2/k8s/etcd/blobs/sha256:" + sum("layer of arm64"), "something else");

    assertThat(trouble(IMAGE)).isInstanceOf(Trouble.Differs.class);
  }

  @Test
  void aTokenThatExpiresDuringAnImageIsRenewed() throws IOException {
    server.publishImage("k8s/etcd", "3.6.16-0");
    server.wantsToken("/v2/", "first");
    server.once(
        "/v2/k8s/etcd/blobs/sha256:" + sum("layer of arm64"),
        exchange -> {
          try (exchange) {
            server.wantsToken("/v2/", "second");
            exchange.sendResponseHeaders(401, -1);
          }
        });

    fetch(IMAGE);

    assertThat(archive()).containsValue("layer of arm64");
  }

  @Test
  void aRegistrysTokenGoesToTheRegistryAndNotToWhereItLeads() throws IOException {
    server.publishImage("k8s/etcd", "3.6.16-0");
    server.wantsToken("/v2/", "secret");
    List<String> elsewhere = new CopyOnWriteArrayList<>();
    try (ReleaseServer storage = new ReleaseServer()) {
      storage.once(
          "/layer",
          exchange -> {
            try (exchange) {
              elsewhere.add(String.valueOf(exchange.getRequestHeaders().get("Authorization")));
              exchange.sendResponseHeaders(200, 0);
              exchange.getResponseBody().write("layer of arm64".getBytes(StandardCharsets.UTF_8));
            }
          });
      server.once(
          "/v2/k8s/etcd/blobs/sha256:" + sum("layer of arm64"),
          exchange -> {
            try (exchange) {
              exchange.getResponseHeaders().set("Location", storage.url() + "/layer");
              exchange.sendResponseHeaders(307, -1);
            }
          });

      fetch(IMAGE);
    }

    assertThat(archive()).containsValue("layer of arm64");
    assertThat(elsewhere).containsExactly("null");
  }

  @Test
  void theNewestGlibcThatAProgramNamesCountsAlsoAcrossTwoPieces() throws IOException {
    Path program = root.resolve("kubelet");
    Files.writeString(
        program, "GLIBC_2.2.5\0" + "x".repeat((1 << 20) - 20) + "GLIBC_2.34\0GLIBC_2.9\0");

    assertThat(NeededGlibc.of(program)).contains(new Minor(2, 34));
  }
}
