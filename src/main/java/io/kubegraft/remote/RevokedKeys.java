package io.kubegraft.remote;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.StringTokenizer;
import java.util.concurrent.TimeUnit;

/// Host keys that are never accepted, whoever vouches for them: the files that RevokedHostKeys
/// names. As in OpenSSH, a file that can't be read lets nobody pass.
final class RevokedKeys {
  /// How a list made by `ssh-keygen -k` begins.
  private static final String BINARY = "SSHKRL\n\0";

  private RevokedKeys() {}

  /// @param keys what the host has shown: its key, and what vouches for it
  static Optional<RemoteException> refuse(Target target, List<HostKey> keys) {
    for (Path file : target.check().revoked()) {
      try {
        String text = Files.readString(file, ISO_8859_1);
        for (HostKey key : keys) {
          if (text.startsWith(BINARY) ? inBinary(file, key) : inText(text, key)) {
            return Optional.of(
                target.problem(
                    RemoteException.Kind.HOST_KEY_CHANGED,
                    "the key it presents (%s %s) is revoked by %s (RevokedHostKeys)"
                        .formatted(key.type(), key.fingerprint(), file),
                    Next.words("don't connect to this machine until it has a new key")));
          }
        }
      } catch (IOException e) {
        return Optional.of(
            target.problem(
                RemoteException.Kind.HOST_KEY_UNKNOWN,
                "no host key is accepted, because the revoked keys in %s can't be read: %s"
                    .formatted(file, PlainWords.of(e)),
                Next.here("ls -l " + Shell.quote(file.toString()))
                    .as("must be readable; or remove RevokedHostKeys from ssh_config"),
                e));
      }
    }
    return Optional.empty();
  }

  private static boolean inText(String text, HostKey key) {
    return text.lines()
        .map(line -> new StringTokenizer(line, " \t"))
        .filter(words -> words.countTokens() >= 2)
        .map(words -> new HostKey(words.nextToken(), words.nextToken()))
        .anyMatch(revoked -> revoked.readable() && revoked.same(key));
  }

  /// ssh-keygen ends with 0 only if the key is not revoked.
  private static boolean inBinary(Path file, HostKey key) throws IOException {
    Path shown = Files.createTempFile("kubegraft-host-key", ".pub");
    try {
      Files.writeString(shown, key.type() + " " + key.base64() + "\n");
      Process process =
          new ProcessBuilder("ssh-keygen", "-Q", "-f", file.toString(), shown.toString())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      process.getOutputStream().close();
      if (!process.waitFor(5, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IOException("ssh-keygen does not respond");
      }
      return process.exitValue() != 0;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      Files.delete(shown);
    }
  }
}
