package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import io.kubegraft.time.Deadline;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.sshd.client.session.ClientSession;

/// The one session to a server: opened by the first who needs it, while the others wait for the
/// same attempt; opened again by the next one after it was lost, was hung up because nobody used it
/// ({@link IdleLinks}), or could not be opened.
final class Link {
  private final Target target;
  private final Connector connector;
  private final ReentrantLock lock = new ReentrantLock();
  private Optional<Opening> opening = Optional.empty();
  private final Map<Integer, Link> additional = new ConcurrentHashMap<>();
  private boolean closed;
  private int uses;

  private record Opening(SessionStart start, CompletableFuture<ClientSession> session) {}

  Link(Target target, Connector connector) {
    this.target = target;
    this.connector = connector;
  }

  Target target() {
    return target;
  }

  Passwords passwords() {
    return connector.passwords();
  }

  /// Another connection to the same server, which is dropped and closed with this one.
  Link additional(int number) {
    lock.lock();
    try {
      if (closed) {
        throw closed();
      }
      return additional.computeIfAbsent(number, _ -> new Link(target, connector));
    } finally {
      lock.unlock();
    }
  }

  /// Something that needs the session to stay: a running command, a tunnel.
  interface Use extends AutoCloseable {
    @Override
    void close();
  }

  Use use() {
    lock.lock();
    try {
      uses++;
      connector.idle().remove(this);
    } finally {
      lock.unlock();
    }
    var open = new AtomicBoolean(true);
    return () -> {
      if (open.getAndSet(false)) {
        release();
      }
    };
  }

  private void release() {
    lock.lock();
    try {
      uses--;
      if (uses == 0 && !closed) {
        connector.idle().add(this);
      }
    } finally {
      lock.unlock();
    }
  }

  /// Hangs up, unless somebody has come meanwhile.
  void rest() {
    Optional<Opening> unused;
    lock.lock();
    try {
      if (uses > 0 || closed) {
        return;
      }
      unused = opening;
      opening = Optional.empty();
    } finally {
      lock.unlock();
    }
    unused
        .map(Opening::session)
        // Who is cancelled before it is there is closed as soon as it is.
        .filter(session -> !session.cancel(false) && session.state() == Future.State.SUCCESS)
        .ifPresent(session -> session.resultNow().close(false));
  }

  /// The same whoever uses it, for a host that reboots. An attempt that is under way goes on.
  void drop() {
    passwords().forgive(target.login());
    additional.values().forEach(Link::drop);
    lock.lock();
    try {
      opening
          .map(Opening::session)
          .filter(session -> session.state() == Future.State.SUCCESS)
          .ifPresent(session -> session.resultNow().close(true));
    } finally {
      lock.unlock();
    }
  }

  ClientSession session(Deadline deadline) {
    Opening current = current();
    try {
      return current.session().get(deadline.nanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RemoteException failure) {
        throw new RemoteException(
            failure.host(),
            failure.kind(),
            String.valueOf(failure.getMessage()),
            failure.next(),
            failure);
      }
      throw new IllegalStateException("connecting to " + target.label() + " failed", e.getCause());
    } catch (TimeoutException e) {
      throw current
          .start()
          .slow(deadline)
          .orElseGet(() ->
              target.problem(
                  RemoteException.Kind.DEADLINE,
                  "not connected within " + deadline.said(),
                  target.byHand("").as("must log in"),
                  e));
    } catch (CancellationException e) {
      throw closed();
    } catch (InterruptedException e) {
      throw Connector.interrupted(target, e);
    }
  }

  private RemoteException closed() {
    return target.problem(RemoteException.Kind.LOST, PlainWords.CLOSED_HERE, Next.none());
  }

  private Opening current() {
    lock.lock();
    try {
      if (closed) {
        throw closed();
      }
      if (opening.isPresent() && usable(opening.get().session())) {
        return opening.get();
      }
      var start = new SessionStart(target, connector);
      var session = new CompletableFuture<ClientSession>();
      var fresh = new Opening(start, session);
      opening = Optional.of(fresh);
      // Not on the caller's thread: its interruption must not fail those who wait with it.
      Thread.ofVirtual()
          .name("kubegraft-connect-" + target.label())
          .start(() -> {
            try {
              ClientSession opened = start.open();
              if (!session.complete(opened)) {
                opened.close(true);
              }
            } catch (Throwable e) {
              session.completeExceptionally(e);
            }
          });
      return fresh;
    } finally {
      lock.unlock();
    }
  }

  private static boolean usable(CompletableFuture<ClientSession> future) {
    return switch (future.state()) {
      case RUNNING -> true;
      case SUCCESS -> future.resultNow().isOpen();
      case FAILED, CANCELLED -> false;
    };
  }

  void hangUp() {
    lock.lock();
    try {
      closed = true;
      additional.values().forEach(Link::hangUp);
      opening.ifPresent(o -> o.session().cancel(false));
    } finally {
      lock.unlock();
    }
  }
}
