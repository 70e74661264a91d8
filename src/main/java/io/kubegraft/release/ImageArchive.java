package io.kubegraft.release;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/// An image in a file. In Docker's format and in OCI's it is a tar with a tar for each layer.
record ImageArchive(Path file) {
  private static final int HEADER = 512;
  private static final int BUFFER = 1 << 16;

  /// As its index has it; empty if it has none, or can't be read.
  Optional<String> name() {
    try (var image = new TarArchiveInputStream(buffered(Files.newInputStream(file)))) {
      for (TarArchiveEntry entry = image.getNextEntry();
          entry != null;
          entry = image.getNextEntry()) {
        if (entry.getName().matches("(\\./)?index\\.json")) {
          return Optional.ofNullable(
              new ObjectMapper()
                  .readTree(image.readNBytes(BUFFER))
                  .at("/manifests/0/annotations/io.containerd.image.name")
                  .textValue());
        }
      }
    } catch (IOException e) {
      // Its checksum tells that it is damaged.
    }
    return Optional.empty();
  }

  /// Copies a program out of it. No name in the archive decides where anything is written.
  void extract(String program, Path to) throws IOException {
    try (var image = new TarArchiveInputStream(buffered(Files.newInputStream(file)))) {
      while (image.getNextEntry() != null) {
        InputStream blob = unpacked(buffered(image));
        byte[] header = header(blob);
        if (TarArchiveInputStream.matches(header, header.length) && copied(blob, program, to)) {
          return;
        }
      }
    }
    throw new IOException(file + " has no /usr/local/bin/" + program);
  }

  private static boolean copied(InputStream blob, String program, Path to) throws IOException {
    TarArchiveInputStream layer = new TarArchiveInputStream(blob);
    for (TarArchiveEntry entry = layer.getNextEntry();
        entry != null;
        entry = layer.getNextEntry()) {
      if (entry.getName().replaceFirst("^\\.?/", "").equals("usr/local/bin/" + program)) {
        Files.copy(layer, to);
        return true;
      }
    }
    return false;
  }

  private static InputStream unpacked(InputStream blob) throws IOException {
    byte[] header = header(blob);
    return GzipCompressorInputStream.matches(header, header.length)
        ? buffered(new GZIPInputStream(blob, BUFFER))
        : blob;
  }

  private static byte[] header(InputStream in) throws IOException {
    in.mark(HEADER);
    byte[] header = in.readNBytes(HEADER);
    in.reset();
    return header;
  }

  private static InputStream buffered(InputStream in) {
    return new BufferedInputStream(in, BUFFER);
  }
}
