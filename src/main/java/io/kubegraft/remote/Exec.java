package io.kubegraft.remote;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.kubegraft.problem.Next;
import io.kubegraft.time.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.sshd.client.session.ClientSession;
import org.jspecify.annotations.Nullable;

/// One script on one channel, from opening to exit status.
///
/// The calling thread only waits for events, so that its deadline and its interruption always take
/// effect at once. Data is moved by helper threads (input, streamed output) or by the library's I/O
/// threads into memory (all other output).
final class Exec {
  private static final System.Logger LOG = System.getLogger(Exec.class.getName());

  /// What is larger is streamed.
  private static final int STDOUT_LIMIT = 8 << 20;

  private static final int STDERR_TAIL = 64 << 10;
  private static final int PIECE = 1 << 20;
  private static final int BUFFER = 64 << 10;
  private static final Duration GRACE = Duration.ofSeconds(3);

  private sealed interface Event {
    record Ready() implements Event {}

    record Prompt() implements Event {}

    record Overflow() implements Event {}

    record Broken(String what, Throwable cause) implements Event {}

    record Unwanted(IOException cause) implements Event {}

    record Drained() implements Event {}

    record Closed() implements Event {}
  }

  private final Target target;
  private final Passwords passwords;

  /// The password that sudo has not said anything to yet; others wait for that.
  private Optional<Passwords.Try> asking = Optional.empty();

  private final Launch.As as;
  private final String script;
  private final String title;
  private final Optional<InputStream> input;
  private final Optional<OutputStream> sink;
  private final Deadline deadline;
  private final StallTimer stall;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final Sinks.Tail errors = new Sinks.Tail(STDERR_TAIL);
  private final Sinks.Whole whole =
      new Sinks.Whole(STDOUT_LIMIT, () -> events.add(new Event.Overflow()));
  private final Sinks.AfterMarker errorFilter;
  private Optional<Thread> feeder = Optional.empty();
  private Optional<Thread> drainer = Optional.empty();

  /// What came back.
  record Result(int exit, Sinks.Whole stdout, String stderr) {}

  Exec(
      Target target,
      Passwords passwords,
      Launch.As as,
      String script,
      Optional<InputStream> input,
      Optional<OutputStream> sink,
      Deadline deadline,
      StallTimer stall) {
    this.target = target;
    this.passwords = passwords;
    this.as = as;
    this.script = script;
    this.title = Launch.title(script);
    this.input = input;
    this.sink = sink;
    this.deadline = deadline;
    this.stall = stall;
    this.errorFilter =
        new Sinks.AfterMarker(Launch.READY, errors, () -> events.add(new Event.Ready()));
  }

  /// The server has no room for one more channel on this session.
  static final class NoRoom extends Exception {
    private static final long serialVersionUID = 1;

    NoRoom(Throwable cause) {
      super(cause.getMessage(), cause);
    }
  }

  Result run(ClientSession session) throws NoRoom {
    return run(open(session));
  }

  Result runLocally() {
    try {
      return run(LocalCommand.start(commandLine(), listener()));
    } catch (IOException e) {
      throw target.problem(
          RemoteException.Kind.COMMAND,
          "a local command can't be started: " + PlainWords.of(e),
          Next.here("setsid /bin/sh -c id").as("must print an id: a local host must run Linux"),
          e);
    }
  }

  private Result run(RunningCommand channel) {
    boolean finished = false;
    try {
      Result result = follow(channel);
      finished = true;
      return result;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw target.problem(
          RemoteException.Kind.INTERRUPTED,
          "`" + title + "` was interrupted, and stopped on the host",
          Next.none(),
          e);
    } finally {
      if (!finished) {
        end(channel);
      }
      password(passwords::unanswered);
      feeder.ifPresent(Thread::interrupt);
      drainer.ifPresent(Thread::interrupt);
    }
  }

  private String commandLine() {
    return Launch.command(as, input.isPresent());
  }

  private RunningCommand.Listener listener() {
    return new RunningCommand.Listener(
        sink.isEmpty()
            ? Optional.of(new Sinks.AfterMarker(Launch.READY, whole, () -> {}))
            : Optional.empty(),
        as instanceof Launch.As.Sudo sudo ? new PromptWatch(sudo.prompt()) : errorFilter,
        () -> events.add(new Event.Closed()));
  }

