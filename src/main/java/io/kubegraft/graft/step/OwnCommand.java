package io.kubegraft.graft.step;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.time.TimeLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A command of the operator's own, run on this machine with a few words behind it. Its exit status
/// says whether it went well.
///
/// @param what it is for, as the beginning of a sentence
/// @param code of what it is when it fails
/// @param command as a shell reads it
public record OwnCommand(
    String what, Code code, String command, List<String> words, Duration limit) {
  private static final int SHOWN = 2_000;

  public OwnCommand {
    words = List.copyOf(words);
  }

  /// @return the last line that it printed
  public String run() {
    try {
      Path said = Files.createTempFile("kubegraft-command", ".txt");
      try {
        return run(said);
      } finally {
        Files.deleteIfExists(said);
      }
    } catch (IOException e) {
      throw failure("it could not be started: " + e.getMessage());
    }
  }

  private String run(Path said) throws IOException {
    List<String> all = new ArrayList<>(List.of("sh", "-c", command + " \"$@\"", "sh"));
    all.addAll(words);
    Process process =
        new ProcessBuilder(all)
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    try {
      if (!process.waitFor(TimeLimits.stretched(limit))) {
        end(process);
        throw failure("it did not finish within " + TimeLimits.stretched(limit).toSeconds() + " s");
      }
    } catch (InterruptedException e) {
      end(process);
      Thread.currentThread().interrupt();
      throw failure("interrupted");
    }
    String text = new String(Files.readAllBytes(said), StandardCharsets.UTF_8).strip();
    String end = text.substring(Math.max(0, text.length() - SHOWN));
    if (process.exitValue() != 0) {
      throw failure("exit status " + process.exitValue() + (end.isEmpty() ? "" : "\n" + end));
    }
    return end.isEmpty()
        ? "the command succeeded"
        : end.lines().reduce((_, last) -> last).orElse("");
  }

  private static void end(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  private StepException failure(String why) {
    return new StepException(
        code,
        what + " failed: " + why,
        Next.here(
                command
                    + words.stream()
                        .map(word -> " " + Shell.word(word))
                        .collect(Collectors.joining()))
            .as("must succeed")
            .thenApply());
  }
}
