package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import io.kubegraft.time.Deadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.SshException;

/// Opens and authenticates SSH sessions. Holds the one SSH client of the process: a client per
/// connection would cost a set of threads each.
///
/// Sessions to jump hosts are kept and shared by all hosts behind them.
final class Connector implements AutoCloseable {
  private static final int AT_ONCE = 8;
  private static final Duration GOODBYE = Duration.ofSeconds(2);

  /// For an agent to say which keys it has.
  private static final Duration AGENT = Duration.ofSeconds(5);

  private final SshClient client;
  private final Map<String, Link> jumps = new ConcurrentHashMap<>();
  private final Map<String, Semaphore> ramps = new ConcurrentHashMap<>();

  /// Since when a TCP connection is being tried to whom, as {@link System#nanoTime}.
  private final Map<String, Long> knocking = new ConcurrentHashMap<>();

  private final KnownHostsCache known = new KnownHostsCache();

  private final Passwords passwords = new Passwords();

  private final IdleLinks idle;

  Connector(IdleLinks idle) {
    this.idle = idle;
    client = ClientSetup.start();
  }

  /// The connections that nobody uses just then.
  IdleLinks idle() {
    return idle;
  }

  Passwords passwords() {
    return passwords;
  }

  /// A fresh, authenticated session; it need not answer yet ({@link SessionStart}).
  ClientSession connect(Target target) {
    KnownHosts hosts = KnownHostsCommand.with(target, known.of(target.check().knownHosts()));
    var attempt = new Attempt(target, hosts, passwords, false, true);
    try {
      return connect(attempt);
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.HOST_KEY_UNKNOWN || !attempt.isWorthAnother()) {
        throw e;
      }
      // The host may have another key that is known, and shows it only to who asks for its kind.
      var again = new Attempt(target, hosts, passwords, false, false);
      try {
        return connect(again);
      } catch (RemoteException plain) {
        // The first refusal also says what is wrong with a certificate.
        throw again.refusal.get().isPresent() ? e : plain;
      }
    }
  }

  /// Whether nothing has come from there for so long.
  boolean silent(String label, Duration limit) {
    Long since = knocking.get(label);
    return since != null && System.nanoTime() - since >= limit.toNanos();
  }

  private ClientSession connect(Attempt attempt) {
    Target target = attempt.target;
    return switch (target.via()) {
      case Target.Via.Direct _ -> inTurn(target, deadline -> direct(attempt, deadline));
      case Target.Via.Jump(Target through) -> {
        // The time that this takes is the jump host's, not that of the host behind it.
        ClientSession jump = jump(target, through);
        yield inTurn(target, deadline -> behind(attempt, through, jump, deadline));
      }
      case Target.Via.Command(String line) ->
          inTurn(target, deadline -> piped(attempt, line, deadline));
      case Target.Via.Local _ ->
          throw target.problem(
              RemoteException.Kind.UNREACHABLE,
              "it is this machine (ansible_connection=local), so SSH is not used for it",
              Next.words("omit this host"));
    };
  }

  private ClientSession inTurn(Target target, Function<Deadline, ClientSession> way) {
    Deadline deadline = Deadline.exactly(target.connectTimeout());
    Semaphore ramp = ramp(target);
    try {
      if (!ramp.tryAcquire(deadline.nanos(), TimeUnit.NANOSECONDS)) {
        throw target.problem(
            RemoteException.Kind.UNREACHABLE,
            "no connection was started within "
                + deadline.said()
                + ": too many hosts use the same jump host",
            Next.words("set a longer --timeout, or select fewer hosts with --limit"));
      }
    } catch (InterruptedException e) {
      throw interrupted(target, e);
    }
    try {
      return way.apply(deadline);
    } finally {
      ramp.release();
    }
  }

  /// The key that the host shows, whether or not anybody knows it. Doesn't log in.
  HostKey scan(Target target) {
    var attempt =
        new Attempt(target, known.of(target.check().knownHosts()), passwords, true, false);
    try {
      connect(attempt).close(true);
    } catch (RemoteException e) {
      return attempt.shown.get().orElseThrow(() -> e);
    }
    return attempt.shown.get().orElseThrow();
  }

  private Semaphore ramp(Target target) {
    String key =
        switch (target.via()) {
          case Target.Via.Direct _ -> target.address();
          case Target.Via.Jump(Target through) -> through.address();
          case Target.Via.Command _, Target.Via.Local _ -> "commands";
        };
    return ramps.computeIfAbsent(key, _ -> new Semaphore(AT_ONCE));
  }

  private ClientSession direct(Attempt attempt, Deadline deadline) {
    Target target = attempt.target;
    List<InetAddress> addresses;
    try {
      addresses = Arrays.asList(InetAddress.getAllByName(target.host()));
    } catch (UnknownHostException e) {
      throw target.problem(
          RemoteException.Kind.UNREACHABLE,
          "no address was found for " + target.host(),
          Next.here("getent hosts " + target.host())
              .as("must print an address; or set ansible_host in the inventory"),
          e);
    }
    List<RemoteException> failures = new ArrayList<>();
    for (InetAddress address : addresses) {
      knocking.putIfAbsent(target.label(), System.nanoTime());
      try {
        return open(attempt, new InetSocketAddress(address, target.port()), deadline);
      } catch (RemoteException e) {
        switch (e.kind()) {
          case SILENT -> failures.addLast(e);
          case UNREACHABLE -> failures.addFirst(e);
          default -> throw e;
        }
        if (deadline.passed()) {
          throw failures.getFirst();
        }
      } finally {
        knocking.remove(target.label());
      }
    }
    throw failures.getFirst();
  }

  private ClientSession jump(Target target, Target through) {
    try {
      return jumps
          .computeIfAbsent(through.login() + " via " + through.via(), _ -> new Link(through, this))
          .session(Deadline.exactly(SessionStart.longest(through)));
    } catch (RemoteException e) {
      if (e.kind() != RemoteException.Kind.SILENT) {
        throw e;
      }
      // It says nothing of the host behind it, which may well be on.
      throw target.problem(
          RemoteException.Kind.UNREACHABLE,
          "its jump host can't be reached. " + e.getMessage(),
          e.next(),
          e);
    }
  }

  private ClientSession behind(
      Attempt attempt, Target through, ClientSession session, Deadline deadline) {
    Target target = attempt.target;
    PortForward forward =
        PortForward.open(
            through,
            new ForwardingDialer(through, () -> session),
            target.host(),
            target.port(),
            true);
    try {
      ClientSession inner =
          open(
              attempt,
              new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), forward.localPort()),
              deadline);
      inner.addCloseFutureListener(_ -> Background.run(forward::close));
      return inner;
    } catch (RuntimeException e) {
      forward.close();
      throw forward.problem().<RuntimeException>map(why -> behind(target, why)).orElse(e);
    }
  }

  /// Of a host behind it a jump host only says that it can't be had, and perhaps why.
  private static RemoteException behind(Target target, RemoteException why) {
    return target.problem(
        why.kind() == RemoteException.Kind.NO_WAY_ON
                && !String.valueOf(why.getMessage()).contains(PlainWords.REFUSED)
            ? RemoteException.Kind.SILENT
            : RemoteException.Kind.UNREACHABLE,
        "can't be reached through its jump host. " + why.getMessage(),
        why.next(),
        why);
  }

  private ClientSession piped(Attempt attempt, String line, Deadline deadline) {
    Target target = attempt.target;
    try {
      var bridge = ProxyProcess.start(line);
      try {
        ClientSession session = open(attempt, bridge.address(), deadline);
        session.addCloseFutureListener(_ -> Background.run(bridge::close));
        return session;
      } catch (RemoteException e) {
        // Closing it would take away what it has said and nobody has read yet.
        String said = bridge.said();
        bridge.close();
        throw said.isBlank()
            ? e
            : new RemoteException(
                e.host(),
                // Its own trouble, such as a login that it was refused, says nothing of the host.
                e.kind() == RemoteException.Kind.SILENT
                        && !PlainWords.isSilence(new IOException(said))
                    ? RemoteException.Kind.UNREACHABLE
                    : e.kind(),
                e.getMessage() + ". ProxyCommand reports: " + said.strip(),
                e.next(),
                e);
      }
    } catch (IOException e) {
      throw target.problem(
          RemoteException.Kind.UNREACHABLE,
          "its ProxyCommand can't be started: " + PlainWords.of(e),
          target.byHand("").as("must log in"),
          e);
    }
  }

  private ClientSession open(Attempt attempt, SocketAddress address, Deadline deadline) {
    Target target = attempt.target;
    attempt.deadline = deadline;
    ClientSession session;
    try {
      session =
          client
              .connect(target.user(), address, attempt, null)
              .verify(deadline.millis())
              .getSession();
      knocking.remove(target.label());
    } catch (IOException e) {
      // A ProxyCommand that exits at once closes its local port here or below, by chance. Neither
      // is a response from the host.
      boolean commandExited =
          target.via() instanceof Target.Via.Command && !(root(e) instanceof ConnectException);
      throw unreachable(target, e, deadline, !commandExited && !PlainWords.isSilence(e));
    }
    boolean ready = false;
    try {
      session.setPasswordIdentityProvider(_ -> attempt::password);
      if (!attempt.scan && target.methods().contains("publickey")) {
        attempt.agent.set(AgentKeys.of(target.keys().agent(), deadline.atMost(AGENT).left()));
      }
      session.auth().verify(deadline.millis());
      ready = true;
      return session;
    } catch (IOException e) {
      // Through others a connection is there before the host has said anything.
      boolean there =
          target.via() instanceof Target.Via.Direct || session.getServerVersion() != null;
      throw attempt.refusal.get().orElseGet(() -> refused(target, attempt, e, deadline, there));
    } finally {
      attempt.over(false);
      attempt.agent.get().close();
      if (!ready) {
        session.close(true);
      }
    }
  }

  /// @param there whether somebody is at its address
  private static RemoteException unreachable(
      Target target, IOException e, Deadline deadline, boolean there) {
    Throwable root = root(e);
    if (root instanceof InterruptedException || e instanceof InterruptedIOException) {
      return interrupted(target, e);
    }
    String why =
        switch (root) {
          case TimeoutException _ -> "no response within " + deadline.said();
          case Throwable _ when deadline.passed() -> "no response within " + deadline.said();
          case Throwable _ -> PlainWords.of(e);
        };
    return target.problem(
        there ? RemoteException.Kind.UNREACHABLE : RemoteException.Kind.SILENT,
        "no SSH connection to " + target.address() + ": " + why,
        target.byHand("").as("must log in"),
        e);
  }

  private static RemoteException refused(
      Target target, Attempt attempt, IOException e, Deadline deadline, boolean there) {
    if (root(e) instanceof InterruptedException || e instanceof InterruptedIOException) {
      return interrupted(target, e);
    }
    boolean denied =
        e instanceof SshException ssh
            && (ssh.getDisconnectCode()
                    == SshConstants.SSH2_DISCONNECT_NO_MORE_AUTH_METHODS_AVAILABLE
                || String.valueOf(ssh.getMessage()).contains("Too many authentication failures"));
    if (denied) {
      attempt.over(true);
      return LoginRefusal.of(
          attempt, String.valueOf(e.getMessage()).contains("Too many authentication"), e);
    }
    return attempt
        .signing
        .get()
        .map(key -> LoginRefusal.unsigned(attempt, key, deadline, e))
        .orElseGet(() -> unreachable(target, e, deadline, there));
  }

  static RemoteException interrupted(Target target, Throwable cause) {
    Thread.currentThread().interrupt();
    return target.problem(
        RemoteException.Kind.INTERRUPTED, "interrupted while connecting", Next.none(), cause);
  }

  private static Throwable root(Throwable e) {
    Throwable root = e;
    for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
      root = cause;
    }
    return root;
  }

  @Override
  public void close() {
    for (Link jump : jumps.values()) {
      jump.hangUp();
    }
    try {
      // Never waits for ever: a peer that is gone doesn't say goodbye.
      if (!client.close(false).await(GOODBYE.toMillis())) {
        client.close(true).await(GOODBYE.toMillis());
      }
    } catch (IOException interrupted) {
      client.close(true);
      Thread.currentThread().interrupt();
    }
  }

  /// Reads each set of files once, and again when one of them has changed.
  private static final class KnownHostsCache {
    private record Stamp(long size, long changed) {
      static Stamp of(Path file) {
        // 0 for a file that isn't there.
        return new Stamp(file.toFile().length(), file.toFile().lastModified());
      }
    }

    private record Read(List<Stamp> stamps, KnownHosts known) {}

    private final Map<List<Path>, Read> read = new ConcurrentHashMap<>();

    KnownHosts of(List<Path> files) {
      List<Stamp> stamps = files.stream().map(Stamp::of).toList();
      return read.compute(
              files,
              (_, last) ->
                  last != null && last.stamps().equals(stamps)
                      ? last
                      : new Read(stamps, KnownHosts.read(files)))
          .known();
    }
  }
}
