package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/// A key that a host has made for a certificate's successor.
///
/// @param publicKey in base64
/// @param proof the old key's signature of that text, in base64
record SuccessorKey(String publicKey, String proof) {
  /// @param directory gets the private key as `new.key`
  /// @param existing the file of a key to use instead; empty for a new one
  static SuccessorKey on(Host host, HostCertificate old, String directory, String existing)
      throws GeneralSecurityException {
    List<String> options =
        Reissue.keyOptions(CertificateProbe.chain(old.encoded()).getFirst().getPublicKey())
            .orElseThrow(() -> new GeneralSecurityException("its key is neither RSA nor ECDSA"));
    List<String> lines =
        host.must(
                Script.of("generate a key", "graft/certificates/new-key.sh")
                    .with("folder", directory)
                    .with("old", old.encoded())
                    .with("key", old.keyPath())
                    .with("existing", existing)
                    .arguments(options),
                Duration.ofMinutes(2))
            .lines()
            .toList();
    if (lines.size() != 2) {
      throw new GeneralSecurityException("openssl generated no key");
    }
    return new SuccessorKey(lines.getFirst(), lines.getLast());
  }

  boolean isSignedBy(PublicKey old) {
    try {
      Signature signature = Signature.getInstance(Elsewhere.algorithm(old));
      signature.initVerify(old);
      signature.update(publicKey.getBytes(StandardCharsets.US_ASCII));
      return signature.verify(Base64.getDecoder().decode(proof));
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      return false;
    }
  }

  SubjectPublicKeyInfo info() {
    return SubjectPublicKeyInfo.getInstance(Base64.getDecoder().decode(publicKey));
  }
}
