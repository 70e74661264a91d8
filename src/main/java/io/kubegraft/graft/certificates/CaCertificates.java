package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.observe.host.CertificateProbe;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;

/// Certificates that a CA signs for itself.
final class CaCertificates {

  /// As kubeadm's.
  private static final Duration USUAL = Duration.ofDays(3650);

  private CaCertificates() {}

  /// Only its end differs. The serial number stays: a certificate may name its CA by that.
  static X509Certificate extended(X509Certificate old, Instant ends, UnaryOperator<byte[]> signing)
      throws GeneralSecurityException, IOException {
    X509CertificateHolder last = new X509CertificateHolder(old.getEncoded());
    X509v3CertificateBuilder next =
        new X509v3CertificateBuilder(
            last.getIssuer(),
            last.getSerialNumber(),
            last.getNotBefore(),
            Date.from(ends),
            last.getSubject(),
            last.getSubjectPublicKeyInfo());
    if (last.hasExtensions()) {
      for (ASN1ObjectIdentifier id : last.getExtensions().getExtensionOIDs()) {
        next.addExtension(last.getExtension(id));
      }
    }
    // A certificate of version 1 is a CA without saying so; this one is of version 3.
    if (!next.hasExtension(Extension.basicConstraints)) {
      next.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
    }
    return signed(next, old.getPublicKey(), signing);
  }

  /// Its name has the rotation's ID: OpenSSL tries only one of two CAs of the same name, unless a
  /// certificate says which, and a handshake shows by the names whom a server trusts.
  static X509Certificate successor(
      X509Certificate old, String id, PublicKey key, Instant now, UnaryOperator<byte[]> signing)
      throws GeneralSecurityException, IOException {
    String base = CertificateProbe.name(old).replaceAll("-\\d{8}t\\d{6}$|[^A-Za-z0-9.-]", "");
    X500NameBuilder name = new X500NameBuilder();
    for (RDN part : new X509CertificateHolder(old.getEncoded()).getSubject().getRDNs()) {
      if (!part.getFirst().getType().equals(BCStyle.CN)) {
        name.addRDN(part.getFirst());
      }
    }
    X500Name subject =
        name.addRDN(BCStyle.CN, base.substring(0, Math.min(40, base.length())) + "-" + id).build();
    SubjectPublicKeyInfo info = SubjectPublicKeyInfo.getInstance(key.getEncoded());
    return signed(
        new X509v3CertificateBuilder(
                subject,
                Reissue.serial(),
                Date.from(now.minusSeconds(2 * HostCertificates.MOST_SKEW)),
                Date.from(Collections.max(List.of(now.plus(USUAL), old.getNotAfter().toInstant()))),
                subject,
                info)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
            .addExtension(
                Extension.keyUsage,
                true,
                new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyCertSign))
            .addExtension(
                Extension.subjectKeyIdentifier,
                false,
                new JcaX509ExtensionUtils().createSubjectKeyIdentifier(info)),
        key,
        signing);
  }

  /// Whether it may take the place of a copy: a public key is anybody's to put in a certificate.
  static boolean isLonger(X509Certificate next, X509Certificate old) {
    return next.getPublicKey().equals(old.getPublicKey())
        && next.getSubjectX500Principal().equals(old.getSubjectX500Principal())
        && next.getIssuerX500Principal().equals(old.getIssuerX500Principal())
        && next.getNotAfter().toInstant().isAfter(old.getNotAfter().toInstant())
        && (CertificateProbe.isSignedBy(next, old) || !CertificateProbe.isSignedBy(old, old));
  }

  private static X509Certificate signed(
      X509v3CertificateBuilder next, PublicKey key, UnaryOperator<byte[]> signing)
      throws GeneralSecurityException {
    X509Certificate made =
        new JcaX509CertificateConverter().getCertificate(next.build(new Elsewhere(key, signing)));
    made.verify(key);
    return made;
  }
}
