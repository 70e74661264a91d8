package io.kubegraft.session;

import io.kubegraft.run.RunFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/// One recovery at a time from this machine: while the API is away there is no Lease to be had. A
/// file beside the runs, locked until the process ends, however it ends. Other machines know
/// nothing of it; the steps look at each host again before they touch it.
final class RecoveryLock implements AutoCloseable {
  private static final String NAME = "recover.lock";

  private final FileChannel file;

  private RecoveryLock(FileChannel file) {
    this.file = file;
  }

  /// @param runs the folder of the runs
  /// @param holder who we are, for others to read
  /// @return empty if another process holds it
  static Optional<RecoveryLock> take(Path runs, String holder) {
    Path path = path(runs);
    try {
      Files.createDirectories(runs);
      FileChannel file =
          FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (!isLocked(file)) {
        file.close();
        return Optional.empty();
      }
      file.truncate(0);
      file.write(ByteBuffer.wrap(holder.getBytes(StandardCharsets.UTF_8)));
      return Optional.of(new RecoveryLock(file));
    } catch (IOException e) {
      throw RunFolder.unusable(path + " can't be written", e);
    }
  }

  private static boolean isLocked(FileChannel file) throws IOException {
    try {
      FileLock lock = file.tryLock();
      return lock != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  /// Who holds it, as they wrote it down.
  static String holder(Path runs) {
    try {
      return Files.readString(path(runs)).strip();
    } catch (IOException e) {
      return "unknown";
    }
  }

  private static Path path(Path runs) {
    return runs.resolveSibling(NAME);
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw RunFolder.unusable("the lock of this recovery can't be given back", e);
    }
  }
}
