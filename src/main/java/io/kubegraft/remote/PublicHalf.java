package io.kubegraft.remote;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.StringTokenizer;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;

/// A user's public key, or a certificate for one, as it goes over the wire. It is parsed only where
/// it is offered: an RSA key takes long.
final class PublicHalf {
  private static final String CERTIFICATE = "-cert-v01@openssh.com";

  private static final String BEGIN = "-----BEGIN OPENSSH PRIVATE KEY-----";
  private static final String END = "-----END OPENSSH PRIVATE KEY-----";
  private static final String MAGIC = "openssh-key-v1\0";
  private static final int LARGEST = 1 << 20;

  private final byte[] blob;

  PublicHalf(byte[] blob) {
    this.blob = blob;
  }

  static PublicHalf of(PublicKey key) {
    var buffer = new ByteArrayBuffer();
    buffer.putRawPublicKey(key);
    return new PublicHalf(buffer.getCompactData());
  }

  /// The key in a file such as `id_ed25519.pub`; empty where there is none.
  static Optional<PublicHalf> read(Path file) {
    try {
      if (!Files.isRegularFile(file)) {
        return Optional.empty();
      }
      return Files.readString(file, ISO_8859_1)
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .findFirst()
          .flatMap(PublicHalf::parse);
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  /// The public key in a private key file of OpenSSH's own kind, where it is never encrypted.
  static Optional<PublicHalf> ofPrivate(Path file) {
    try {
      if (!Files.isRegularFile(file) || Files.size(file) > LARGEST) {
        return Optional.empty();
      }
      String text = Files.readString(file, ISO_8859_1);
      if (!text.startsWith(BEGIN) || !text.contains(END)) {
        return Optional.empty();
      }
      var body =
          new ByteArrayBuffer(
              Base64.getMimeDecoder().decode(text.substring(BEGIN.length(), text.indexOf(END))));
      body.rpos(MAGIC.length());
      // Cipher, key derivation and its options; then how many keys there are.
      for (int i = 0; i < 3; i++) {
        body.getBytes();
      }
      body.getInt();
      return Optional.of(new PublicHalf(body.getBytes()));
    } catch (IOException | RuntimeException noKey) {
      return Optional.empty();
    }
  }

  private static Optional<PublicHalf> parse(String line) {
    var words = new StringTokenizer(line, " \t");
    if (words.countTokens() < 2) {
      return Optional.empty();
    }
    String type = words.nextToken();
    try {
      var half = new PublicHalf(Base64.getDecoder().decode(words.nextToken()));
      return Optional.of(half).filter(key -> key.type().equals(type));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  byte[] blob() {
    return blob.clone();
  }

  /// `ssh-ed25519`, and so on; nothing if it is no key.
  String type() {
    try {
      return new ByteArrayBuffer(blob).getString();
    } catch (RuntimeException noKey) {
      return "";
    }
  }

  boolean isCertificate() {
    return type().endsWith(CERTIFICATE);
  }

  /// @throws GeneralSecurityException where the key is of a kind that is not known here
  PublicKey key() throws GeneralSecurityException {
    try {
      return new ByteArrayBuffer(blob).getRawPublicKey();
    } catch (IOException | RuntimeException e) {
      throw new GeneralSecurityException("its type is not supported: " + type(), e);
    }
  }

  /// The key that a certificate is for; a plain key itself.
  PublicHalf plain() {
    try {
      return isCertificate() && key() instanceof OpenSshCertificate certificate
          ? of(certificate.getCertPubKey())
          : this;
    } catch (GeneralSecurityException unknownKind) {
      return this;
    }
  }

  boolean same(PublicHalf other) {
    return Arrays.equals(blob, other.blob);
  }
}
