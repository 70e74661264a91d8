package io.kubegraft.backup;

import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPKeyPair;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;
import org.bouncycastle.openpgp.api.OpenPGPKey;
import org.bouncycastle.openpgp.api.OpenPGPKeyReader;

/// What a backup is encrypted for, and opened with: a password, or keys of OpenPGP. It is in no
/// plan, and prints nothing of itself.
public final class BackupKey {
  private static final int LARGEST = 16 << 20;

  final Optional<char[]> password;
  final List<PGPPublicKey> recipients;
  final List<PGPKeyPair> secrets;

  private BackupKey(
      Optional<char[]> password, List<PGPPublicKey> recipients, List<PGPKeyPair> secrets) {
    this.password = password;
    this.recipients = recipients;
    this.secrets = secrets;
  }

  public static BackupKey ofPassword(String password) {
    return new BackupKey(Optional.of(password.toCharArray()), List.of(), List.of());
  }

  /// @param files as `gpg --export` writes them; each of their keys opens the backup
  public static BackupKey forRecipients(List<Path> files) {
    Next export = Next.here("gpg --export --armor NAME > recipient.asc");
    List<PGPPublicKey> recipients = new ArrayList<>();
    for (Path file : files) {
      for (OpenPGPCertificate owner : read(file, export)) {
        if (owner.getEncryptionKeys().isEmpty()) {
          throw new BackupException(
              Code.INPUT,
              "%s: key %s can't encrypt: it is expired, revoked, too weak or for signing only"
                  .formatted(file, owner.getKeyIdentifier()),
              Next.here("gpg --show-keys " + Shell.word(file.toString()))
                  .as("must show a valid key with [E]"));
        }
        owner.getEncryptionKeys().forEach(key -> recipients.add(key.getPGPPublicKey()));
      }
    }
    return new BackupKey(Optional.empty(), recipients, List.of());
  }

  /// Also one that has expired: old backups must open. Nothing new is written for a revoked one.
  ///
  /// @param file as `gpg --export-secret-keys` writes it
  /// @param passphrase asked for only if the key has one
  public static BackupKey ofSecretKey(Path file, Supplier<String> passphrase) {
    Next export = Next.here("gpg --export-secret-keys --armor NAME > key.asc");
    List<OpenPGPKey.OpenPGPSecretKey> keys =
        read(file, export).stream()
            .flatMap(owner ->
                owner instanceof OpenPGPKey key
                    ? key.getSecretKeys().values().stream()
                    : Stream.empty())
            .filter(key ->
                key.getPGPPublicKey().isEncryptionKey()
                    && !key.getPGPSecretKey().isPrivateKeyEmpty())
            .toList();
    if (keys.isEmpty()) {
      throw new BackupException(Code.INPUT, file + " has no secret key for decryption", export);
    }
    char[] phrase =
        (keys.stream().anyMatch(OpenPGPKey.OpenPGPSecretKey::isLocked) ? passphrase.get() : "")
            .toCharArray();
    List<PGPPublicKey> recipients = new ArrayList<>();
    List<PGPKeyPair> secrets = new ArrayList<>();
    for (OpenPGPKey.OpenPGPSecretKey key : keys) {
      try {
        secrets.add((key.isLocked() ? key.unlock(phrase) : key.unlock()).getKeyPair());
        if (!key.getPGPPublicKey().hasRevocation()
            && !key.getCertificate().getPrimaryKey().getPGPPublicKey().hasRevocation()) {
          recipients.add(key.getPGPPublicKey());
        }
      } catch (PGPException e) {
        throw new BackupException(
            Code.BACKUP_FILE,
            "the password does not unlock the key in " + file,
            Next.words("with --key, give the key's passphrase as the password"));
      }
    }
    return new BackupKey(Optional.empty(), recipients, secrets);
  }

  private static List<OpenPGPCertificate> read(Path file, Next export) {
    List<OpenPGPCertificate> all = new ArrayList<>();
    String why = "contains no OpenPGP key";
    try (InputStream in = Files.newInputStream(file)) {
      // The library stops after the first block of text, and people put several into one file.
      String text = new String(in.readNBytes(LARGEST), StandardCharsets.ISO_8859_1);
      String begin = "-----BEGIN PGP ";
      for (String block :
          text.substring(Math.max(0, text.indexOf(begin))).split("(?=" + begin + ")")) {
        all.addAll(
            new OpenPGPKeyReader()
                .parseKeysOrCertificates(block.getBytes(StandardCharsets.ISO_8859_1)));
      }
    } catch (IOException | RuntimeException e) {
      all.clear();
      why =
          Files.isReadable(file)
              ? "is not an OpenPGP key, or is corrupt"
              : "does not exist, or can't be read";
    }
    if (all.isEmpty()) {
      throw new BackupException(Code.INPUT, file + " " + why, export);
    }
    return all;
  }
}
