package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.sshd.common.util.net.SshdSocketAddress;

/// A port on 127.0.0.1 behind which `address:port` is found, as seen from a host.
///
/// The library has such a thing, but it ends both directions as soon as one has ended, and keeps
/// the reason to itself when the server can't connect. Two virtual threads per connection.
final class PortForward implements Host.Tunnel {
  private static final System.Logger LOG = System.getLogger(PortForward.class.getName());
  private static final Duration LETTING_GO = Duration.ofSeconds(5);
  private static final Duration AFTER_FAILURE = Duration.ofMillis(50);
  private static final int CHUNK = 1 << 16;
  private static final int BACKLOG = 64;

  private volatile Target target;
  private volatile Dialer dialer;
  private final SshdSocketAddress behind;
  private final boolean once;
  private final ServerSocket server;
  private final Thread serving;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Optional<RemoteException>> problem =
      new AtomicReference<>(Optional.empty());

  private PortForward(
      Target target, Dialer dialer, SshdSocketAddress behind, boolean once, ServerSocket server) {
    this.target = target;
    this.dialer = dialer;
    this.behind = behind;
    this.once = once;
    this.server = server;
    this.serving =
        Thread.ofVirtual()
            .name("kubegraft-forward-" + server.getLocalPort())
            .unstarted(this::serve);
  }

  /// @param once let in a single connection
  static PortForward open(Target target, Dialer dialer, String address, int port, boolean once) {
    try {
      return open(
          target,
          dialer,
          new SshdSocketAddress(address, port),
          once,
          new ServerSocket(0, BACKLOG, InetAddress.ofLiteral("127.0.0.1")));
    } catch (IOException e) {
      throw target.problem(
          RemoteException.Kind.UNREACHABLE,
          "no local port for a tunnel to " + address + ":" + port + ": " + PlainWords.of(e),
          Next.none(),
          e);
    }
  }

  /// @param server listens already
  static PortForward open(
      Target target, Dialer dialer, SshdSocketAddress behind, boolean once, ServerSocket server) {
    var forward = new PortForward(target, dialer, behind, once, server);
    forward.serving.start();
    return forward;
  }

  @Override
  public int localPort() {
    return server.getLocalPort();
  }

  @Override
  public Optional<RemoteException> problem() {
    return problem.get();
  }

  /// When this returns nobody gets in any more: a port is only given up once the thread that
  /// accepts there has let go of it.
  @Override
  public void close() {
    shut(server);
    try {
      serving.join(LETTING_GO);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    sockets.forEach(PortForward::shut);
  }

  void moveTo(Target other, Dialer ofOther) {
    target = other;
    dialer = ofOther;
    sockets.forEach(PortForward::shut);
  }

  private void serve() {
    try (server) {
      do {
        Socket socket = accepted();
        sockets.add(socket);
        Thread.ofVirtual()
            .name("kubegraft-tunnel-" + target.label())
            .start(() -> {
              connect(socket);
              sockets.remove(socket);
            });
      } while (!once);
    } catch (IOException closed) {
      LOG.log(System.Logger.Level.DEBUG, "forward closed", closed);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// One that can't be let in, such as with too many files open, is no reason to turn away those
  /// after it.
  private Socket accepted() throws IOException, InterruptedException {
    while (true) {
      try {
        return server.accept();
      } catch (IOException e) {
        if (server.isClosed()) {
          throw e;
        }
        LOG.log(System.Logger.Level.WARNING, "a connection to a tunnel was not accepted", e);
        Thread.sleep(AFTER_FAILURE);
      }
    }
  }

  private void connect(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      Dialer.Connection connection;
      try {
        connection = dialer.connect(behind);
      } catch (RemoteException e) {
        problem.set(Optional.of(e));
        // Not a clean end: nobody should take this for an empty answer.
        socket.setSoLinger(true, 0);
        return;
      }
      problem.set(Optional.empty());
      try {
        carry(socket, connection);
      } finally {
        connection.close().run();
      }
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "tunnel connection ended", e);
    } catch (RuntimeException e) {
      // The library's own, as when its session ends just now; whoever connected sees a reset.
      problem.set(
          Optional.of(target.problem(RemoteException.Kind.LOST, PlainWords.of(e), Next.none(), e)));
    }
  }

  private static void carry(Socket socket, Dialer.Connection connection) throws IOException {
    Thread outward =
        Thread.ofVirtual()
            .start(() -> {
              try (OutputStream to = connection.output()) {
                copy(socket.getInputStream(), to);
              } catch (IOException e) {
                // The other direction can't be of use any more.
                connection.close().run();
              }
            });
    copy(connection.input(), socket.getOutputStream());
    if (!connection.open().getAsBoolean()) {
      return;
    }
    socket.shutdownOutput();
    try {
      outward.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void copy(InputStream from, OutputStream to) throws IOException {
    byte[] chunk = new byte[CHUNK];
    for (int n = from.read(chunk); n >= 0; n = from.read(chunk)) {
      to.write(chunk, 0, n);
      to.flush();
    }
  }

  private static void shut(AutoCloseable it) {
    try {
      it.close();
    } catch (Exception e) {
      LOG.log(System.Logger.Level.DEBUG, "can't close", e);
    }
  }
}
