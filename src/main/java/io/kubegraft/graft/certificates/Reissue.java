package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.HostCertificate;
import io.kubegraft.observe.host.CertificateProbe;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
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
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.DefaultSignatureAlgorithmIdentifierFinder;

/// The next certificate after an old one: the same subject, names and uses, for a new key. It is
/// put together here and signed where the CA's key is, so no private key travels.
///
/// @param request the new public key, in base64
/// @param proof a signature of that text by the old key, in base64
record Reissue(X509Certificate old, String request, String proof) {
  private static final SecureRandom RANDOM = new SecureRandom();

  /// The options of `openssl genpkey` for a key like the old one.
  static Optional<List<String>> keyOptions(X509Certificate old) {
    return switch (old.getPublicKey()) {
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
    if (!CertificateProbe.isSignedBy(old, ca)) {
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
      Signature signature = Signature.getInstance(algorithm(old));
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
    X509CertificateHolder before = new X509CertificateHolder(old.getEncoded());
    X509CertificateHolder issuer = new X509CertificateHolder(ca.orElse(old).getEncoded());
    SubjectPublicKeyInfo key =
        SubjectPublicKeyInfo.getInstance(Base64.getDecoder().decode(request));
    X509v3CertificateBuilder next =
        new X509v3CertificateBuilder(
            issuer.getSubject(),
            serial(),
            Date.from(begins),
            Date.from(ends),
            before.getSubject(),
            key);
    if (before.hasExtensions()) {
      for (ASN1ObjectIdentifier id : before.getExtensions().getExtensionOIDs()) {
        if (!id.equals(Extension.subjectKeyIdentifier)
            && !id.equals(Extension.authorityKeyIdentifier)) {
          next.addExtension(before.getExtension(id));
        }
      }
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
            .getCertificate(next.build(new Elsewhere(algorithm(ca.orElse(old)), signing)));
    if (!CertificateProbe.isSignedBy(made, ca.orElse(made))) {
      throw new GeneralSecurityException("the key that has signed is not that of its CA");
    }
    return made;
  }

  private static BigInteger serial() {
    return new BigInteger(HostCertificate.OWN_SERIAL, 16)
        .shiftLeft(96)
        .or(new BigInteger(96, RANDOM));
  }

  private static String algorithm(X509Certificate signer) {
    return signer.getPublicKey() instanceof ECPublicKey ? "SHA256withECDSA" : "SHA256withRSA";
  }

  private record Elsewhere(
      String algorithm, UnaryOperator<byte[]> signing, ByteArrayOutputStream bytes)
      implements ContentSigner {
    Elsewhere(String algorithm, UnaryOperator<byte[]> signing) {
      this(algorithm, signing, new ByteArrayOutputStream());
    }

    @Override
    public AlgorithmIdentifier getAlgorithmIdentifier() {
      return new DefaultSignatureAlgorithmIdentifierFinder().find(algorithm);
    }

    @Override
    public OutputStream getOutputStream() {
      return bytes;
    }

    @Override
    public byte[] getSignature() {
      return signing.apply(bytes.toByteArray());
    }
  }
}
