package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.call.ObserveException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The Secrets that hold certificates. Their keys are not kept.
public final class TlsSecrets {
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*+-----END CERTIFICATE-----");

  private final KubernetesClient client;

  TlsSecrets(KubernetesClient client) {
    this.client = client;
  }

  /// @param which is given a certificate and its chain
  /// @return each as `namespace/name`
  public List<String> with(Predicate<List<X509Certificate>> which) {
    return Stream.of("kubernetes.io/tls", "Opaque")
        .flatMap(type ->
            Pages.of(
                client.secrets().inAnyNamespace().withField("type", type),
                secret ->
                    Optional.of(secret.getMetadata())
                        .filter(_ -> chains(secret).anyMatch(which))
                        .map(it -> it.getNamespace() + "/" + it.getName()))
                .stream())
        .flatMap(Optional::stream)
        .toList();
  }

  /// An Opaque Secret can have a certificate under any key. A value that starts with a self-signed
  /// one is a list of trusted CAs, and identifies nobody.
  private static Stream<List<X509Certificate>> chains(Secret secret) {
    boolean opaque = "Opaque".equals(secret.getType());
    return FromApi.orEmpty(secret.getData()).entrySet().stream()
        .filter(entry -> opaque || entry.getKey().equals("tls.crt"))
        .map(entry -> chain(entry.getValue()))
        .filter(chain -> !chain.isEmpty() && !(opaque && isSelfIssued(chain.getFirst())));
  }

  private static boolean isSelfIssued(X509Certificate certificate) {
    return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
  }

  private static List<X509Certificate> chain(@Nullable String value) {
    try {
      String text =
          new String(
              Base64.getDecoder().decode(value == null ? "" : value), StandardCharsets.ISO_8859_1);
      String pem =
          CERTIFICATE
              .matcher(text)
              .results()
              .map(MatchResult::group)
              .collect(Collectors.joining("\n"));
      return pem.isEmpty() ? List.of() : Certificates.in(pem, "a Secret");
    } catch (IllegalArgumentException | ObserveException _) {
      return List.of();
    }
  }
}
