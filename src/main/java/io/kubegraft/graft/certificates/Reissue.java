package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.HostCertificate;
import io.kubegraft.observe.host.CertificateProbe;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;

/// The next certificate after an old one: the same subject, names and uses, for a new key. It is
/// put together here and signed where the CA's key is, so no private key travels.
///
/// @param request the new public key, in base64
/// @param proof a signature of that text by the old key, in base64
/// @param before the CAs of which one may have signed the old one, beside the one that signs now
/// @param onlyServes whether the new one is for a server alone, whatever the old one was for
record Reissue(
    X509Certificate old,
    String request,
    String proof,
    List<X509Certificate> before,
    boolean onlyServes) {
  private static final SecureRandom RANDOM = new SecureRandom();

  /// The options of `openssl genpkey` for a key like the old one.
  static Optional<List<String>> keyOptions(PublicKey old) {
    return switch (old) {
      case RSAPublicKey key ->
          Optional.of(
              List.of(
                  "-algorithm",
                  "RSA",
                  "-pkeyopt",
                  "rsa_keygen_bits:" + Math.max(2048, key.getModulus().bitLength())));
      case ECPublicKey key ->
          Optional.of(
              List.of(
                  "-algorithm",
                  "EC",
                  "-pkeyopt",
                  "ec_paramgen_curve:P-" + key.getParams().getCurve().getField().getFieldSize(),
                  "-pkeyopt",
                  "ec_param_enc:named_curve"));
      default -> Optional.empty();
    };
  }

  /// Certificates are public: a worker could show the API server's as its own, or one that it has
  /// written itself.
  ///
  /// @return why the CA must not sign
  Optional<String> objection(X509Certificate ca) {
    if (Stream.concat(Stream.of(ca), before.stream())
        .noneMatch(it -> CertificateProbe.isSignedBy(old, it))) {
      return Optional.of("its CA has not signed the old certificate");
    }
    if (old.getBasicConstraints() >= 0) {
      return Optional.of("the old certificate is that of a CA");
    }
    return holdsOldKey()
        ? Optional.empty()
        : Optional.of("the host does not have the old certificate's key");
  }

  private boolean holdsOldKey() {
    try {
      Signature signature = Signature.getInstance(Elsewhere.algorithm(old.getPublicKey()));
      signature.initVerify(old.getPublicKey());
      signature.update(request.getBytes(StandardCharsets.US_ASCII));
      return signature.verify(Base64.getDecoder().decode(proof));
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      return false;
    }
  }

  /// @param ca empty for a certificate that its own new key signs
  /// @param signing gives a signature of these bytes with SHA-256
  /// @throws GeneralSecurityException if it must not be signed, or the signature is not the CA's
  X509Certificate signed(
      Optional<X509Certificate> ca, Instant begins, Instant ends, UnaryOperator<byte[]> signing)
      throws GeneralSecurityException, IOException {
    Optional<String> objection = ca.flatMap(this::objection);
    if (objection.isPresent()) {
      throw new GeneralSecurityException(objection.get());
    }
    X509CertificateHolder last = new X509CertificateHolder(old.getEncoded());
    X509CertificateHolder issuer = new X509CertificateHolder(ca.orElse(old).getEncoded());
    SubjectPublicKeyInfo key =
        SubjectPublicKeyInfo.getInstance(Base64.getDecoder().decode(request));
    X509v3CertificateBuilder next =
        new X509v3CertificateBuilder(
            issuer.getSubject(),
            serial(),
            Date.from(begins),
            Date.from(ends),
            last.getSubject(),
            key);
    if (last.hasExtensions()) {
      for (ASN1ObjectIdentifier id : last.getExtensions().getExtensionOIDs()) {
        if (!id.equals(Extension.subjectKeyIdentifier)
            && !id.equals(Extension.authorityKeyIdentifier)) {
          next.addExtension(last.getExtension(id));
        }
      }
    }
    if (onlyServes) {
      if (next.hasExtension(Extension.extendedKeyUsage)) {
        next.removeExtension(Extension.extendedKeyUsage);
      }
      next.addExtension(
          Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
    }
    next.addExtension(
        Extension.subjectKeyIdentifier,
        false,
        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
    SubjectKeyIdentifier ofCa = SubjectKeyIdentifier.fromExtensions(issuer.getExtensions());
    if (ca.isPresent() && ofCa != null) {
      next.addExtension(
          Extension.authorityKeyIdentifier,
          false,
          new AuthorityKeyIdentifier(ofCa.getKeyIdentifier()));
    }
    X509Certificate made =
        new JcaX509CertificateConverter()
            .getCertificate(next.build(new Elsewhere(ca.orElse(old).getPublicKey(), signing)));
    if (!CertificateProbe.isSignedBy(made, ca.orElse(made))) {
      throw new GeneralSecurityException("the key that has signed is not that of its CA");
    }
    return made;
  }

  static BigInteger serial() {
    return new BigInteger(HostCertificate.OWN_SERIAL, 16)
        .shiftLeft(96)
        .or(new BigInteger(96, RANDOM));
  }
}
