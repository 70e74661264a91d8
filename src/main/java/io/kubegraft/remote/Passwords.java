package io.kubegraft.remote;

import io.kubegraft.time.Deadline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps a mistyped password from locking an account. Many accounts are the same one on all hosts,
/// from a directory, and are locked after a few wrong passwords; so with twenty hosts at a time one
/// mistake would be enough.
///
/// 1. A password that a server has refused is never sent there again, unless that server reboots.
/// 2. As long as no server has accepted it, it is tried on one at a time.
/// 3. Once two have refused it, and none has accepted it, it is tried on no other. One alone may be
///    a host where the user is not there yet.
final class Passwords {
  private static final int MOST = 2;

  /// A password on its way.
  ///
  /// @param door who is to say whether it is right: a server's sshd, or its sudo
  record Try(String user, String door, Secret password) {
    static Try login(Target target, Secret password) {
      return new Try(target.user(), target.login(), password);
    }

    static Try sudo(Target target, Secret password) {
      return new Try(target.user(), "sudo of " + target.login(), password);
    }
  }

  /// What a password for a user has come to.
  private static final class Trials {
    final Set<String> refusedBy = new HashSet<>();
    final List<String> forgiven = new ArrayList<>();
    boolean right;
    boolean trying;
  }

  /// Whether a password may go out.
  enum Turn {
    YES,
    REFUSED_THERE,
    REFUSED_ELSEWHERE,
    TOO_LATE
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition known = lock.newCondition();
  private final Map<String, Trials> all = new HashMap<>();

  /// Waits until it is clear whether the password may be sent. Whoever is told YES has to say what
  /// came of it, with one of the other methods.
  Turn await(Try next, Deadline deadline) throws InterruptedException {
    lock.lock();
    try {
      Trials trials = of(next);
      while (true) {
        if (trials.refusedBy.contains(next.door())) {
          return Turn.REFUSED_THERE;
        }
        if (trials.right) {
          return Turn.YES;
        }
        if (trials.refusedBy.size() >= MOST) {
          return Turn.REFUSED_ELSEWHERE;
        }
        if (!trials.trying) {
          trials.trying = true;
          return Turn.YES;
        }
        if (!known.await(deadline.nanos(), TimeUnit.NANOSECONDS)) {
          return Turn.TOO_LATE;
        }
      }
    } finally {
      lock.unlock();
    }
  }

  /// A host that boots or shuts down refuses right passwords, too: each gets two more tries there.
  void forgive(String door) {
    lock.lock();
    try {
      for (Trials trials : all.values()) {
        if (trials.right
            && Collections.frequency(trials.forgiven, door) < MOST
            && trials.refusedBy.remove(door)) {
          trials.forgiven.add(door);
        }
      }
    } finally {
      lock.unlock();
    }
  }

  void right(Try next) {
    tell(next, true, false);
  }

  void wrong(Try next) {
    tell(next, false, true);
  }

  /// The connection was lost before the server said anything.
  void unanswered(Try next) {
    tell(next, false, false);
  }

  private void tell(Try next, boolean right, boolean wrong) {
    lock.lock();
    try {
      Trials trials = of(next);
      trials.trying = false;
      trials.right |= right;
      if (wrong) {
        trials.refusedBy.add(next.door());
      }
      known.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private Trials of(Try next) {
    return all.computeIfAbsent(next.user() + "\n" + next.password().reveal(), _ -> new Trials());
  }

  /// Why a password was not sent, for a message.
  static String why(Turn turn) {
    return switch (turn) {
      case YES -> "";
      case REFUSED_THERE -> "the host has already rejected it";
      case REFUSED_ELSEWHERE ->
          MOST + " other hosts have rejected it, and one more attempt could lock the account";
      case TOO_LATE -> "another host did not confirm in time that it is correct";
    };
  }
}
