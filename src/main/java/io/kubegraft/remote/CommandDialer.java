package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.time.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.util.net.SshdSocketAddress;

/// Connects through a command on the host, for an sshd that prohibits TCP forwarding.
///
/// Each connection occupies an SSH session for as long as it is open, and sshd limits those
/// (MaxSessions). They therefore use additional SSH connections, so that watches never keep a
/// script waiting. bash can't half-close a socket: the end of either direction ends both.
final class CommandDialer implements Dialer {
  private static final int MAX_LINKS = 16;
  private static final int NO_BASH = 127;

  /// The second `cat` keeps a failed write from cutting off a response that is still in transit.
  private static final String SCRIPT =
      "exec 3<>\"/dev/tcp/$1/$2\" 4<&0 || exit 1; "
          + Launch.SAY_READY
          + "{ cat <&4 >&3 || cat <&4; kill $$; } >/dev/null 2>&1 & exec cat <&3 4<&-";

  private final Link link;
  private final Map<Integer, Semaphore> sessions = new ConcurrentHashMap<>();

  CommandDialer(Link link) {
    this.link = link;
  }

  @Override
  public Connection connect(SshdSocketAddress to) throws IOException {
    Deadline deadline = Deadline.in(TIMEOUT);
    for (int i = 0; i < MAX_LINKS; i++) {
      Semaphore free = sessions.computeIfAbsent(i, _ -> new Semaphore(SshHost.CHANNELS));
      if (free.tryAcquire()) {
        Optional<Connection> connection = connect(link.additional(i), free, to, deadline);
        if (connection.isPresent()) {
          return connection.get();
        }
      }
    }
    throw link.target()
        .problem(
            RemoteException.Kind.LOST,
            "sshd prohibits TCP forwarding, and opens no more sessions for a connection to " + to,
            link.target().byHand("sshd -T").as("shows allowtcpforwarding and maxsessions"));
  }

  /// Empty if sshd opens no more sessions on that link.
  ///
  /// @param free is released when the connection ends
  private static Optional<Connection> connect(
      Link link, Semaphore free, SshdSocketAddress to, Deadline deadline) throws IOException {
    Link.Use use = link.use();
    var released = new AtomicBoolean();
    var connected = new CompletableFuture<Boolean>();
    Runnable release =
        () -> {
          if (!released.getAndSet(true)) {
            connected.complete(false);
            use.close();
            free.release();
          }
        };
    var errors =
        new Sinks.AfterMarker(
            Launch.READY, OutputStream.nullOutputStream(), () -> connected.complete(true));
    SshCommand command;
    try {
      ClientSession session = link.session(deadline);
      try {
        var listener = new RunningCommand.Listener(Optional.empty(), errors, release);
        command = SshCommand.start(session, commandLine(to), listener, deadline);
      } catch (IOException e) {
        if (!session.isOpen() || deadline.passed()) {
          throw link.target().problem(RemoteException.Kind.LOST, PlainWords.of(e), Next.none(), e);
        }
        release.run();
        return Optional.empty();
      }
    } catch (RuntimeException e) {
      release.run();
      throw e;
    }
    Runnable close = () -> command.channel().close(false);
    if (!connected.completeOnTimeout(false, deadline.nanos(), TimeUnit.NANOSECONDS).join()) {
      RemoteException failure = failure(link.target(), to, command, errors.before());
      close.run();
      throw failure;
    }
    skipLoginOutput(command.stdout());
    return Optional.of(new Connection(command.stdout(), command.stdin(), () -> false, close));
  }

  private static String commandLine(SshdSocketAddress to) {
    return "exec env LC_ALL=C bash --norc -c '%s' kubegraft-tunnel %s %d"
        .formatted(SCRIPT, Shell.quote(to.getHostName()), to.getPort());
  }

  /// A login shell may print a greeting before the script starts.
  private static void skipLoginOutput(InputStream output) throws IOException {
    var found = new AtomicBoolean();
    var filter =
        new Sinks.AfterMarker(Launch.READY, OutputStream.nullOutputStream(), () -> found.set(true));
    int next;
    while (!found.get() && (next = output.read()) >= 0) {
      filter.write(next);
    }
  }

  private static RemoteException failure(
      Target target, SshdSocketAddress to, SshCommand command, String errors) {
    if (command.exitStatus().equals(Optional.of(NO_BASH))) {
      return target.problem(
          RemoteException.Kind.COMMAND,
          "sshd prohibits TCP forwarding, and bash, which kubegraft uses instead, is not installed",
          Next.words("install bash on the host, or set AllowTcpForwarding local in sshd_config"));
    }
    // bash ends its message with the system's reason: `…: Connection refused`.
    String reason = errors.strip().lines().reduce("", (_, last) -> last).replaceFirst(".*: ", "");
    return target.problem(
        command.exitStatus().isPresent() || command.isRunning()
            ? RemoteException.Kind.NO_WAY_ON
            : RemoteException.Kind.LOST,
        "can't connect from there to " + to + ": " + (reason.isEmpty() ? "no response" : reason),
        target.byHand("ss -ltn").as("must list the port"));
  }
}
