package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import java.security.PublicKey;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.sshd.common.config.keys.OpenSshCertificate;

/// Why a server may not accept a user's certificate, as far as one can see it here. It is offered
/// all the same: the server goes by its own clock, and may know the user by other names.
final class UserCertificateCheck {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

  private UserCertificateCheck() {}

  /// @return nothing where all is well
  static String trouble(PublicKey key, String user, Instant now) {
    if (!(key instanceof OpenSshCertificate certificate)) {
      return "";
    }
    List<String> all = new ArrayList<>();
    if (certificate.getType() != OpenSshCertificate.Type.USER) {
      all.add("is for a host, not for a user");
    }
    long seconds = now.getEpochSecond();
    if (Long.compareUnsigned(seconds, certificate.getValidBefore()) >= 0) {
      all.add("expired on " + said(certificate.getValidBefore()));
    } else if (Long.compareUnsigned(seconds, certificate.getValidAfter()) < 0) {
      all.add("is not valid before " + said(certificate.getValidAfter()));
    }
    Collection<String> users = certificate.getPrincipals();
    if (!users.isEmpty() && !users.contains(user)) {
      all.add("is for " + String.join(", ", users) + ", not for " + user);
    }
    return all.isEmpty() ? "" : ", which " + String.join(" and ", all);
  }

  private static String said(long seconds) {
    return MINUTE.format(Instant.ofEpochSecond(seconds));
  }

  static Next renewed() {
    return Next.words(
        "get a new certificate for this user from your CA; `ssh-keygen -Lf CERTIFICATE` shows dates"
            + " and users");
  }
}
