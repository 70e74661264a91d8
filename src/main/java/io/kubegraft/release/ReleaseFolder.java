package io.kubegraft.release;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where releases lie: `v1.37.2/linux-amd64/kubeadm`. Beside the files of each is `SHA256SUMS`, as
/// `sha256sum` writes it. It is written last: without it a release is not complete.
public record ReleaseFolder(Path root) {
  private static final String SUMS = "SHA256SUMS";
  private static final String SYSTEM = "linux-";

  /// Such a file has a few lines. What is longer is something else.
  private static final int LONGEST_SUMS = 1 << 16;

  public Path of(Version version, Architecture architecture) {
    return root.resolve(version.toString()).resolve(SYSTEM + architecture);
  }

  public Path file(Version version, Architecture architecture, ReleaseFile file) {
    return of(version, architecture).resolve(file.fileName());
  }

  /// What of a file has come so far.
  Path begun(Version version, Architecture architecture, ReleaseFile file) {
    return Download.begun(file(version, architecture, file));
  }

  /// All that are complete, oldest first; empty if there is no such folder.
  public List<Release> releases() throws IOException {
    List<Release> found = new ArrayList<>();
    for (Version version : versions()) {
      for (Architecture architecture : Architecture.values()) {
        release(version, architecture).ifPresent(found::add);
      }
    }
    return found;
  }

  private List<Version> versions() throws IOException {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(root)) {
      return folders
          .map(folder -> folder.getFileName().toString())
          .flatMap(name ->
              Version.parse(name).filter(version -> version.toString().equals(name)).stream())
          .sorted()
          .toList();
    }
  }

  /// Empty unless all its files are there and have a checksum.
  public Optional<Release> release(Version version, Architecture architecture) throws IOException {
    Path sums = of(version, architecture).resolve(SUMS);
    if (!Files.isRegularFile(sums)) {
      return Optional.empty();
    }
    Map<ReleaseFile, Sha256> known = read(sums);
    List<Release.Stored> files = new ArrayList<>();
    for (ReleaseFile file : ReleaseFile.values()) {
      Path path = file(version, architecture, file);
      Sha256 sum = known.get(file);
      if (sum == null || !Files.isRegularFile(path)) {
        return Optional.empty();
      }
      files.add(new Release.Stored(file, path, sum, Files.size(path)));
    }
    return Optional.of(new Release(version, architecture, files));
  }

  /// Lines that name none of our files are somebody else's.
  private static Map<ReleaseFile, Sha256> read(Path sums) throws IOException {
    Map<ReleaseFile, Sha256> known = new EnumMap<>(ReleaseFile.class);
    try (InputStream in = Files.newInputStream(sums)) {
      String text = new String(in.readNBytes(LONGEST_SUMS), StandardCharsets.ISO_8859_1);
      for (ReleaseFile file : ReleaseFile.values()) {
        Sha256.listed(text, file.fileName()).ifPresent(sum -> known.put(file, sum));
      }
    }
    return known;
  }

  /// From now on the release is complete.
  ///
  /// @param sums of all its files
  void complete(Version version, Architecture architecture, Map<ReleaseFile, Sha256> sums)
      throws IOException {
    Path folder = of(version, architecture);
    Path begun = Download.begun(folder.resolve(SUMS));
    Files.writeString(
        begun,
        new EnumMap<>(sums)
            .entrySet().stream()
                .map(entry -> entry.getValue() + "  " + entry.getKey().fileName() + "\n")
                .collect(Collectors.joining()));
    Files.move(begun, folder.resolve(SUMS), StandardCopyOption.ATOMIC_MOVE);
  }

  /// From now on the release is not complete, whatever happens to its files.
  void reopen(Version version, Architecture architecture) throws IOException {
    Files.deleteIfExists(of(version, architecture).resolve(SUMS));
  }
}
