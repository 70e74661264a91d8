package io.kubegraft.observe.host;

import io.kubegraft.cluster.certificates.Answer;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.call.ObserveException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/// Reads what a CA elsewhere has answered to requests, and holds it against what the hosts have.
public final class Answers {

  private static final int MOST_BYTES = 1 << 16;

  private Answers() {}

  /// @return by {@link Answer#name}
  public static Map<String, Answer> in(Path folder, CertificateSurvey survey) {
    Map<String, Answer> answers = new HashMap<>();
    survey
        .hosts()
        .forEach((host, has) -> {
          for (HostCertificate old : has.all()) {
            String name = Answer.name(host, has, old);
            Path file = folder.resolve(name + ".crt");
            if (Files.exists(file)) {
              answers.computeIfAbsent(name, _ -> read(file, has, old, survey.now()));
            }
          }
        });
    return answers;
  }

  private static Answer read(Path file, HostCertificates has, HostCertificate old, long now) {
    try (InputStream in = Files.newInputStream(file)) {
      List<X509Certificate> chain = Certificates.in(in.readNBytes(MOST_BYTES), "it");
      return chain.isEmpty()
          ? new Answer("", "", Optional.of("it has no certificate"))
          : new Answer(
              Certificates.encoded(chain),
              chain.getFirst().getSerialNumber().toString(16),
              objection(chain.getFirst(), has, old, now));
    } catch (IOException | ObserveException | CertificateParsingException _) {
      return new Answer("", "", Optional.of("it can't be read as a certificate, PEM or DER"));
    }
  }

  private static Optional<String> objection(
      X509Certificate answer, HostCertificates has, HostCertificate old, long now)
      throws CertificateParsingException {
    X509Certificate before = CertificateProbe.chain(old.encoded()).getFirst();
    if (!CertificateProbe.digest(answer).equals(has.trust().requested().get(old.path()))) {
      return Optional.of("it does not match the key of the request");
    }
    if (has.issuerOf(old).stream()
        .flatMap(ca -> CertificateProbe.chain(ca.encoded()).stream())
        .noneMatch(ca ->
            CertificateProbe.isSignedBy(before, ca) && CertificateProbe.isSignedBy(answer, ca))) {
      return Optional.of("it is not signed by the CA of " + old.path());
    }
    if (answer.getBasicConstraints() >= 0) {
      return Optional.of("it is a CA certificate");
    }
    if (!identity(answer).equals(identity(before))) {
      return Optional.of(
          "its subject is %s, and must be %s"
              .formatted(
                  Reported.line(answer.getSubjectX500Principal().getName()),
                  Reported.line(before.getSubjectX500Principal().getName())));
    }
    Set<String> lacking = new TreeSet<>(Certificates.names(before));
    lacking.removeAll(Certificates.names(answer));
    if (!lacking.isEmpty()) {
      return Optional.of("it lacks these names: " + Reported.line(String.join(", ", lacking)));
    }
    List<String> uses = answer.getExtendedKeyUsage();
    List<String> needed =
        switch (old.use()) {
          case KUBELET_SERVING -> List.of(KeyPurposeId.id_kp_serverAuth.getId());
          case KUBELET_CLIENT, ETCD_CLIENT -> List.of(KeyPurposeId.id_kp_clientAuth.getId());
          default -> Objects.requireNonNullElse(before.getExtendedKeyUsage(), List.of());
        };
    if (uses != null && !uses.containsAll(needed)) {
      return Optional.of("it lacks an extended key usage of the request");
    }
    long begins = answer.getNotBefore().toInstant().getEpochSecond();
    long ends = answer.getNotAfter().toInstant().getEpochSecond();
    return begins <= now + Math.min(0, has.skew()) + 1
            && ends > Math.max(now, old.replaces().orElse(old.ends()))
        ? Optional.empty()
        : Optional.of(
            "it is valid from %s to %s, but must be valid now and expire after the old one"
                .formatted(HostCertificate.time(begins), HostCertificate.time(ends)));
  }

  /// Kubernetes takes the user from CN, and its groups from O. A CA may add other parts.
  private static Set<String> identity(X509Certificate one) {
    Set<String> parts = new TreeSet<>(Certificates.groups(one));
    parts.add("CN=" + CertificateProbe.name(one));
    return parts;
  }
}
