package io.kubegraft.story;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Programs of this machine, started and waited for.
final class LocalProgram {
  /// The checkout: Maven runs tests there.
  static final Path CHECKOUT = Path.of("").toAbsolutePath();

  private static final Duration LIMIT = Duration.ofMinutes(10);

  private LocalProgram() {}

  /// What a program said, and how it ended.
  record Ended(List<String> command, int exit, String out, String err) {
    /// Standard output of a program that must have ended well.
    String mustBeOk() {
      if (exit != 0) {
        throw new AssertionError(this);
      }
      return out;
    }

    /// Everything it said.
    String said() {
      return out + err;
    }

    /// The same in one line: where long ones were broken for the eye depends on names and numbers.
    String oneLine() {
      return said().replaceAll("\\s+", " ");
    }

    /// The first command that it advises and that has these words.
    String advice(String words) {
      return said()
          .lines()
          .filter(line -> line.contains(words))
          .map(line -> line.replaceFirst(".*Next: ", "").strip())
          .findFirst()
          .orElseThrow(() -> new AssertionError("no advice with `" + words + "`: " + this));
    }

    @Override
    public String toString() {
      return String.join(" ", command)
          + "\nexited with "
          + exit
          + "\n--- out\n"
          + out
          + "\n--- err\n"
          + err;
    }
  }

  /// A program that runs.
  record Running(List<String> command, Process process, Path out, Path err) {
    Ended await() {
      return await(LIMIT);
    }

    Ended await(Duration limit) {
      try {
        if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
          process.destroyForcibly().waitFor();
          throw new AssertionError("not ended after " + limit + ": " + ended(-1));
        }
        return ended(process.exitValue());
      } catch (InterruptedException e) {
        process.destroyForcibly();
        throw new IllegalStateException(e);
      }
    }

    /// What it has said so far.
    String said() {
      return LocalProgram.read(out) + LocalProgram.read(err);
    }

    /// Sends a signal, as a person's keyboard or a script does.
    void signal(String name) {
      LocalProgram.run(List.of("kill", "-" + name, Long.toString(process.pid()))).mustBeOk();
    }

    private Ended ended(int exit) {
      return new Ended(command, exit, LocalProgram.read(out), LocalProgram.read(err));
    }
  }

  static Ended run(List<String> command) {
    return start(command, Map.of()).await();
  }

  static Running start(List<String> command, Map<String, String> environment) {
    try {
      Path folder = Files.createDirectories(CHECKOUT.resolve("target/stories"));
      Path out = Files.createTempFile(folder, "out", ".txt");
      Path err = Files.createTempFile(folder, "err", ".txt");
      out.toFile().deleteOnExit();
      err.toFile().deleteOnExit();
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .directory(CHECKOUT.toFile())
              .redirectInput(Path.of("/dev/null").toFile())
              .redirectOutput(out.toFile())
              .redirectError(err.toFile());
      // A story selects its own lab.
      builder.environment().remove("KUBEGRAFT_LAB_SOURCE");
      builder.environment().putAll(environment);
      return new Running(command, builder.start(), out, err);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String read(Path file) {
    try {
      // A host's log may have any bytes.
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void append(Path file, String text) {
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
