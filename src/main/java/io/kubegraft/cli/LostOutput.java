package io.kubegraft.cli;

import io.kubegraft.remote.PlainWords;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Whether what was printed has arrived. Printing itself never fails, so that no run is disturbed
/// by whoever reads it.
final class LostOutput {
  private LostOutput() {}

  /// Why some of it is lost. Empty if nothing is, and if the reader has closed the pipe: `| head`
  /// has seen enough.
  static Optional<String> why() {
    if (!System.out.checkError()) {
      return Optional.empty();
    }
    // Which error it was is not kept; one more byte meets the same. Closing this would close the
    // descriptor.
    @SuppressWarnings("resource")
    FileOutputStream out = new FileOutputStream(FileDescriptor.out);
    try {
      out.write('\n');
      return Optional.of("a transient error");
    } catch (IOException e) {
      return hasAReader() ? Optional.empty() : Optional.of(PlainWords.of(e));
    }
  }

  /// Whether it goes to a pipe or a terminal: only whoever read there can have ended that. What the
  /// error says is in the language of the system.
  private static boolean hasAReader() {
    try {
      String target = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
      return target.matches("(?:pipe:|socket:|/dev/pts/|/dev/tty).*");
    } catch (IOException e) {
      return false;
    }
  }
}
