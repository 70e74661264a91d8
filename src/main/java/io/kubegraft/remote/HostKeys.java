package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import java.util.Optional;
import org.apache.sshd.client.keyverifier.ServerKeyVerifier;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.kex.KexProposalOption;

/// Says yes or no to the key that a host shows. Runs on the library's I/O threads.
final class HostKeys implements ServerKeyVerifier {
  private static final System.Logger LOG = System.getLogger(HostKeys.class.getName());

  @Override
  public boolean verifyServerKey(ClientSession session, SocketAddress address, PublicKey key) {
    Attempt attempt = session.getConnectionContext().getAttribute(Attempt.KEY);
    if (attempt == null) {
      return false;
    }
    boolean certified =
        KeyUtils.isCertificateAlgorithm(
            session.getNegotiatedKexParameter(KexProposalOption.SERVERKEYS));
    if (certified && !(key instanceof OpenSshCertificate)) {
      attempt.lostCertificate.set(true);
    }
    Optional<RemoteException> refusal = judge(attempt, key);
    attempt.refusal.set(refusal);
    return refusal.isEmpty();
  }

  /// A certificate whose signature, dates or names are wrong has not come this far: the library
  /// passes on the plain key that is in it.
  private static Optional<RemoteException> judge(Attempt attempt, PublicKey key) {
    if (!(key instanceof OpenSshCertificate certificate)) {
      HostKey plain = HostKey.of(key);
      return judge(attempt, plain, List.of(plain), false);
    }
    HostKey plain = HostKey.of(certificate.getCertPubKey());
    HostKey authority = HostKey.of(certificate.getCaPubKey());
    return judge(
        attempt,
        plain,
        List.of(plain, authority, HostKey.of(certificate)),
        attempt.known.trustsAuthority(attempt.target.check().called(), authority));
  }

  /// @param shown the key, and what of its certificate may be revoked
  /// @param vouched whether a known authority has signed it
  private static Optional<RemoteException> judge(
      Attempt attempt, HostKey key, List<HostKey> shown, boolean vouched) {
    Target target = attempt.target;
    attempt.shown.set(Optional.of(key));
    if (attempt.scan) {
      return Optional.of(
          target.problem(
              RemoteException.Kind.HOST_KEY_UNKNOWN,
              "the connection was only to read its key",
              Next.none()));
    }
    Optional<RemoteException> revoked =
        RevokedKeys.refuse(target, shown).or(() -> marked(attempt, shown));
    if (revoked.isPresent()) {
      return revoked;
    }
    return switch (attempt.known.check(target.check().called(), key)) {
      case KnownHosts.Verdict.Revoked(var entry) -> Optional.of(marked(target, key, entry));
      case KnownHosts.Verdict _ when vouched -> Optional.empty();
      case KnownHosts.Verdict.Known _ -> Optional.empty();
      case KnownHosts.Verdict.Changed(var entry) -> {
        if (accepts(target, HostKeyChecking.OFF)) {
          attempt.changedKey.set(true);
          yield accepted(target, key, "which differs from the one at " + entry.place());
        }
        yield Optional.of(
            target.problem(
                RemoteException.Kind.HOST_KEY_CHANGED,
                "its host key has changed. It presents "
                    + said(key)
                    + ", but "
                    + entry.place()
                    + " has "
                    + said(entry.key())
                    + ". Either the machine was reinstalled, or another machine is using its address",
                Trust.forget(target, entry)));
      }
      case KnownHosts.Verdict.Unknown(var others) -> {
        if (accepts(target, HostKeyChecking.OFF)) {
          yield accepted(target, key, "which was not checked");
        }
        // A machine that has taken the host's address would show a key of a kind not known yet.
        if (accepts(target, HostKeyChecking.ACCEPT_NEW) && others.isEmpty()) {
          yield learn(target, key);
        }
        attempt.hasOtherKeys.set(!others.isEmpty());
        yield Optional.of(unknown(attempt, key, others));
      }
    };
  }

  private static Optional<RemoteException> marked(Attempt attempt, List<HostKey> shown) {
    for (HostKey key : shown) {
      Optional<KnownHosts.Entry> entry =
          attempt.known.revoked(attempt.target.check().called(), key);
      if (entry.isPresent()) {
        return Optional.of(marked(attempt.target, key, entry.get()));
      }
    }
    return Optional.empty();
  }

  private static RemoteException marked(Target target, HostKey key, KnownHosts.Entry entry) {
    return target.problem(
        RemoteException.Kind.HOST_KEY_CHANGED,
        "the key it presents (" + said(key) + ") is marked @revoked at " + entry.place(),
        Next.words("don't connect to this machine until it has a new key"));
  }

  private static RemoteException unknown(
      Attempt attempt, HostKey key, List<KnownHosts.Entry> others) {
    Target target = attempt.target;
    return target.problem(
        RemoteException.Kind.HOST_KEY_UNKNOWN,
        "its host key is not known yet: "
            + said(key)
            + " from "
            + target.address()
            + others.stream()
                .findFirst()
                .map(o -> " (" + o.place() + " has only its " + o.key().type() + " key)")
                .orElse("")
            + (attempt.lostCertificate.get()
                ? ". Its certificate is not accepted: it has expired, or is not for "
                    + target.check().certified()
                : ""),
        Next.words(
                "compare it with the key on the host's console: `ssh-keygen -lf /etc/ssh/ssh_host_"
                    + shortType(key)
                    + "_key.pub`")
            .then(Next.kubegraft("trust " + target.trusted()).as("if it is the same")));
  }

  private static String shortType(HostKey key) {
    return key.type().startsWith("ecdsa") ? "ecdsa" : key.type().replace("ssh-", "");
  }

  private static boolean accepts(Target target, HostKeyChecking policy) {
    return target.check().policy() == policy;
  }

  private static Optional<RemoteException> accepted(Target target, HostKey key, String why) {
    LOG.log(
        System.Logger.Level.WARNING,
        "{0}: host key checking is off; accepted {1}, {2}",
        target.label(),
        said(key),
        why);
    return Optional.empty();
  }

  private static Optional<RemoteException> learn(Target target, HostKey key) {
    if (target.check().writable().isEmpty()) {
      return Optional.empty();
    }
    Path file = target.check().writable().get();
    try {
      KnownHosts.append(file, target.check(), key);
      LOG.log(System.Logger.Level.INFO, "{0}: {1} is now known", target.label(), said(key));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          target.problem(
              RemoteException.Kind.HOST_KEY_UNKNOWN,
              "its new key " + said(key) + " can't be added to " + file + ": " + PlainWords.of(e),
              Next.here("ls -l " + Shell.quote(file.toString())).as("must be writable"),
              e));
    }
  }

  private static String said(HostKey key) {
    return key.type() + " " + key.fingerprint();
  }
}
