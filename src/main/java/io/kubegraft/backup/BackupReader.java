package io.kubegraft.backup;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.backup.BackupManifest;
import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/// Reads a backup from its first byte to its last, and writes nothing of it to this machine.
public final class BackupReader {
  private static final long LARGEST_MANIFEST = 1 << 20;
  private static final long LARGEST_KEYS = 256 << 20;

  private static final long LARGEST_HOST_FILES = 128 << 20;

  /// @param hosts the files of each host, by absolute path. They include keys.
  public record WithFiles(BackupContents contents, Map<String, Map<String, byte[]>> hosts) {}

  private final Map<String, Map<String, byte[]>> hosts = new TreeMap<>();
  private boolean keepsFiles;
  private long keptBytes;
  private final Path file;
  private final Optional<Consumer<InputStream>> receiver;
  private final List<String> hostFiles = new ArrayList<>();
  private Optional<BackupManifest> manifest = Optional.empty();
  private Optional<StoredKeys> keys = Optional.empty();
  private long snapshotBytes;
  private boolean receiving;

  private BackupReader(Path file, Optional<Consumer<InputStream>> receiver) {
    this.file = file;
    this.receiver = receiver;
  }

  /// @throws BackupException unless it is whole
  public static BackupContents inspect(Path file, BackupKey key) {
    return new BackupReader(file, Optional.empty()).read(key);
  }

  /// The same, and keeps the hosts' files in memory.
  public static WithFiles withFiles(Path file, BackupKey key) {
    BackupReader reader = new BackupReader(file, Optional.empty());
    reader.keepsFiles = true;
    return new WithFiles(reader.read(key), reader.hosts);
  }

  /// Hands its snapshot on. That may be used only when this has returned.
  public static BackupManifest send(Path file, BackupKey key, Consumer<InputStream> receiver) {
    return new BackupReader(file, Optional.of(receiver)).read(key).manifest();
  }

  static boolean staysInside(String name) {
    return !name.startsWith("/") && !List.of(name.split("/")).contains("..");
  }

  private BackupContents read(BackupKey key) {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file), OpenPgp.BUFFER)) {
      OpenPgp.Message message = OpenPgp.open(in, key);
      Optional<String> fault = fault(message.content());
      // First: a changed byte can look like any other fault.
      if (!message.isWhole()) {
        throw unusable("is corrupt: it was truncated or modified");
      }
      if (fault.isPresent()) {
        throw unusable(fault.get());
      }
    } catch (FileSystemException e) {
      throw unusable("can't be read");
    } catch (IOException e) {
      throw unusable(String.valueOf(e.getMessage()));
    }
    if (manifest.isEmpty() || keys.isEmpty() || snapshotBytes == 0) {
      throw unusable(
          "is not a kubegraft backup: it lacks one of "
              + String.join(", ", BackupWriter.MANIFEST, BackupWriter.SNAPSHOT, BackupWriter.KEYS));
    }
    return new BackupContents(
        file.toString(), manifest.get(), snapshotBytes, keys.get(), hostFiles);
  }

  private Optional<String> fault(InputStream content) {
    TarArchiveInputStream tar = new TarArchiveInputStream(content, "UTF-8");
    try {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Optional<String> fault = take(entry, tar);
        if (fault.isPresent()) {
          return fault;
        }
      }
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      if (receiving && e instanceof RuntimeException ofReceiver) {
        throw ofReceiver;
      }
      // Not the exception's words: they may quote what was encrypted.
      return Optional.of(
          "is not a kubegraft backup: its archive, manifest or key list can't be read");
    }
  }

  private Optional<String> take(TarArchiveEntry entry, InputStream content) throws IOException {
    String name = entry.getName().replaceFirst("^\\./", "");
    if (!staysInside(name) || entry.isSymbolicLink() || entry.isLink()) {
      return Optional.of(
          "contains a link, or a path outside its directory. Do not extract it: "
              + Reported.line(name));
    }
    long largest =
        switch (name) {
          case BackupWriter.MANIFEST -> LARGEST_MANIFEST;
          case BackupWriter.KEYS -> LARGEST_KEYS;
          default -> Long.MAX_VALUE;
        };
    if (entry.getRealSize() > largest) {
      return Optional.of("has a %s of more than %d MiB".formatted(name, largest >> 20));
    }
    if (name.equals(BackupWriter.MANIFEST)) {
      return manifest(content.readAllBytes());
    }
    if (name.equals(BackupWriter.SNAPSHOT)) {
      return snapshot(entry.getRealSize(), content);
    }
    if (name.equals(BackupWriter.KEYS)) {
      keys =
          Optional.of(
              StoredKeys.parse(
                  receiver.isPresent()
                      ? Stream.empty()
                      : new BufferedReader(new InputStreamReader(content, StandardCharsets.UTF_8))
                          .lines()));
    } else if (name.startsWith(BackupWriter.HOSTS) && !entry.isDirectory()) {
      hostFiles.add(Reported.line(name));
      String[] parts = name.split("/", 3);
      if (keepsFiles && parts.length == 3) {
        keptBytes += entry.getRealSize();
        if (keptBytes > LARGEST_HOST_FILES) {
          return Optional.of(
              "has more than %d MiB of host files".formatted(LARGEST_HOST_FILES >> 20));
        }
        hosts
            .computeIfAbsent(Reported.line(parts[1]), _ -> new TreeMap<>())
            .put("/" + parts[2], content.readAllBytes());
      }
    }
    return Optional.empty();
  }

  private Optional<String> manifest(byte[] text) throws IOException {
    ObjectMapper json =
        new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);
    int format = json.readTree(text).path("format").asInt();
    if (format > BackupManifest.FORMAT) {
      return Optional.of(
          "has format %d, and this kubegraft reads format %d: use a newer kubegraft"
              .formatted(format, BackupManifest.FORMAT));
    }
    manifest = Optional.of(json.readValue(text, BackupManifest.class));
    return Optional.empty();
  }

  private Optional<String> snapshot(long bytes, InputStream content) throws IOException {
    snapshotBytes = bytes;
    if (receiver.isEmpty()) {
      SnapshotSum sum = new SnapshotSum(bytes);
      content.transferTo(sum);
      return sum.isRight()
          ? Optional.empty()
          : Optional.of("contains a snapshot with a wrong checksum");
    }
    receiving = true;
    receiver
        .get()
        .accept(
            new FilterInputStream(content) {
              // The host starts a process for each piece, so pieces are as large as they may be.
              @Override
              public int read(byte[] some, int offset, int length) throws IOException {
                int read = in.readNBytes(some, offset, length);
                return read == 0 && length > 0 ? -1 : read;
              }

              @Override
              public void close() {}
            });
    receiving = false;
    return Optional.empty();
  }

  private BackupException unusable(String why) {
    return new BackupException(
        Code.BACKUP_FILE,
        file + " " + why,
        Next.here("gpg --decrypt " + Shell.word(file.toString()) + " | tar -t")
            .as("tests it without kubegraft, and extracts nothing"));
  }
}
