package io.kubegraft.release;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Fetches one file. What has come of it is kept beside it, and the next try goes on from there. It
/// gets its name when its checksum is right.
final class Download {
  private static final int BUFFER = 1 << 16;
  private static final int WHOLE = 200;
  private static final int PART = 206;
  private static final int NOTHING_MORE = 416;

  private final ReleaseSite site;
  private final URI address;
  private final Optional<Sha256> published;
  private final Path begun;
  private final Path file;

  /// @param file its name in the end
  Download(ReleaseSite site, URI address, Sha256 published, Path file) {
    this(site, address, Optional.of(published), file);
  }

  /// @param published empty if no checksum is known; an earlier part is then not resumed
  Download(ReleaseSite site, URI address, Optional<Sha256> published, Path file) {
    this.site = site;
    this.address = address;
    this.published = published;
    this.begun = begun(file);
    this.file = file;
  }

  /// Where a file grows.
  static Path begun(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".part");
  }

  /// @param arrived told how much of the file is here
  /// @param again told before each further try
  /// @throws TroubleException if it can't be had
  void run(LongConsumer arrived, Consumer<Trouble> again) {
    try (FileChannel out =
        FileChannel.open(begun, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (isLocked(out)) {
        throw new TroubleException(new Trouble.Busy(file));
      }
      if (published.isEmpty()) {
        out.truncate(0);
      }
      boolean continued = out.size() > 0;
      Sha256 found = whole(out, arrived, again);
      if (continued && !found.equals(published.orElse(found))) {
        // What lay here may have been of another file, or the disk lost some of it.
        out.truncate(0);
        found = whole(out, arrived, again);
      }
      if (published.isPresent() && !found.equals(published.get())) {
        Files.delete(begun);
        throw new TroubleException(new Trouble.Differs(address, published.get(), found));
      }
      out.force(true);
      Files.move(begun, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new TroubleException(new Trouble.Unwritten(file, e));
    }
  }

  /// From now on it is locked by us, until it is closed.
  private static boolean isLocked(FileChannel out) {
    try {
      return out.tryLock() == null;
    } catch (IOException e) {
      // Some network file systems have no locks; the checksum is compared there too.
      return false;
    }
  }

  private Sha256 whole(FileChannel out, LongConsumer arrived, Consumer<Trouble> again)
      throws IOException {
    site.tries()
        .until(
            () -> {
              transfer(out, arrived);
              return true;
            },
            () -> size(out),
            again);
    return Sha256.of(begun);
  }

  private long size(FileChannel out) {
    try {
      return out.size();
    } catch (IOException e) {
      throw new TroubleException(new Trouble.Unwritten(file, e));
    }
  }

  /// Until the server has sent everything that is missing.
  private void transfer(FileChannel out, LongConsumer arrived) {
    long here = size(out);
    HttpResponse<InputStream> response =
        site.web()
            .ask("GET", address, here > 0 ? Map.of("Range", "bytes=" + here + "-") : Map.of());
    try (Body body = new Body(response.body(), site.patience().silence())) {
      int status = response.statusCode();
      if (here > 0 && status == NOTHING_MORE) {
        // All is here, or too much: the checksum tells.
        return;
      }
      boolean goesOn =
          here > 0
              && status == PART
              && response
                  .headers()
                  .firstValue("Content-Range")
                  .filter(range -> range.startsWith("bytes " + here + "-"))
                  .isPresent();
      if (status != WHOLE && !goesOn) {
        throw new TroubleException(new Trouble.Status(address, status));
      }
      save(body, out, goesOn ? here : 0, arrived);
    } catch (IOException e) {
      throw new TroubleException(new Trouble.NoAnswer(address, Optional.empty(), e));
    }
  }

  /// @throws IOException if the server breaks off
  private void save(Body body, FileChannel out, long from, LongConsumer arrived)
      throws IOException {
    byte[] buffer = new byte[BUFFER];
    long here = from;
    write(out, ByteBuffer.allocate(0), from);
    for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
      write(out, ByteBuffer.wrap(buffer, 0, read), here);
      here += read;
      arrived.accept(here);
    }
  }

  /// What lay behind this place is gone.
  private void write(FileChannel out, ByteBuffer bytes, long at) {
    try {
      if (out.size() > at) {
        out.truncate(at);
      }
      out.position(at);
      while (bytes.hasRemaining()) {
        out.write(bytes);
      }
    } catch (IOException e) {
      throw new TroubleException(new Trouble.Unwritten(file, e));
    }
  }
}
