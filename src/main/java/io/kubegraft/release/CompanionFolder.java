package io.kubegraft.release;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/// Where companions lie in a folder of releases: `etcd/linux-amd64/etcd-v3.6.16.tar.gz`. Its
/// checksum is beside each, in `NAME.sha256`. That is written last: without it a file is not
/// complete.
public record CompanionFolder(Path root) {
  private static final int LONGEST_SUM = 4096;

  /// From the root of such a folder.
  public static String place(CompanionFile file, Architecture architecture) {
    return file.companion() + "/linux-" + architecture + "/" + file.fileName();
  }

  public Path path(CompanionFile file, Architecture architecture) {
    return root.resolve(place(file, architecture));
  }

  private static Path sumOf(Path file) {
    return file.resolveSibling(file.getFileName() + ".sha256");
  }

  /// Empty unless it is there and has a checksum.
  public Optional<StoredCompanion> stored(CompanionFile file, Architecture architecture)
      throws IOException {
    Path path = path(file, architecture);
    Optional<Sha256> sum = checksum(path);
    return sum.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new StoredCompanion(
                file,
                architecture,
                path,
                sum.get(),
                Files.size(path),
                file.isImage() ? new ImageArchive(path).name() : Optional.empty(),
                file.isArchive() && isRepacked(path)));
  }

  /// The checksum that was stored with a file; empty unless both are there.
  static Optional<Sha256> checksum(Path file) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isRegularFile(sumOf(file))) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(sumOf(file))) {
      return Sha256.listed(
          new String(in.readNBytes(LONGEST_SUM), StandardCharsets.ISO_8859_1),
          String.valueOf(file.getFileName()));
    }
  }

  /// Its makers pack a folder; `fetch --from-node` packs single programs.
  private static boolean isRepacked(Path archive) {
    try (InputStream packed = Files.newInputStream(archive);
        var tar = new TarArchiveInputStream(new GZIPInputStream(packed))) {
      return Optional.ofNullable(tar.getNextEntry()).filter(it -> !it.isDirectory()).isPresent();
    } catch (IOException e) {
      // Its checksum tells that it is damaged.
      return false;
    }
  }

  /// Whether it is there, and has its checksum still.
  boolean hasWhole(CompanionFile file, Architecture architecture) throws IOException {
    Optional<StoredCompanion> there = stored(file, architecture);
    return there.isPresent() && Sha256.of(path(file, architecture)).equals(there.get().sha256());
  }

  /// From now on the file is not complete, whatever happens to it.
  void reopen(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    Files.deleteIfExists(sumOf(file));
  }

  void complete(Path file, Sha256 sum) throws IOException {
    Path begun = Download.begun(sumOf(file));
    Files.writeString(begun, sum + "  " + file.getFileName() + "\n");
    Files.move(begun, sumOf(file), StandardCopyOption.ATOMIC_MOVE);
  }
}
