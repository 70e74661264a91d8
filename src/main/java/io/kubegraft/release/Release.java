package io.kubegraft.release;

import java.nio.file.Path;
import java.util.List;

/// A release that lies complete in a folder.
///
/// @param files all that there are, in the order of [ReleaseFile]
public record Release(Version version, Architecture architecture, List<Stored> files) {
  public Release {
    files = List.copyOf(files);
  }

  /// @param sha256 as it was when the file was fetched; whoever copies the file compares it
  /// @param size in bytes
  public record Stored(ReleaseFile file, Path path, Sha256 sha256, long size) {
    /// Its path, for a message.
    public String shown() {
      return path.toString();
    }
  }

  public Stored file(ReleaseFile wanted) {
    return files.stream().filter(stored -> stored.file() == wanted).findFirst().orElseThrow();
  }
}
