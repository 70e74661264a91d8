package io.kubegraft.release;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// How a program has answered a question.
///
/// @param text all that it printed
public record Said(boolean ok, String text) {
  private static final long SECONDS = 20;

  /// Runs it on this machine.
  static Said by(Path program, List<String> arguments, Path folder) throws IOException {
    if (!program.toFile().canExecute() && !program.toFile().setExecutable(true, false)) {
      throw new IOException(program + " can't be made executable");
    }
    Path output = Files.createTempFile("kubegraft-trial", ".txt");
    try {
      int exit =
          exit(
              new ProcessBuilder(
                      Stream.concat(
                              Stream.of(program.toAbsolutePath().toString()), arguments.stream())
                          .toList())
                  .directory(folder.toFile())
                  .redirectInput(Path.of("/dev/null").toFile())
                  .redirectErrorStream(true)
                  .redirectOutput(output.toFile())
                  .start());
      return new Said(exit == 0, Files.readString(output, StandardCharsets.ISO_8859_1));
    } finally {
      Files.deleteIfExists(output);
    }
  }

  private static int exit(Process process) throws IOException {
    try {
      if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("it did not respond within " + SECONDS + " s");
      }
      return process.exitValue();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.destroyForcibly();
    }
  }

  String lastLine() {
    return text.strip().lines().reduce((_, last) -> last).orElse("");
  }

  /// For an answer that is neither yes nor no.
  IOException notUnderstood() {
    return new IOException(
        lastLine().isEmpty() ? "it printed nothing" : "it printed: " + lastLine());
  }
}
