package io.kubegraft.remote;

import io.kubegraft.problem.Next;

/// What a script left behind.
///
/// @param script its first line or a name, for messages
/// @param exit exit status; 128+n when ended by signal n
/// @param stdout what it printed, whole up to 64 MiB
/// @param stderr the tail (64 KiB) of what it printed on standard error
public record Output(String script, int exit, String stdout, String stderr) {
  private static final int TAIL_LINES = 15;

  public boolean ok() {
    return exit == 0;
  }

  /// The last lines of standard error. Never of standard output: scripts print there what they are
  /// asked for, secrets among it, and this goes into messages.
  public String tail() {
    var lines = stderr.strip().lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
  }

  public RemoteException failure(String host) {
    return new RemoteException(
        host,
        RemoteException.Kind.COMMAND,
        host
            + ": `"
            + script
            + "` exited with status "
            + exit
            + (tail().isEmpty() ? "" : ":\n" + tail()),
        Next.none());
  }
}
