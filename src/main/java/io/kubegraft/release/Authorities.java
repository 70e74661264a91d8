package io.kubegraft.release;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Who may sign the certificate of a site: whomever this machine trusts. Java has a list of its own
/// that knows nothing of a company's CA, which its mirrors have their certificates from.
final class Authorities {
  private static final String VARIABLE = "SSL_CERT_FILE";

  /// Debian, Red Hat, SUSE, Alpine.
  private static final List<String> USUAL =
      List.of(
          "/etc/ssl/certs/ca-certificates.crt",
          "/etc/pki/tls/certs/ca-bundle.crt",
          "/etc/ssl/ca-bundle.pem",
          "/etc/ssl/cert.pem");

  /// By the file's content. Every download opens a site, and parsing a system's bundle takes longer
  /// than most of them.
  private static final Map<String, Optional<SSLContext>> PARSED = new ConcurrentHashMap<>();

  private Authorities() {}

  /// Empty where Java's own list is all there is.
  ///
  /// @throws TroubleException if the file that the environment names can't be used
  static Optional<SSLContext> of(Map<String, String> environment) {
    String named = environment.getOrDefault(VARIABLE, "");
    if (!named.isBlank()) {
      return Optional.of(
          trusting(Path.of(named))
              .orElseThrow(() -> new TroubleException(new Trouble.NoAuthorities(named))));
    }
    // Whoever gives Java a list means that one.
    return System.getProperty("javax.net.ssl.trustStore") != null
        ? Optional.empty()
        : USUAL.stream()
            .map(Path::of)
            .filter(Files::isReadable)
            .findFirst()
            .flatMap(Authorities::trusting);
  }

  private static Optional<SSLContext> trusting(Path file) {
    try {
      return PARSED.computeIfAbsent(
          Files.readString(file, StandardCharsets.ISO_8859_1), Authorities::parse);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Optional<SSLContext> parse(String bundle) {
    try (InputStream in = new ByteArrayInputStream(bundle.getBytes(StandardCharsets.ISO_8859_1))) {
      Collection<? extends Certificate> certificates =
          CertificateFactory.getInstance("X.509").generateCertificates(in);
      if (certificates.isEmpty()) {
        return Optional.empty();
      }
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      for (Certificate certificate : certificates) {
        store.setCertificateEntry("ca" + store.size(), certificate);
      }
      TrustManagerFactory trusts =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trusts.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trusts.getTrustManagers(), null);
      return Optional.of(context);
    } catch (IOException | GeneralSecurityException e) {
      return Optional.empty();
    }
  }
}
