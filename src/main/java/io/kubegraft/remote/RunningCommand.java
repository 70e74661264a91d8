package io.kubegraft.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;

/// A command that was started on a host, over SSH or as a local process.
interface RunningCommand {
  OutputStream stdin();

  /// Only for a command that was started without a sink for its standard output.
  InputStream stdout();

  /// Empty while it runs, and if the connection was lost first.
  Optional<Integer> exitStatus();

  boolean isRunning();

  /// Closes its standard input, which ends a script (see {@link Launch}), and waits for that.
  void stop(Duration grace) throws IOException;

  /// Where a command's output goes.
  ///
  /// @param stdout empty if the caller reads {@link RunningCommand#stdout}
  /// @param closed called when the command has ended, and the sinks have all of its output
  record Listener(Optional<OutputStream> stdout, OutputStream stderr, Runnable closed) {}
}