  private RunningCommand open(ClientSession session) throws NoRoom {
    try {
      return SshCommand.start(session, commandLine(), listener(), deadline);
    } catch (IOException | RuntimeException e) {
      if (Thread.currentThread().isInterrupted() || e instanceof InterruptedIOException) {
        throw Connector.interrupted(target, e);
      }
      if (!session.isOpen()) {
        throw lost(e);
      }
      if (deadline.passed()) {
        throw late(" (its SSH session did not open)", e);
      }
      throw new NoRoom(e);
    }
  }

  private Result follow(RunningCommand channel) throws InterruptedException {
    sink.ifPresent(to -> drainer = Optional.of(drain(channel, to)));
    boolean asked = false;
    boolean ready = false;
    boolean closed = false;
    boolean drained = sink.isEmpty();
    if (!(as instanceof Launch.As.Sudo(var password, _) && password.isPresent())) {
      send(channel);
    }
    while (!closed || !drained) {
      switch (nextEvent(channel)) {
        case Event.Ready() -> {
          ready = true;
          password(passwords::right);
          if (as instanceof Launch.As.Sudo(var password, _) && password.isPresent()) {
            send(channel);
          }
        }
        case Event.Prompt() -> {
          if (asked) {
            password(passwords::wrong);
            throw Become.wrongPassword(target);
          }
          asked = true;
          awaitTurn();
          answer(channel);
        }
        case Event.Overflow() ->
            throw target.problem(
                RemoteException.Kind.COMMAND,
                "`%s` printed more than %s MiB; it was stopped"
                    .formatted(title, STDOUT_LIMIT >> 20),
                Next.none());
        case Event.Broken(var what, var cause) -> {
          // When the script has ended, nobody reads its input any more, and that is no harm.
          if (!closed && channel.isRunning()) {
            throw target.problem(
                RemoteException.Kind.COMMAND,
                "`" + title + "` was stopped: " + what + ": " + cause.getMessage(),
                Next.none(),
                cause);
          }
        }
        // The output is not whole, whether or not the script has ended.
        case Event.Unwanted(var cause) ->
            throw target.problem(
                RemoteException.Kind.COMMAND,
                "`" + title + "` was stopped: its output can't be passed on: " + cause.getMessage(),
                Next.none(),
                cause);
        case Event.Drained() -> drained = true;
        case Event.Closed() -> closed = true;
      }
    }
    return result(channel, ready);
  }

  private Event nextEvent(RunningCommand channel) throws InterruptedException {
    while (true) {
      Event event = events.poll(stall.nextCheck(deadline).nanos(), TimeUnit.NANOSECONDS);
      if (event != null) {
        return event;
      }
      if (deadline.passed()) {
        throw late(
            channel.exitStatus().isPresent()
                ? " (it has exited, but a background process keeps its output open)"
                : "",
            null);
      }
      Optional<Deadline> stalled = stall.expired();
      if (stalled.isPresent()) {
        throw target.problem(
            RemoteException.Kind.DEADLINE,
            "`%s` was stopped: the transfer made no progress for %s"
                .formatted(title, stalled.get().said()),
            Next.on(target.label(), "df -h; journalctl -p err -n 20")
                .as("if they show nothing, check the network"));
      }
    }
  }

  private Result result(RunningCommand channel, boolean ready) {
    int exit = channel.exitStatus().orElseThrow(() -> lost(null));
    if (!ready) {
      String said = errorFilter.before();
      if (Become.isWrongPassword(said)) {
        password(passwords::wrong);
      }
      throw Become.refused(target, as, exit, said);
    }
    return new Result(exit, whole, errors.text());
  }

  private void awaitTurn() throws InterruptedException {
    if (as instanceof Launch.As.Sudo(var password, _) && password.isPresent()) {
      var next = Passwords.Try.sudo(target, password.get());
      Passwords.Turn turn = passwords.await(next, deadline);
      if (turn != Passwords.Turn.YES) {
        throw Become.passwordWithheld(target, turn);
      }
      asking = Optional.of(next);
    }
  }

  /// What has come of the password; nothing where none was sent.
  private void password(Consumer<Passwords.Try> outcome) {
    asking.ifPresent(outcome);
    asking = Optional.empty();
  }

  private void answer(RunningCommand channel) {
    if (as instanceof Launch.As.Sudo(var password, _) && password.isPresent()) {
      Secret secret = password.get();
      helper("password", () -> write(channel, secret.bytes(), new byte[] {'\n'}));
    }
  }

