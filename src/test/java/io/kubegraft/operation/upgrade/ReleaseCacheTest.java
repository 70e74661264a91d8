package io.kubegraft.operation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryReader;
import io.kubegraft.operation.fetch.Downloads;
import io.kubegraft.operation.fetch.FetchTroubles;
import io.kubegraft.plan.UpgradeWorld;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.upgrade.Lacking;
import io.kubegraft.plan.upgrade.Upgrade;
import io.kubegraft.plan.upgrade.UpgradeFindings;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.CompanionFolder;
import io.kubegraft.release.Mirrors;
import io.kubegraft.release.Patience;
import io.kubegraft.release.ReleaseServer;
import io.kubegraft.release.Sites;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Version;
import io.kubegraft.session.RefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An upgrade without `--artifacts`.
@Timeout(60)
class ReleaseCacheTest {
  private static final WantedVersion MINOR = WantedVersion.parse("1.36").orElseThrow();
  private static final Lacking LACKING =
      new Lacking(
          List.of(MINOR),
          List.of(CompanionFile.programs(Companion.RUNC, Version.parse("1.4.3").orElseThrow())),
          List.of(Architecture.AMD64));

  @TempDir private Path folder;
  private final ReleaseServer server = new ReleaseServer();

  @AfterEach
  void end() {
    server.close();
  }

  private ReleaseCache cache() {
    server.publish("v1.36.9", "amd64");
    return new ReleaseCache(
        new Downloads(
            new Sites(server.url(), server.url(), server.url()),
            folder,
            Map.of(),
            new Patience(Duration.ofSeconds(30), Duration.ofMillis(1), 2),
            new FetchTroubles(Next.apply(), Optional.empty()),
            Next.none()));
  }

  @Test
  void aMinorVersionIsTheNewestOfTheSite() {
    assertThat(cache().exact(MINOR)).hasToString("1.36.9");
  }

  @Test
  void whatIsLackingIsFetchedAndNothingElse() {
    server.publishCompanions("amd64");

    cache().fill(LACKING);

    assertThat(folder.toFile().list()).containsExactlyInAnyOrder("v1.36.9", "runc");
    assertThat(folder.resolve("runc/linux-amd64/runc-v1.4.3.sha256")).exists();
  }

  @Test
  void aMirrorThatLacksOneFileIsARefusalWithItsAddress() {
    assertThatThrownBy(() -> cache().fill(LACKING))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining(server.url() + "/opencontainers/runc/releases/download/v1.4.3/")
        .extracting(it -> ((RefusedException) it).problem().next().inWords(Operator.unknown()))
        .asString()
        .contains("--keep runc");
  }

  /// What steps do with a cache that has only the usual containerd, and a newer CoreDNS.
  private List<String> withAnOlderCache() {
    UpgradeWorld world =
        new UpgradeWorld("v1.35.4").has("v1.36.3").withOldCompanions().withOldGlibc("w-2");
    List<CompanionFile> absent =
        List.of(
            CompanionFile.staticContainerd(Version.parse("2.3.8").orElseThrow()),
            CompanionFile.image(Companion.COREDNS, Version.parse("1.14.2").orElseThrow()));
    UpgradeRequest wanted = world.request(MINOR);
    UpgradeFindings found =
        cache()
            .filled(
                world.spec(),
                wanted,
                () -> {
                  world.companions.removeIf(it -> absent.contains(it.file()));
                  absent.forEach(file -> stored(file).ifPresent(world.companions::add));
                  return world.findings();
                });
    return Upgrade.plan(world.spec(), found, wanted).plan().steps().stream().map(Step::id).toList();
  }

  private Optional<StoredCompanion> stored(CompanionFile file) {
    try {
      return new CompanionFolder(folder).stored(file, Architecture.AMD64);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void whatWouldStayBehindForWantOfAFileGetsItFromTheSite() {
    String archive =
        "/containerd/containerd/releases/download/v2.3.8/containerd-static-2.3.8-linux-amd64.tar.gz";
    server.text(archive, "");
    server.text(
        archive + ".sha256sum",
        ReleaseServer.sha256(new byte[0]) + "  " + Path.of(archive).getFileName());
    server.publishImage("coredns/coredns", "v1.14.2");

    assertThat(withAnOlderCache()).contains("new-containerd/w-2", "new-coredns/cp-1");
  }

  @Test
  void aSiteWithoutSuchAFileStopsNothingElse() {
    assertThat(withAnOlderCache())
        .contains("new-containerd/w-1", "new-kubelet/w-2")
        .doesNotContain("new-containerd/w-2", "new-coredns/cp-1");
  }

  private Sites sites(String variables) throws IOException {
    Path file = folder.resolve("inventory.ini");
    Files.writeString(file, "[kube_control_plane]\ncp\n[all:vars]\n" + variables);
    Inventory read = InventoryReader.read(List.of(file), List.of());
    return new Mirrors(variable -> read.string("cp", variable)).sites();
  }

  @Test
  void theMirrorsAreThoseThatKubesprayUses() throws IOException {
    assertThat(sites("")).isEqualTo(Sites.OFFICIAL);
    assertThat(
            sites(
                """
                files_repo=https://files.example.org/
                github_url=https://hub.example.org
                registry_host=images.example.org:5000
                kube_image_repo="{{ registry_host }}/k8s"
                """))
        .isEqualTo(
            new Sites(
                "https://files.example.org/dl.k8s.io",
                "https://hub.example.org",
                "https://images.example.org:5000/k8s"));
  }

  @Test
  void theFolderIsInTheUsersCache() {
    assertThat(ReleaseCache.folder(Map.of("XDG_CACHE_HOME", "/c", "HOME", "/h")))
        .hasToString("/c/kubegraft/releases");
    assertThat(ReleaseCache.folder(Map.of("XDG_CACHE_HOME", "relative", "HOME", "/h")))
        .hasToString("/h/.cache/kubegraft/releases");
  }
}
