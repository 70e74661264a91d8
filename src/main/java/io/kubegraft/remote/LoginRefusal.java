package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import io.kubegraft.time.Deadline;
import java.util.ArrayList;
import java.util.List;

/// What is told where a server lets nobody in: what was tried, why that may have been no good, and
/// how to get in.
final class LoginRefusal {
  private static final String KERBEROS = "gssapi-with-mic";

  private LoginRefusal() {}

  /// @param tooMany whether the server hung up before all was tried
  static RemoteException of(Attempt attempt, boolean tooMany, Throwable cause) {
    Target target = attempt.target;
    List<String> tried = new ArrayList<>(attempt.tried);
    if (!target.methods().contains("publickey")) {
      tried.add("no keys, because ssh_config excludes them (PubkeyAuthentication)");
    }
    if (target.password().isPresent()) {
      tried.add(password(attempt));
    }
    boolean kerberos = target.kerberos() && attempt.serverMethods.get().contains(KERBEROS);
    return target.problem(
        RemoteException.Kind.AUTHENTICATION,
        target.user()
            + "@"
            + target.address()
            + " refused the login. Tried: "
            + (tried.isEmpty() ? "nothing, because there are no keys" : String.join("; ", tried))
            + (kerberos
                ? ". ssh would log in by Kerberos (GSSAPI), which kubegraft does not support"
                : ""),
        next(attempt, tooMany, kerberos),
        cause);
  }

  private static String password(Attempt attempt) {
    if (attempt.passwordRefused()) {
      return "the password";
    }
    if (attempt.turn.get() != Passwords.Turn.YES) {
      return "not the password, because " + Passwords.why(attempt.turn.get());
    }
    if (attempt.changedKey.get()) {
      return "not the password, because another host key is known for this host";
    }
    List<String> methods = attempt.target.methods();
    return methods.contains("password") || methods.contains("keyboard-interactive")
        ? "not the password, because the server accepts none"
        : "not the password, because ssh_config excludes it (PasswordAuthentication)";
  }

  private static Next next(Attempt attempt, boolean tooMany, boolean kerberos) {
    Target target = attempt.target;
    Next byHand = target.byHand("").as("must log in; -v shows more");
    if (kerberos) {
      return target
          .byHand("", "ssh-copy-id")
          .as("adds your public key there, by Kerberos; then run the same command again");
    }
    Next key =
        Next.words(
            tooMany
                ? "the server stopped before all keys were tried: select the right one with"
                    + " --private-key"
                : "select a key with --private-key, or use a password with -k");
    return (attempt.badCertificate.get() ? UserCertificateCheck.renewed().then(key) : key)
        .then(byHand);
  }

  /// Nothing came from the agent, which is not the server's fault.
  static RemoteException unsigned(Attempt attempt, String key, Deadline deadline, Throwable cause) {
    return attempt.target.problem(
        RemoteException.Kind.AUTHENTICATION,
        "the agent has not signed with " + key + " within " + deadline.said(),
        Next.words(
            "touch the security key, or confirm its use, when the agent asks; --timeout 60 leaves"
                + " more time"),
        cause);
  }
}
