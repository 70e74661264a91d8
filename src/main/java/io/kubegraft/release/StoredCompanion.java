package io.kubegraft.release;

import java.nio.file.Path;

/// A companion's file that lies complete in a folder.
///
/// @param sha256 as it was when the file was fetched; whoever copies the file compares it
/// @param size in bytes
public record StoredCompanion(
    CompanionFile file, Architecture architecture, Path path, Sha256 sha256, long size) {
  /// Its path, for a message.
  public String shown() {
    return path.toString();
  }
}
