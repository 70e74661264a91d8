package io.kubegraft.backup;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPCompressedData;
import org.bouncycastle.openpgp.PGPEncryptedData;
import org.bouncycastle.openpgp.PGPEncryptedDataGenerator;
import org.bouncycastle.openpgp.PGPEncryptedDataList;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPKeyPair;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPLiteralDataGenerator;
import org.bouncycastle.openpgp.PGPPBEEncryptedData;
import org.bouncycastle.openpgp.PGPPublicKeyEncryptedData;
import org.bouncycastle.openpgp.PGPSessionKey;
import org.bouncycastle.openpgp.PGPSessionKeyEncryptedData;
import org.bouncycastle.openpgp.PGPUtil;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.operator.bc.BcPBEDataDecryptorFactory;
import org.bouncycastle.openpgp.operator.bc.BcPBEKeyEncryptionMethodGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPGPDigestCalculatorProvider;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyDataDecryptorFactory;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyKeyEncryptionMethodGenerator;
import org.bouncycastle.openpgp.operator.bc.BcSessionKeyDataDecryptorFactory;
import org.bouncycastle.openpgp.operator.jcajce.JcePGPDataEncryptorBuilder;
import org.bouncycastle.openpgp.operator.jcajce.JceSessionKeyDataDecryptorFactoryBuilder;

/// Messages of OpenPGP as streams, in the form that every gpg since 1.4 reads: AES-256 with a check
/// of integrity at the end. The data go through the JDK's cipher, which uses the processor's AES.
final class OpenPgp {
  static final int BUFFER = 1 << 16;

  /// Coded: 16 MB are hashed for each guess of a password.
  private static final int ROUNDS = 0xe0;

  private OpenPgp() {}

  /// Closing it ends the message, and leaves `file` open.
  static OutputStream encrypting(OutputStream file, BackupKey key) throws IOException {
    try {
      var message =
          new PGPEncryptedDataGenerator(
              new JcePGPDataEncryptorBuilder(SymmetricKeyAlgorithmTags.AES_256)
                  .setWithIntegrityPacket(true));
      var sha256 = new BcPGPDigestCalculatorProvider().get(HashAlgorithmTags.SHA256);
      key.password.ifPresent(password ->
          message.addMethod(new BcPBEKeyEncryptionMethodGenerator(password, sha256, ROUNDS)));
      key.recipients.forEach(
          recipient -> message.addMethod(new BcPublicKeyKeyEncryptionMethodGenerator(recipient)));
      OutputStream encrypted = message.open(file, new byte[BUFFER]);
      return new FilterOutputStream(
          new PGPLiteralDataGenerator()
              .open(encrypted, PGPLiteralData.BINARY, "", PGPLiteralData.NOW, new byte[BUFFER])) {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          out.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
          out.close();
          encrypted.close();
        }
      };
    } catch (PGPException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Nothing that `content` gives can be trusted before {@link #isWhole}.
  record Message(InputStream content, PGPEncryptedData data) {
    boolean isWhole() {
      try {
        content.transferTo(OutputStream.nullOutputStream());
        return data.isAEAD() || data.verify();
      } catch (IOException | PGPException | RuntimeException e) {
        return false;
      }
    }
  }

  /// @throws IOException with the rest of a sentence that begins with the file's name
  static Message open(InputStream file, BackupKey key) throws IOException {
    PGPEncryptedDataList list =
        beginning(file)
            .filter(it -> !it.isEmpty() && (it.isIntegrityProtected() || it.get(0).isAEAD()))
            .orElseThrow(() ->
                new IOException(
                    "is not a kubegraft backup: it is not OpenPGP-encrypted, or its header is corrupt"));
    try {
      Optional<PGPSessionKey> session = sessionKey(list, key);
      if (session.isPresent()) {
        PGPSessionKeyEncryptedData data = list.extractSessionKeyEncryptedData();
        Object packet =
            new BcPGPObjectFactory(
                    data.getDataStream(
                        data.isAEAD()
                            ? new BcSessionKeyDataDecryptorFactory(session.get())
                            : new JceSessionKeyDataDecryptorFactoryBuilder().build(session.get())))
                .nextObject();
        // gpg compresses what somebody encrypts again for another key.
        if (packet instanceof PGPCompressedData compressed) {
          packet = new BcPGPObjectFactory(compressed.getDataStream()).nextObject();
        }
        if (packet instanceof PGPLiteralData literal) {
          return new Message(literal.getInputStream(), data);
        }
      }
    } catch (PGPException | IOException | RuntimeException e) {
      throw new IOException(whyShut(list, key), e);
    }
    throw new IOException(whyShut(list, key));
  }

  private static Optional<PGPEncryptedDataList> beginning(InputStream file) {
    try {
      return new BcPGPObjectFactory(PGPUtil.getDecoderStream(file)).nextObject()
              instanceof PGPEncryptedDataList list
          ? Optional.of(list)
          : Optional.empty();
    } catch (IOException | RuntimeException e) {
      return Optional.empty();
    }
  }

  private static Optional<PGPSessionKey> sessionKey(PGPEncryptedDataList list, BackupKey key)
      throws PGPException {
    for (PGPEncryptedData way : list) {
      if (way instanceof PGPPBEEncryptedData data && key.password.isPresent()) {
        return Optional.of(
            data.getSessionKey(
                new BcPBEDataDecryptorFactory(
                    key.password.get(), new BcPGPDigestCalculatorProvider())));
      }
      for (PGPKeyPair secret : key.secrets) {
        if (way instanceof PGPPublicKeyEncryptedData data
            && data.getKeyIdentifier().getKeyId() == secret.getKeyID()) {
          return Optional.of(data.getSessionKey(new BcPublicKeyDataDecryptorFactory(secret)));
        }
      }
    }
    return Optional.empty();
  }

  private static String whyShut(PGPEncryptedDataList list, BackupKey key) {
    List<String> recipients = new ArrayList<>();
    for (PGPEncryptedData way : list) {
      if (way instanceof PGPPublicKeyEncryptedData data) {
        recipients.add("%016X".formatted(data.getKeyIdentifier().getKeyId()));
      }
    }
    if (recipients.size() < list.size() && key.password.isPresent()) {
      return "can't be opened: the password is wrong, or the file's header is corrupt";
    }
    return recipients.isEmpty()
        ? "is encrypted with a password: omit --key"
        : "can't be opened: --key must name a file with the secret key "
            + String.join(" or ", recipients);
  }
}
