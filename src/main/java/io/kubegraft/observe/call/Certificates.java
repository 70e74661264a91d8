package io.kubegraft.observe.call;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/// Certificates as they lie in PEM files.
public final class Certificates {
  private static final int DNS = 2;
  private static final int IP = 7;

  private Certificates() {}

  /// All that are in a PEM text; none if it holds none.
  ///
  /// @throws ObserveException if what looks like one isn't
  public static List<X509Certificate> in(String pem, String where) {
    return in(pem.getBytes(StandardCharsets.UTF_8), where);
  }

  /// The same of PEM or DER.
  public static List<X509Certificate> in(byte[] bytes, String where) {
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(bytes))
          .stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (CertificateException e) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE,
          where + " is not a valid certificate",
          Next.words("check the file: openssl x509 -noout -text -in FILE"),
          e);
    }
  }

  /// Their PEM text in base64, as a kubeconfig has it.
  public static String encoded(List<X509Certificate> all) {
    return Base64.getEncoder().encodeToString(pem(all).getBytes(StandardCharsets.US_ASCII));
  }

  public static String pem(List<X509Certificate> all) {
    StringBuilder pem = new StringBuilder();
    for (X509Certificate one : all) {
      try {
        pem.append(pem("CERTIFICATE", one.getEncoded()));
      } catch (CertificateException e) {
        throw new IllegalStateException("a certificate that was read can be written", e);
      }
    }
    return pem.toString();
  }

  public static String pem(String kind, byte[] der) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(kind, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der));
  }

  /// Each O of its subject: to Kubernetes, the groups of that user.
  public static Set<String> groups(X509Certificate one) {
    return Stream.of(X500Name.getInstance(one.getSubjectX500Principal().getEncoded()).getRDNs())
        .flatMap(part -> Stream.of(part.getTypesAndValues()))
        .filter(part -> part.getType().equals(BCStyle.O))
        .map(part -> part.getValue().toString())
        .collect(Collectors.toSet());
  }

  /// DNS names and addresses, addresses as {@link #canonical} writes them.
  public static Set<String> names(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      Set<String> texts = new TreeSet<>();
      if (names != null) {
        for (List<?> name : names) {
          if (name.get(0) instanceof Integer type && (type == DNS || type == IP)) {
            texts.add(canonical(String.valueOf(name.get(1))));
          }
        }
      }
      return texts;
    } catch (CertificateParsingException e) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE,
          "the names in a certificate can't be read",
          Next.words("check the file: openssl x509 -noout -text -in FILE"),
          e);
    }
  }

  /// An address in the one way in which Java writes it, so that two spellings of one are equal;
  /// anything else in small letters.
  public static String canonical(String name) {
    if (name.contains(":") || name.matches("[0-9]+(\\.[0-9]+){3}")) {
      try {
        return InetAddress.ofLiteral(name).getHostAddress();
      } catch (IllegalArgumentException e) {
        return name;
      }
    }
    return name.toLowerCase(java.util.Locale.ROOT);
  }
}
