package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReleaseFolderTest {
  private static final Version OLD = new Version(new Minor(1, 36), 10);
  private static final Version NEW = new Version(new Minor(1, 37), 2);

  @TempDir private Path root;

  @Test
  void aReleaseLiesWhereItsVersionAndArchitectureSay() throws IOException {
    put(NEW, Architecture.ARM64);

    assertThat(root.resolve("v1.37.2/linux-arm64"))
        .isDirectoryContaining("glob:**/kubeadm")
        .isDirectoryContaining("glob:**/kube-apiserver.tar")
        .isDirectoryContaining("glob:**/SHA256SUMS");
  }

  @Test
  void everyReleaseThatIsCompleteIsFoundOldestFirst() throws IOException {
    put(NEW, Architecture.ARM64);
    put(NEW, Architecture.AMD64);
    put(OLD, Architecture.AMD64);
    Files.createDirectories(root.resolve("1.35.0/linux-amd64"));
    Files.createDirectories(root.resolve("notes"));

    assertThat(folder().releases())
        .map(release -> release.version() + " " + release.architecture())
        .containsExactly("v1.36.10 amd64", "v1.37.2 amd64", "v1.37.2 arm64");
  }

  @Test
  void eachFileHasItsPathChecksumAndSize() throws IOException {
    put(NEW, Architecture.AMD64);

    Release.Stored kubelet =
        folder().release(NEW, Architecture.AMD64).orElseThrow().file(ReleaseFile.KUBELET);

    assertThat(kubelet.path()).hasContent("kubelet");
    assertThat(kubelet.size()).isEqualTo("kubelet".length());
    // printf kubelet | sha256sum
    assertThat(kubelet.sha256())
        .hasToString("1ca4bc7eb9b3d6f1e205da9cfab437c89d3760d0765a29a6bcbccf4ad51a2cb1");
  }

  @Test
  void withoutItsChecksumsAReleaseIsNotComplete() throws IOException {
    put(NEW, Architecture.AMD64);
    folder().reopen(NEW, Architecture.AMD64);

    assertThat(folder().releases()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aReleaseThatLacksAFileIsNotComplete(ReleaseFile missing) throws IOException {
    put(NEW, Architecture.AMD64);
    Files.delete(folder().file(NEW, Architecture.AMD64, missing));

    assertThat(folder().release(NEW, Architecture.AMD64)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aFileWithoutAChecksumIsAsGoodAsMissing(ReleaseFile unknown) throws IOException {
    put(NEW, Architecture.AMD64);
    Path sums = root.resolve("v1.37.2/linux-amd64/SHA256SUMS");
    Files.writeString(
        sums, Files.readString(sums).replace("  " + unknown.fileName() + "\n", "  other\n"));

    assertThat(folder().release(NEW, Architecture.AMD64)).isEmpty();
  }

  @Test
  void checksumsOfSha256sumAreRead() throws Exception {
    put(NEW, Architecture.AMD64);
    Release written = folder().release(NEW, Architecture.AMD64).orElseThrow();
    for (String option : new String[] {"--text", "--binary"}) {
      int exit =
          new ProcessBuilder("sh", "-c", "sha256sum " + option + " kube* >SHA256SUMS")
              .directory(root.resolve("v1.37.2/linux-amd64").toFile())
              .start()
              .waitFor();

      assertThat(exit).isZero();
      assertThat(folder().release(NEW, Architecture.AMD64)).contains(written);
    }
  }

  @Test
  void aFolderThatIsNotThereHasNoReleases() throws IOException {
    assertThat(new ReleaseFolder(root.resolve("nowhere")).releases()).isEmpty();
  }

  private ReleaseFolder folder() {
    return new ReleaseFolder(root);
  }

  private void put(Version version, Architecture architecture) throws IOException {
    Files.createDirectories(folder().of(version, architecture));
    Map<ReleaseFile, Sha256> sums = new EnumMap<>(ReleaseFile.class);
    for (ReleaseFile file : ReleaseFile.values()) {
      Path path = folder().file(version, architecture, file);
      Files.writeString(path, file.fileName());
      sums.put(file, Sha256.of(path));
    }
    folder().complete(version, architecture, sums);
  }
}
