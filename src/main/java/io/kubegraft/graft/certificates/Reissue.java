package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.Worker;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;
import org.bouncycastle.util.IPAddress;

/// The next certificate after an old one: the same subject, names and uses, for a new key. It is
/// put together here and signed where the CA's key is, so no private key travels.
///
/// Every certificate and every signing request of a renewal or a rotation is made here, and only if
/// there is no {@link #objection}.
///
/// @param held the old certificate, as the host has just reported it
/// @param worker empty for a control plane or an etcd host
/// @param before the CAs of which one may have signed the old one, beside the one that signs now
record Reissue(
    HostCertificate held, Optional<Worker> worker, SuccessorKey key, List<X509Certificate> before) {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Set<ASN1ObjectIdentifier> REQUESTED =
      Set.of(Extension.subjectAlternativeName, Extension.keyUsage, Extension.extendedKeyUsage);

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
    X509Certificate old = old();
    if (Stream.concat(Stream.of(ca), before.stream())
        .noneMatch(it -> CertificateProbe.isSignedBy(old, it))) {
      return Optional.of("its CA did not sign the old certificate");
    }
    if (old.getBasicConstraints() >= 0) {
      return Optional.of("the old certificate is a CA certificate");
    }
    return key.isSignedBy(old.getPublicKey())
        ? worker.flatMap(it -> it.objection(held))
        : Optional.of("the host does not have the old certificate's key");
  }

  private void admit(Optional<X509Certificate> ca) throws GeneralSecurityException {
    Optional<String> objection = ca.flatMap(this::objection);
    if (objection.isPresent()) {
      throw new GeneralSecurityException(objection.get());
    }
  }

  private X509Certificate old() {
    return CertificateProbe.chain(held.encoded()).getFirst();
  }

  private boolean serves() {
    return held.use() == CertificateUse.KUBELET_SERVING;
  }

  /// A worker's client certificate gets the user and group that were checked, and nothing else.
  private X500Name subject(X509CertificateHolder last) {
    if (worker.isEmpty() || serves()) {
      return last.getSubject();
    }
    X500NameBuilder subject = new X500NameBuilder();
    held.groups().forEach(group -> subject.addRDN(BCStyle.O, group));
    return subject.addRDN(BCStyle.CN, held.name()).build();
  }

  /// The old certificate's, except the identifiers of its keys.
  private List<Extension> extensions(X509CertificateHolder last) throws IOException {
    if (worker.isPresent()) {
      return workersExtensions();
    }
    return Stream.ofNullable(last.getExtensions())
        .flatMap(all -> Stream.of(all.getExtensionOIDs()))
        .filter(id ->
            !id.equals(Extension.subjectKeyIdentifier)
                && !id.equals(Extension.authorityKeyIdentifier))
        .map(last::getExtension)
        .toList();
  }

  /// None is copied: Go may read a forged extension differently than the JDK, which has checked it.
  /// A serving certificate can't log in, and a client certificate can't serve.
  private List<Extension> workersExtensions() throws IOException {
    int encipherment = old().getPublicKey() instanceof RSAPublicKey ? KeyUsage.keyEncipherment : 0;
    List<Extension> all = new ArrayList<>();
    all.add(
        Extension.create(
            Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature | encipherment)));
    all.add(Extension.create(Extension.basicConstraints, true, new BasicConstraints(false)));
    all.add(
        Extension.create(
            Extension.extendedKeyUsage,
            false,
            new ExtendedKeyUsage(
                serves() ? KeyPurposeId.id_kp_serverAuth : KeyPurposeId.id_kp_clientAuth)));
    GeneralName[] names =
        held.altNames().stream()
            .map(name ->
                new GeneralName(
                    IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
            .toArray(GeneralName[]::new);
    if (names.length > 0) {
      all.add(Extension.create(Extension.subjectAlternativeName, false, new GeneralNames(names)));
    }
    return all;
  }

  /// A PKCS #10 request for a CA whose key is on no host.
  ///
  /// @param signing signs with the new key
  byte[] request(X509Certificate ca, UnaryOperator<byte[]> signing)
      throws GeneralSecurityException, IOException {
    admit(Optional.of(ca));
    X509CertificateHolder last = new X509CertificateHolder(old().getEncoded());
    Extension[] requested =
        extensions(last).stream()
            .filter(it -> REQUESTED.contains(it.getExtnId()))
            .toArray(Extension[]::new);
    var request = new PKCS10CertificationRequestBuilder(subject(last), key.info());
    if (requested.length > 0) {
      request.addAttribute(
          PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, new Extensions(requested));
    }
    return request
        .build(new Elsewhere(TrustFiles.publicKey(key.publicKey()), signing))
        .getEncoded();
  }

  /// @param ca empty for a certificate that its own new key signs
  /// @param signing gives a signature of these bytes with SHA-256
  /// @throws GeneralSecurityException if it must not be signed, or the signature is not the CA's
  X509Certificate signed(
      Optional<X509Certificate> ca, Instant begins, Instant ends, UnaryOperator<byte[]> signing)
      throws GeneralSecurityException, IOException {
    admit(ca);
    X509Certificate old = old();
    X509CertificateHolder last = new X509CertificateHolder(old.getEncoded());
    X509CertificateHolder issuer = new X509CertificateHolder(ca.orElse(old).getEncoded());
    X509v3CertificateBuilder next =
        new X509v3CertificateBuilder(
            issuer.getSubject(),
            serial(),
            Date.from(begins),
            Date.from(ends),
            subject(last),
            key.info());
    for (Extension extension : extensions(last)) {
      next.addExtension(extension);
    }
    next.addExtension(
        Extension.subjectKeyIdentifier,
        false,
        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key.info()));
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
      throw new GeneralSecurityException("the signing key does not belong to its CA");
    }
    return made;
  }

  static BigInteger serial() {
    return new BigInteger(HostCertificate.OWN_SERIAL, 16)
        .shiftLeft(96)
        .or(new BigInteger(96, RANDOM));
  }
}
