package io.kubegraft.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubegraft.problem.Next;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Host keys that a program knows and no file, such as those of a directory: what ssh_config calls
/// KnownHostsCommand. As in OpenSSH, nobody is connected to where it fails.
final class KnownHostsCommand {
  private static final int PATIENCE_SECONDS = 10;

  private KnownHostsCommand() {}

  /// All that is known when a connection to `target` starts.
  static KnownHosts with(Target target, KnownHosts files) {
    Optional<String> command = target.check().command();
    return command.isEmpty()
        ? files
        : files.and("KnownHostsCommand", answer(target, command.get()));
  }

  private static String answer(Target target, String command) {
    List<String> words =
        Words.split(command).orElseGet(() -> List.of(command.strip().split("\\s+")));
    try {
      Process process =
          new ProcessBuilder(words)
              .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      try (var out = process.getInputStream()) {
        String text = new String(out.readAllBytes(), UTF_8);
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
          throw new IOException("it does not exit");
        }
        if (process.exitValue() != 0) {
          throw new IOException("exit status " + process.exitValue());
        }
        return text;
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw target.problem(
          RemoteException.Kind.HOST_KEY_UNKNOWN,
          "KnownHostsCommand of ssh_config fails: " + PlainWords.of(e),
          Next.here(command).as("must print lines as in known_hosts"),
          e);
    } catch (InterruptedException e) {
      throw Connector.interrupted(target, e);
    }
  }
}
