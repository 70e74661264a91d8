package io.kubegraft.cli.backup;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.session.Consoles;
import io.kubegraft.session.InputException;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// How a backup is opened.
public final class BackupKeyOptions {
  private static final String VARIABLE = "KUBEGRAFT_BACKUP_PASSWORD";
  private static final int LONGEST = 1024;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "Read the backup's password from the first line of this file (default: "
              + VARIABLE
              + ", or a prompt).")
  private Optional<Path> passwordFile = Optional.empty();

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Decrypt the backup with this secret key (from `gpg --export-secret-keys`). The"
              + " password is then the key's passphrase.")
  private Optional<Path> secretKey = Optional.empty();

  /// Nobody is asked for the password of a file that is not there.
  public BackupKey toOpen(Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new InputException(
          file
              + (Files.isDirectory(file)
                  ? " is a directory: name a backup file in it"
                  : " is not a readable file"),
          Next.here(
              "ls -l "
                  + Shell.word(
                      String.valueOf(
                          Files.isDirectory(file) ? file : file.toAbsolutePath().getParent()))));
    }
    return secretKey
        .map(key -> BackupKey.ofSecretKey(key, () -> password(false)))
        .orElseGet(() -> BackupKey.ofPassword(password(false)));
  }

  BackupKey toWrite(List<Path> recipients) {
    if (secretKey.isPresent() || (passwordFile.isPresent() && !recipients.isEmpty())) {
      throw new InputException(
          "a new backup needs either a password or --recipient; --key only decrypts one",
          Next.here("kubegraft backup --help"));
    }
    return recipients.isEmpty()
        ? BackupKey.ofPassword(password(true))
        : BackupKey.forRecipients(recipients);
  }

  /// To be typed again, each after a space.
  String words() {
    return passwordFile.map(file -> " --password-file " + Shell.word(file.toString())).orElse("")
        + secretKey.map(file -> " --key " + Shell.word(file.toString())).orElse("");
  }

  private String password(boolean isNew) {
    String password =
        passwordFile
            .map(BackupKeyOptions::firstLine)
            .or(() ->
                Optional.ofNullable(System.getenv(VARIABLE))
                    .map(text -> text.replaceFirst("[\\r\\n]+$", "")))
            .orElseGet(() -> asked(isNew));
    // Bytes that Java can't decode, as under systemd without a locale, all become the same sign.
    if (password.isEmpty()
        || password.length() > LONGEST
        || password.chars().anyMatch(sign -> sign == 0xFFFD || (sign < ' ' && sign != '\t'))) {
      throw new InputException(
          "the backup's password must be one line of text, of 1 to " + LONGEST + " characters",
          Next.words("save it in a UTF-8 file, and pass that with --password-file"));
    }
    return password;
  }

  private static String firstLine(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(8 * LONGEST), StandardCharsets.UTF_8)
          .replaceFirst("^\\uFEFF", "")
          .lines()
          .findFirst()
          .orElse("");
    } catch (IOException e) {
      throw new InputException(
          "--password-file: " + file + " can't be read",
          Next.here("ls -l " + Shell.word(file.toString())));
    }
  }

  private static String asked(boolean twice) {
    Console console =
        Consoles.terminal()
            .orElseThrow(() ->
                new InputException(
                    "a backup needs a password, and there is no terminal to ask for it",
                    Next.words(
                        "set "
                            + VARIABLE
                            + ", or use --password-file FILE or "
                            + (twice ? "--recipient" : "--key")
                            + " FILE")));
    String password = Consoles.password(console, "Backup password: ").map(String::new).orElse("");
    if (twice
        && !password.equals(
            Consoles.password(console, "Repeat the password: ").map(String::new).orElse(""))) {
      throw new InputException("the two passwords differ", Next.kubegraft("apply"));
    }
    return password;
  }
}
