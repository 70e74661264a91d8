package io.kubegraft.graft.certificates;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.util.Base64;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.DefaultSignatureAlgorithmIdentifierFinder;

/// Has bytes signed where the private key is.
///
/// @param key its public half
record Elsewhere(PublicKey key, UnaryOperator<byte[]> signing, ByteArrayOutputStream bytes)
    implements ContentSigner {

  Elsewhere(PublicKey key, UnaryOperator<byte[]> signing) {
    this(key, signing, new ByteArrayOutputStream());
  }

  /// By the key in this file of a host.
  static UnaryOperator<byte[]> on(Host host, String key) {
    return bytes ->
        Base64.getMimeDecoder()
            .decode(
                host.must(
                    Script.of("sign a certificate")
                        .with("key", key)
                        .with("text", Base64.getEncoder().encodeToString(bytes))
                        .then(
                            "echo \"$text\" | base64 -d | openssl dgst -sha256 -sign \"$key\" | base64 | grep ."),
                    Duration.ofMinutes(2)));
  }

  static String algorithm(PublicKey key) {
    return key instanceof ECPublicKey ? "SHA256withECDSA" : "SHA256withRSA";
  }

  @Override
  public AlgorithmIdentifier getAlgorithmIdentifier() {
    return new DefaultSignatureAlgorithmIdentifierFinder().find(algorithm(key));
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
