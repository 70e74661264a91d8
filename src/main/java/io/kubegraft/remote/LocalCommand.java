package io.kubegraft.remote;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A command on this machine, for a host with `ansible_connection=local`.
record LocalCommand(Process process) implements RunningCommand {
  private static final System.Logger LOG = System.getLogger(LocalCommand.class.getName());

  /// The command gets its own session, as it would from sshd. A script that is stopped kills its
  /// process group, which must not be kubegraft's, and Ctrl-C must not reach a running step.
  static LocalCommand start(String line, Listener listener) throws IOException {
    var builder = new ProcessBuilder("setsid", "/bin/sh", "-c", line).directory(new File("/"));
    // These variables may hold passwords, and package managers get the login's environment.
    builder.environment().keySet().removeIf(name -> name.startsWith("KUBEGRAFT_"));
    Process process = builder.start();
    List<CompletableFuture<?>> ends = new ArrayList<>();
    // The watcher of a script (see Launch) keeps the output open until the input is closed.
    ends.add(process.onExit().thenRun(() -> closeInput(process)));
    ends.add(copy(process.getErrorStream(), listener.stderr()));
    listener.stdout().ifPresent(sink -> ends.add(copy(process.getInputStream(), sink)));
    var _ =
        CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new))
            .whenComplete((_, _) -> listener.closed().run());
    return new LocalCommand(process);
  }

  private static CompletableFuture<Void> copy(InputStream from, OutputStream to) {
    return CompletableFuture.runAsync(
        () -> {
          try (from) {
            from.transferTo(to);
          } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the output of a local command ended", e);
          }
        },
        Thread.ofPlatform().daemon().name("kubegraft-local-output")::start);
  }

  @Override
  public OutputStream stdin() {
    return process.getOutputStream();
  }

  @Override
  public InputStream stdout() {
    return process.getInputStream();
  }

  @Override
  public Optional<Integer> exitStatus() {
    return process.isAlive() ? Optional.empty() : Optional.of(process.exitValue());
  }

  @Override
  public boolean isRunning() {
    return process.isAlive();
  }

  /// Closing a pipe blocks while another thread writes to it, so it happens in the background.
  private static void closeInput(Process process) {
    Background.run(process.getOutputStream()::close);
  }

  @Override
  public void stop(Duration grace) throws IOException {
    closeInput(process);
    try {
      process.waitFor(grace);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }
}
