package io.kubegraft.remote;

import io.kubegraft.problem.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.sshd.common.config.keys.FilePasswordProvider;
import org.apache.sshd.common.session.SessionContext;
import org.apache.sshd.common.util.io.resource.PathResource;
import org.apache.sshd.common.util.security.SecurityUtils;

/// A key file of the user, which is read when its turn comes, and once. It may be a public key:
/// then it stands for a key that the agent has.
final class KeyFile {
  private static final Set<PosixFilePermission> OF_OTHERS =
      Set.of(
          PosixFilePermission.GROUP_READ,
          PosixFilePermission.GROUP_WRITE,
          PosixFilePermission.GROUP_EXECUTE,
          PosixFilePermission.OTHERS_READ,
          PosixFilePermission.OTHERS_WRITE,
          PosixFilePermission.OTHERS_EXECUTE);

  private final Path path;
  private final boolean asked;
  private final boolean isPublic;
  private final Optional<PublicHalf> half;
  private Optional<KeyPair> pair = Optional.empty();
  private boolean read;

  /// @param asked whether somebody named the file, and must hear of it if it is of no use
  KeyFile(Path path, boolean asked) {
    this.path = path;
    this.asked = asked;
    Optional<PublicHalf> itself = PublicHalf.read(path);
    this.isPublic = itself.isPresent();
    this.half =
        itself.or(() -> PublicHalf.read(beside(path, ".pub"))).or(() -> PublicHalf.ofPrivate(path));
  }

  Path path() {
    return path;
  }

  /// Its public key, as far as that can be told without its passphrase.
  Optional<PublicHalf> half() {
    return half;
  }

  /// Where its certificate is looked for.
  Path certificate() {
    String name = path.getFileName().toString();
    return path.resolveSibling((isPublic ? name.replaceFirst("\\.pub$", "") : name) + "-cert.pub");
  }

  private static Path beside(Path path, String ending) {
    return path.resolveSibling(path.getFileName() + ending);
  }

  /// The private key.
  ///
  /// @param tried is told why there is none
  Optional<KeyPair> pair(SessionContext session, List<String> tried) {
    if (!read) {
      read = true;
      pair = load(session, tried);
    }
    return pair;
  }

  private Optional<KeyPair> load(SessionContext session, List<String> tried) {
    if (!Files.exists(path)) {
      if (asked) {
        tried.add("key file " + path + " doesn't exist");
      }
      return Optional.empty();
    }
    if (isPublic) {
      tried.add(
          "key file " + path + " is a public key, and the agent doesn't have its private key");
      return Optional.empty();
    }
    boolean[] locked = {false};
    FilePasswordProvider noPassword =
        (_, _, _) -> {
          locked[0] = true;
          return null;
        };
    try (InputStream in = Files.newInputStream(path)) {
      if (openToOthers()) {
        tried.add(
            "key file %s is not used, because others may read it (protect it with: `chmod 600 %s`)"
                .formatted(path, Shell.word(path)));
        return Optional.empty();
      }
      var pairs =
          SecurityUtils.loadKeyPairIdentities(session, new PathResource(path), in, noPassword);
      if (pairs != null && pairs.iterator().hasNext()) {
        return Optional.of(pairs.iterator().next());
      }
      tried.add("key file " + path + " has no private key");
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      tried.add("key file " + path + why(locked[0], e));
    }
    return Optional.empty();
  }

  private String why(boolean locked, Exception e) {
    String add = " (add it with: `ssh-add " + Shell.word(path) + "`)";
    if (half.filter(key -> key.type().startsWith("sk-")).isPresent()) {
      return " needs its security key, and is not in the agent" + add;
    }
    return locked
        ? " is encrypted, and not in the agent" + add
        : " can't be read (" + PlainWords.of(e) + ")";
  }

  /// As for OpenSSH, a key that others may read is no secret.
  private boolean openToOthers() throws IOException {
    try {
      return Files.getOwner(path).getName().equals(System.getProperty("user.name"))
          && Files.getPosixFilePermissions(path).stream().anyMatch(OF_OTHERS::contains);
    } catch (UnsupportedOperationException noSuchThingHere) {
      return false;
    }
  }
}
