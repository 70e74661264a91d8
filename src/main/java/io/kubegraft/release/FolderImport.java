package io.kubegraft.release;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// Puts files that come from no site into a folder of releases. What is complete and whole there
/// stays as it is.
public record FolderImport(Path root, Architecture architecture, Fetch.Watcher watcher) {
  /// Where a file comes from.
  public interface Source {
    /// @return its checksum, as it was taken there
    Sha256 writeTo(OutputStream sink);
  }

  /// @param sources of every file
  /// @return whether it is new
  /// @throws TroubleException if it can't be written, or is not what was sent
  public boolean release(Version version, Map<ReleaseFile, Source> sources) {
    ReleaseFolder folder = new ReleaseFolder(root);
    try {
      Optional<Release> there = folder.release(version, architecture);
      if (there.isPresent() && isWhole(there.get())) {
        return false;
      }
      Files.createDirectories(folder.of(version, architecture));
      folder.reopen(version, architecture);
      Map<ReleaseFile, Sha256> sums = new EnumMap<>(ReleaseFile.class);
      for (Map.Entry<ReleaseFile, Source> each : sources.entrySet()) {
        Path file = folder.file(version, architecture, each.getKey());
        sums.put(each.getKey(), save(each.getValue(), file));
        if (!each.getKey().isImage()) {
          // Not everywhere possible, and only needed to try it here.
          boolean _ = file.toFile().setExecutable(true, false);
        }
      }
      folder.complete(version, architecture, sums);
      return true;
    } catch (IOException e) {
      throw new TroubleException(new Trouble.Unwritten(folder.of(version, architecture), e));
    }
  }

  private static boolean isWhole(Release release) throws IOException {
    for (Release.Stored stored : release.files()) {
      if (!Sha256.of(stored.path()).equals(stored.sha256())) {
        return false;
      }
    }
    return true;
  }

  /// @return whether it is new
  /// @throws TroubleException if it can't be written, or is not what was sent
  public boolean companion(CompanionFile wanted, Source source) {
    CompanionFolder folder = new CompanionFolder(root);
    Path file = folder.path(wanted, architecture);
    try {
      if (folder.hasWhole(wanted, architecture)) {
        return false;
      }
      folder.reopen(file);
      folder.complete(file, save(source, file));
      return true;
    } catch (IOException e) {
      throw new TroubleException(new Trouble.Unwritten(file, e));
    }
  }

  private Sha256 save(Source source, Path file) throws IOException {
    Path name = root.relativize(file);
    // Not that of a download, which would be continued with a site's other bytes.
    Path begun = file.resolveSibling("." + file.getFileName() + ".import");
    try {
      Sha256 sent;
      try (Sink sink = new Sink(Files.newOutputStream(begun), name)) {
        sent = sink.takeFrom(source);
      }
      Sha256 found = Sha256.of(begun);
      if (!found.equals(sent)) {
        throw new TroubleException(new Trouble.Differs(file.toUri(), sent, found));
      }
      Files.move(begun, file, StandardCopyOption.ATOMIC_MOVE);
      watcher.fetched(name, Files.size(file));
      return found;
    } finally {
      Files.deleteIfExists(begun);
    }
  }

  /// Tells how much has come, and knows whether a failure was this disk's or the source's.
  private final class Sink extends OutputStream {
    private final OutputStream file;
    private final Path name;
    private long bytes;
    private Optional<IOException> unwritten = Optional.empty();

    Sink(OutputStream file, Path name) {
      this.file = file;
      this.name = name;
    }

    Sha256 takeFrom(Source source) throws IOException {
      try {
        return source.writeTo(this);
      } catch (RuntimeException e) {
        if (unwritten.isPresent()) {
          throw unwritten.get();
        }
        throw e;
      }
    }

    @Override
    public void write(int one) throws IOException {
      write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] buffer, int from, int length) throws IOException {
      try {
        file.write(buffer, from, length);
      } catch (IOException e) {
        unwritten = Optional.of(e);
        throw e;
      }
      bytes += length;
      watcher.arrived(name, bytes, 0);
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