  private void send(RunningCommand channel) {
    feeder =
        Optional.of(
            helper(
                "input",
                () -> {
                  write(channel, Launch.line(script));
                  if (input.isPresent()) {
                    feed(channel, input.get());
                  }
                }));
  }

  private void feed(RunningCommand channel, InputStream from) throws IOException {
    byte[] piece = new byte[PIECE];
    while (true) {
      int n;
      stall.pause();
      try {
        n = from.readNBytes(piece, 0, piece.length);
      } catch (IOException e) {
        events.add(new Event.Broken("its input can't be read", e));
        return;
      }
      OutputStream to = channel.stdin();
      stall.awaitData();
      to.write((n + "\n").getBytes(US_ASCII));
      // A slow line needs longer than the stall limit for a whole piece.
      for (int at = 0; at < n; at += BUFFER) {
        to.write(piece, at, Math.min(BUFFER, n - at));
        stall.awaitData();
      }
      if (n < piece.length) {
        if (n > 0) {
          to.write("0\n".getBytes(US_ASCII));
        }
        to.flush();
        stall.awaitProcessing();
        return;
      }
    }
  }

  private static void write(RunningCommand channel, byte[]... parts) throws IOException {
    OutputStream to = channel.stdin();
    for (byte[] part : parts) {
      to.write(part);
    }
    to.flush();
  }

  private Thread drain(RunningCommand channel, OutputStream to) {
    return helper(
        "output",
        () -> {
          var filter = new Sinks.AfterMarker(Launch.READY, to, () -> {});
          byte[] buffer = new byte[BUFFER];
          InputStream from = channel.stdout();
          long received = 0;
          stall.awaitProcessing();
          for (int n = from.read(buffer); n >= 0; n = from.read(buffer)) {
            stall.pause();
            try {
              filter.write(buffer, 0, n);
            } catch (IOException e) {
              events.add(new Event.Unwanted(e));
              return;
            }
            received += n;
            // The first bytes are a login's greeting and the ready marker, not the script's output.
            if (received < BUFFER) {
              stall.awaitProcessing();
            } else {
              stall.awaitData();
            }
          }
          events.add(new Event.Drained());
        });
  }

  private Thread helper(String name, Background.Chore chore) {
    return Thread.ofVirtual()
        .name("kubegraft-" + name + "-" + target.label())
        .start(() -> {
          try {
            chore.run();
          } catch (IOException e) {
            // The channel is closing, which is an event of its own.
            LOG.log(System.Logger.Level.DEBUG, "{0}: {1} ended", target.label(), name);
          } catch (Throwable e) {
            // An Error, too: nobody else would tell the one who waits.
            events.add(new Event.Broken("its " + name + " failed", e));
          }
        });
  }

  /// Takes the channel away; at the other end that ends the script (see {@link Launch}).
  private void end(RunningCommand channel) {
    boolean interrupted = Thread.interrupted();
    try {
      channel.stop(GRACE);
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "the channel is still closing", e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private RemoteException late(String what, @Nullable Throwable cause) {
    String tail = new Output(title, 0, whole.text(), errors.text()).tail();
    String text =
        "`"
            + title
            + "` timed out after "
            + deadline.said()
            + " and was stopped there"
            + what
            + (tail.isEmpty() ? "" : ". Last output:\n" + tail);
    return cause == null
        ? target.problem(RemoteException.Kind.DEADLINE, text, Next.none())
        : target.problem(RemoteException.Kind.DEADLINE, text, Next.none(), cause);
  }

  private RemoteException lost(@Nullable Throwable cause) {
    String text =
        "the connection was lost while `" + title + "` was running; it may still be running there";
    Next next = target.byHand("").as("must log in");
    return cause == null
        ? target.problem(RemoteException.Kind.LOST, text, next)
        : target.problem(RemoteException.Kind.LOST, text, next, cause);
  }

  /// Standard error of sudo: looks for its prompt until the script is ready.
  private final class PromptWatch extends OutputStream {
    private final String prompt;

    PromptWatch(String prompt) {
      this.prompt = prompt;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int off, int len) throws IOException {
      errorFilter.write(bytes, off, len);
      while (errorFilter.takeBefore(prompt)) {
        events.add(new Event.Prompt());
      }
    }
  }
}
