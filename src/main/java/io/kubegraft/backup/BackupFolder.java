package io.kubegraft.backup;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The backups of one cluster in a folder. Any other file there is somebody else's.
///
/// @param series what their names begin with
public record BackupFolder(Path folder, String series) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String END = "-\\d{8}T\\d{6}Z\\.tar\\.gpg";

  /// As names have it.
  public static String stamp(Instant time) {
    return TIME.format(time);
  }

  public Path file(String stamp) {
    return folder.resolve(series + "-" + stamp + ".tar.gpg");
  }

  /// What is free for backups there. A folder that is missing will be made, in one that is there.
  ///
  /// @throws BackupException if none can be written there
  public static long room(Path folder) {
    Path there = Files.exists(folder) ? folder : folder.toAbsolutePath().getParent();
    if (there == null || !Files.isDirectory(there) || !Files.isWritable(there)) {
      throw new BackupException(
          Code.INPUT,
          "can't write a backup to %s: %s is not a writable directory".formatted(folder, there),
          Next.words("mount or create that directory, or choose another one with --into"));
    }
    // Some network file systems tell no size at all.
    return there.toFile().getTotalSpace() == 0 ? Long.MAX_VALUE : there.toFile().getUsableSpace();
  }

  /// Makes the folder, and deletes what killed runs have begun there.
  public void prepare() throws IOException {
    if (!Files.exists(folder)) {
      Files.createDirectory(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    for (Path part : named("\\." + Pattern.quote(series) + END + "\\.\\d+\\.part")) {
      Files.delete(part);
    }
  }

  /// @param newest stays, whatever the clock said when others were made
  /// @return those that were deleted
  public List<Path> keep(int count, Path newest) throws IOException {
    List<Path> old =
        named(Pattern.quote(series) + END).stream()
            .filter(file -> !file.equals(newest))
            .skip(count - 1L)
            .toList();
    for (Path file : old) {
      Files.delete(file);
    }
    return old;
  }

  /// The newest first.
  private List<Path> named(String pattern) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file ->
              file.getFileName().toString().matches(pattern)
                  && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .sorted(Comparator.reverseOrder())
          .toList();
    }
  }
}
