package io.kubegraft.release;

import java.nio.file.Path;
import java.util.Optional;

/// A companion's file that lies complete in a folder.
///
/// @param sha256 as it was when the file was fetched; whoever copies the file compares it
/// @param size in bytes
/// @param image the name under which an image was fetched
/// @param isRepacked whether it is an archive of a node's programs, with a checksum that no site
///   has
public record StoredCompanion(
    CompanionFile file,
    Architecture architecture,
    Path path,
    Sha256 sha256,
    long size,
    Optional<String> image,
    boolean isRepacked) {
  /// Its path, for a message.
  public String shown() {
    return path.toString();
  }
}
