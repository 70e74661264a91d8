package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import io.kubegraft.time.Clock;
import io.kubegraft.time.Deadline;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// A {@link Host} over SSH. A host with `ansible_connection=local` runs the same command lines as
/// local processes.
final class SshHost implements Host {
  /// sshd allows 10 sessions on a connection (MaxSessions) unless told otherwise.
  static final int CHANNELS = 8;

  private static final Duration FILE_DEADLINE = Duration.ofSeconds(60);
  private static final int SLOWEST_BYTES_PER_SECOND = 1 << 20;
  private static final long RETRY_MILLIS = 50;

  /// One refusal proves nothing: another channel may have been closing just then.
  private static final int TRIES = 5;

  private static final System.Logger LOG = System.getLogger(SshHost.class.getName());

  private final String name;
  private final Access.Become become;
  private final Lazy<Link> link;
  private final Lazy<Dialer> dialer;
  private final Semaphore channels = new Semaphore(CHANNELS, true);

  SshHost(String name, Access.Become become, Lazy<Link> link) {
    this.name = name;
    this.become = become;
    this.link = link;
    this.dialer =
        new Lazy<>(() ->
            link.get().target().isLocal()
                ? new LocalDialer(link.get().target())
                : new SshDialer(link.get()));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Output run(String script, Duration limit) {
    return call(script, Optional.empty(), Optional.empty(), limit, StallTimer.none());
  }

  @Override
  public Output feed(String script, InputStream input, Duration limit) {
    return call(
        script, Optional.of(input), Optional.empty(), limit, StallTimer.of(StallTimer.LIMIT));
  }

  @Override
  public Output drain(String script, OutputStream sink, Duration limit) {
    return call(script, Optional.empty(), Optional.of(sink), limit, StallTimer.none());
  }

  @Override
  public Output download(String script, OutputStream sink, Duration limit) {
    return call(
        script, Optional.empty(), Optional.of(sink), limit, StallTimer.of(StallTimer.LIMIT));
  }

  @Override
  public Optional<byte[]> read(String path) {
    String script = FileScripts.read(path);
    Exec.Result result =
        exec(
            root(),
            script,
            Optional.empty(),
            Optional.empty(),
            Deadline.in(FILE_DEADLINE),
            StallTimer.none());
    return switch (result.exit()) {
      case 0 -> Optional.of(result.stdout().bytes());
      case FileScripts.MISSING -> Optional.empty();
      default -> throw new Output("read " + path, result.exit(), "", result.stderr()).failure(name);
    };
  }

  @Override
  public void write(String path, byte[] content, FileMode mode) {
    Duration limit = FILE_DEADLINE.plusSeconds(content.length / SLOWEST_BYTES_PER_SECOND);
    Output output =
        feed(
            FileScripts.write(path, content.length, mode),
            new ByteArrayInputStream(content),
            limit);
    if (!output.ok()) {
      throw output.failure(name);
    }
  }

  @Override
  public Tunnel tunnel(String address, int port) {
    Link open = link.get();
    Link.Use use = open.use();
    try {
      if (!open.target().isLocal()) {
        open.session(Deadline.in(Dialer.TIMEOUT));
      }
      return new Held(PortForward.open(open.target(), dialer.get(), address, port, false), use);
    } catch (RuntimeException e) {
      use.close();
      throw e;
    }
  }

  /// A tunnel, whose connection stays as long as it does.
  private static final class Held implements Tunnel {
    private final PortForward tunnel;
    private volatile Link.Use use;

    Held(PortForward tunnel, Link.Use use) {
      this.tunnel = tunnel;
      this.use = use;
    }

    @Override
    public void moveTo(Host other) {
      SshHost host = (SshHost) other;
      Link next = host.link.get();
      try (Link.Use _ = use) {
        use = next.use();
        tunnel.moveTo(next.target(), host.dialer.get());
      }
    }

    @Override
    public int localPort() {
      return tunnel.localPort();
    }

    @Override
    public Optional<RemoteException> problem() {
      return tunnel.problem();
    }

    @Override
    public void close() {
      tunnel.close();
      use.close();
    }
  }

  @Override
  public void hangUp() {
    link.get().drop();
  }

  /// Runs a script as the login user.
  Output runAsLogin(String script, Duration limit) {
    return output(
        script,
        exec(
            new Launch.As.LoginUser(),
            script,
            Optional.empty(),
            Optional.empty(),
            Deadline.in(limit),
            StallTimer.none()));
  }

  Output call(
      String script,
      Optional<InputStream> input,
      Optional<OutputStream> sink,
      Duration limit,
      StallTimer stall) {
    return output(script, exec(root(), script, input, sink, Deadline.in(limit), stall));
  }

  private static Output output(String script, Exec.Result result) {
    return new Output(Launch.title(script), result.exit(), result.stdout().text(), result.stderr());
  }

  private Launch.As root() {
    if (!become.wanted() || link.get().target().user().equals("root")) {
      return new Launch.As.Root();
    }
    byte[] nonce = new byte[8];
    new SecureRandom().nextBytes(nonce);
    return new Launch.As.Sudo(
        become.password(), "kubegraft-sudo-" + HexFormat.of().formatHex(nonce) + ":");
  }

  private Exec.Result exec(
      Launch.As as,
      String script,
      Optional<InputStream> input,
      Optional<OutputStream> sink,
      Deadline deadline,
      StallTimer stall) {
    Link open = link.get();
    Target target = open.target();
    boolean mine = false;
    int refusedAlone = 0;
    long began = Clock.SYSTEM.nanos();
    try (Link.Use _ = open.use()) {
      while (true) {
        mine = channels.tryAcquire(deadline.nanos(), TimeUnit.NANOSECONDS);
        if (!mine) {
          throw target.problem(
              RemoteException.Kind.DEADLINE,
              "`%s` didn't start within %s: %s other commands are running there"
                  .formatted(Launch.title(script), deadline.said(), CHANNELS),
              Next.none());
        }
        try {
          var exec = new Exec(target, open.passwords(), as, script, input, sink, deadline, stall);
          return target.isLocal() ? exec.runLocally() : exec.run(open.session(deadline));
        } catch (Exec.NoRoom full) {
          // MaxSessions is lower there than usual: wait for one of the others to end.
          boolean alone = channels.availablePermits() == CHANNELS - 1;
          if (alone && ++refusedAlone == TRIES) {
            throw target.problem(
                RemoteException.Kind.COMMAND,
                "sshd there does not open a session: " + PlainWords.of(full),
                target.byHand("id").as("must print an id"),
                full);
          }
          channels.release();
          mine = false;
          Thread.sleep(RETRY_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      throw Connector.interrupted(target, e);
    } finally {
      if (mine) {
        channels.release();
      }
      LOG.log(
          System.Logger.Level.DEBUG,
          () ->
              "%s: %d ms: %s"
                  .formatted(name, Clock.SYSTEM.since(began).toMillis(), Launch.title(script)));
    }
  }
}
