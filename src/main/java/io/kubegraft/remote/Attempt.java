package io.kubegraft.remote;

import io.kubegraft.time.Deadline;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.config.keys.KeyUtils;

/// One try to connect to one server: carries what the library's callbacks need to know about the
/// target, and what they found out.
final class Attempt implements AttributeRepository {
  static final AttributeKey<Attempt> KEY = new AttributeKey<>();
  private static final String CERTIFICATE = "-cert-v01@openssh.com";

  final Target target;
  final KnownHosts known;

  /// Whether this is only to see the host's key: it is then never accepted.
  final boolean scan;

  private final boolean certificates;

  /// What was tried to log in, for the message if all fails.
  final List<String> tried = new CopyOnWriteArrayList<>();

  /// What the agent has; asked for when the host is there.
  final AtomicReference<AgentKeys> agent = new AtomicReference<>(AgentKeys.none());

  /// The key that the agent was asked to sign with, until it has.
  final AtomicReference<Optional<String>> signing = new AtomicReference<>(Optional.empty());

  /// Whether a certificate was offered that can't be good.
  final AtomicBoolean badCertificate = new AtomicBoolean();

  /// How the server lets people in, as it has said.
  final AtomicReference<List<String>> serverMethods = new AtomicReference<>(List.of());

  /// Whether something that was sent was right, and the server wants more.
  final AtomicBoolean halfIn = new AtomicBoolean();

  /// What has come of the password.
  private final AtomicReference<Password> password = new AtomicReference<>(Password.HERE);

  /// Why the password has to stay here.
  final AtomicReference<Passwords.Turn> turn = new AtomicReference<>(Passwords.Turn.YES);

  private enum Password {
    HERE,
    /// It may go out, and others wait for what comes of it.
    NEXT,
    /// The server has not answered yet.
    SENT,
    REFUSED
  }

  /// Why the host's key was refused.
  final AtomicReference<Optional<RemoteException>> refusal =
      new AtomicReference<>(Optional.empty());

  /// The key that the host has shown.
  final AtomicReference<Optional<HostKey>> shown = new AtomicReference<>(Optional.empty());

  /// Whether the host has a certificate that doesn't count (its dates, its names), so that it was
  /// judged by the plain key in it.
  final AtomicBoolean lostCertificate = new AtomicBoolean();

  /// Whether keys of other kinds are known for the host.
  final AtomicBoolean hasOtherKeys = new AtomicBoolean();

  /// Whether the kind of key to ask for was guessed, to save time.
  private final boolean guessing;

  /// Whether the key was accepted although another is known, because nothing is checked.
  final AtomicBoolean changedKey = new AtomicBoolean();

  private final Passwords passwords;

  /// By when the login must have come to its end.
  volatile Deadline deadline;

  /// @param first whether a second may follow, without a guess and without certificates
  Attempt(Target target, KnownHosts known, Passwords passwords, boolean scan, boolean first) {
    this.target = target;
    this.known = known;
    this.passwords = passwords;
    this.deadline = Deadline.exactly(target.connectTimeout());
    this.scan = scan;
    this.certificates = first && !scan && known.hasAuthority(target.check().called());
    this.guessing = first && !scan && known.isLong(target.check().called());
  }

  /// Host key algorithms in the order to ask for: those for which a key is known come first, as
  /// otherwise the server would show another of its keys, which nobody knows.
  List<String> order(List<String> algorithms) {
    List<String> types = guessing ? known.usualType() : known.types(target.check().called());
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
    List<String> rest = new ArrayList<>();
    for (String algorithm : algorithms) {
      if (algorithm.toLowerCase(Locale.ROOT).endsWith(CERTIFICATE)) {
        if (certificates) {
          first.add(algorithm);
        }
      } else if (types.contains(KeyUtils.getCanonicalKeyType(algorithm))) {
        second.add(algorithm);
      } else if (algorithm.equals("ssh-ed25519")) {
        rest.addFirst(algorithm);
      } else {
        rest.add(algorithm);
      }
    }
    first.addAll(second);
    first.addAll(rest);
    return first;
  }

  /// Whether the host may show a key that is known if it is asked for another.
  boolean isWorthAnother() {
    return lostCertificate.get() || (guessing && hasOtherKeys.get());
  }

  /// The password, once. It stays here where another key was known for the host: as in OpenSSH, not
  /// to check keys is no reason to tell a stranger the password.
  Iterator<String> password() {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        Password now = password.get();
        return target.password().isPresent()
            && !changedKey.get()
            && turn.get() == Passwords.Turn.YES
            && (now == Password.HERE || now == Password.NEXT);
      }

      @Override
      public String next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        password.set(Password.SENT);
        return target.password().orElseThrow().reveal();
      }
    };
  }

  /// Waits for the password's turn, if it is still here.
  void awaitPassword() throws InterruptedException {
    if (password().hasNext() && password.compareAndSet(Password.HERE, Password.NEXT)) {
      turn.set(passwords.await(login(), deadline));
      if (turn.get() != Passwords.Turn.YES) {
        password.set(Password.HERE);
      }
    }
  }

  private Passwords.Try login() {
    return Passwords.Try.login(target, target.password().orElseThrow());
  }

  boolean passwordRefused() {
    return password.get() == Password.REFUSED;
  }

  /// The server has said something about what it was sent last.
  void answered(boolean accepted) {
    if (password.compareAndSet(Password.SENT, accepted ? Password.HERE : Password.REFUSED)) {
      if (accepted) {
        passwords.right(login());
      } else {
        passwords.wrong(login());
      }
    }
  }

  /// The login has come to its end.
  ///
  /// @param denied whether the server has hung up on purpose
  void over(boolean denied) {
    if (denied) {
      answered(false);
    }
    Password was = password.get();
    if (was == Password.NEXT || was == Password.SENT) {
      passwords.unanswered(login());
    }
  }

  @Override
  public int getAttributesCount() {
    return 1;
  }

  @Override
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals", "NullAway"})
  public <T> T getAttribute(AttributeKey<T> key) {
    return key == KEY ? (T) this : null;
  }

  @Override
  public List<AttributeKey<?>> attributeKeys() {
    return List.of(KEY);
  }
}
