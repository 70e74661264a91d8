package io.kubegraft.release;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/// The newest version of glibc that programs name. A host with an older one can't load them.
final class NeededGlibc {
  private static final String MARK = "GLIBC_";
  private static final Pattern NAMED = Pattern.compile(MARK + "(2\\.\\d{1,3})[.\\x00]");
  private static final int PIECE = 1 << 20;

  /// Longer than a name: one may lie across two pieces.
  private static final int OVERLAP = 16;

  private NeededGlibc() {}

  /// @param file a program, or a `.tar.gz` of programs
  /// @return empty if they name none
  static Optional<Minor> of(Path file) throws IOException {
    List<Minor> named = new ArrayList<>();
    try (InputStream raw = Files.newInputStream(file);
        InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(raw, PIECE) : raw) {
      String rest = "";
      for (byte[] piece = in.readNBytes(PIECE); piece.length > 0; piece = in.readNBytes(PIECE)) {
        String text = rest + new String(piece, StandardCharsets.ISO_8859_1);
        if (text.contains(MARK)) {
          NAMED
              .matcher(text)
              .results()
              .forEach(it -> Minor.parse(it.group(1)).ifPresent(named::add));
        }
        rest = text.substring(Math.max(0, text.length() - OVERLAP));
      }
    }
    return named.stream().max(Minor::compareTo);
  }
}
