package io.kubegraft.graft.copy;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/// A key and its own certificate, for one end of one copy. Whoever trusts just this certificate
/// talks to whoever has the key, and to nobody else.
///
/// @param certificate PEM, signed by its own key
/// @param key PEM, PKCS #8
record OneTimeKeys(String certificate, String key) {
  /// The copy's end is the end of the key. The dates leave room for hosts whose clocks are wrong.
  private static final Instant FROM = Instant.parse("2000-01-01T00:00:00Z");

  private static final Instant TO = Instant.parse("2049-12-31T00:00:00Z");
  private static final X500Name NAME = new X500Name("CN=kubegraft");

  static OneTimeKeys make() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair pair = generator.generateKeyPair();
      var certificate =
          new JcaX509v3CertificateBuilder(
                  NAME,
                  new BigInteger(64, new SecureRandom()).add(BigInteger.ONE),
                  Date.from(FROM),
                  Date.from(TO),
                  NAME,
                  pair.getPublic())
              .build(new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate()));
      return new OneTimeKeys(
          pem(certificate), pem(new JcaPKCS8Generator(pair.getPrivate(), null).generate()));
    } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
      throw new IllegalStateException("no key could be generated for a transfer", e);
    }
  }

  private static String pem(Object what) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(what);
    }
    return text.toString().strip();
  }

  /// Not in logs.
  @Override
  public String toString() {
    return "OneTimeKeys";
  }
}
