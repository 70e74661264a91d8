package io.kubegraft.story;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/// Follows the journal of a run. It reads each line once and starts no process, so it can react
/// before a short step is over without loading the machine.
final class JournalTail {
  private final Supplier<Optional<Path>> locate;
  private Optional<Path> file = Optional.empty();
  private long offset;

  /// @param locate empty until the run has created its journal
  JournalTail(Supplier<Optional<Path>> locate) {
    this.locate = locate;
  }

  /// The first line that matches; empty if the process exits without writing one.
  Optional<String> await(Process process, String what, Duration limit, Predicate<String> wanted) {
    List<String> found = new ArrayList<>();
    Awaitility.await(what)
        .atMost(limit)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(50))
        .until(() -> {
          boolean exited = !process.isAlive();
          newLines().stream().filter(wanted).findFirst().ifPresent(found::add);
          return exited || !found.isEmpty();
        });
    return found.stream().findFirst();
  }

  /// A line that is still being written is left for the next call.
  List<String> newLines() {
    file = file.or(locate);
    if (file.isEmpty()) {
      return List.of();
    }
    try (InputStream in = Files.newInputStream(file.get())) {
      in.skipNBytes(offset);
      byte[] bytes = in.readAllBytes();
      int end = bytes.length;
      while (end > 0 && bytes[end - 1] != '\n') {
        end--;
      }
      offset += end;
      return new String(bytes, 0, end, StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
