package io.kubegraft.cli.login;

import io.kubegraft.inventory.AnsibleConfig;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.remote.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A password that ansible.cfg leaves to a file: its text or, where it is a program, what that
/// prints. As with Ansible, `-k` and `-K` win over it, and so does the inventory.
final class PasswordFile {
  private final AnsibleConfig config;
  private final AnsibleConfig.Setting setting;

  private PasswordFile(AnsibleConfig config, AnsibleConfig.Setting setting) {
    this.config = config;
    this.setting = setting;
  }

  /// @throws InventoryException when the file that is named gives no password
  static Optional<Secret> read(AnsibleConfig config, AnsibleConfig.Setting setting) {
    return config.value(setting).map(name -> new PasswordFile(config, setting).secret(name));
  }

  private Secret secret(String name) {
    Path file =
        name.startsWith("~/")
            ? Path.of(System.getProperty("user.home"), name.substring(2))
            : Path.of(name);
    if (!Files.exists(file)) {
      throw wrong("names " + file + ", which doesn't exist");
    }
    String text;
    try {
      text = Files.isExecutable(file) ? printed(file) : Files.readString(file).strip();
    } catch (IOException e) {
      throw wrong("names " + file + ", which can't be read: " + e.getMessage());
    }
    String password = text.replaceAll("^[\\r\\n]+|[\\r\\n]+$", "");
    if (password.isEmpty()) {
      throw wrong("names " + file + ", which gives an empty password");
    }
    return new Secret(password);
  }

  private String printed(Path program) throws IOException {
    Process process =
        new ProcessBuilder(program.toAbsolutePath().toString())
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (InputStream out = process.getInputStream()) {
      String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
      int status = process.waitFor();
      if (status != 0) {
        throw wrong("names " + program + ", which failed with exit status " + status);
      }
      return text;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw wrong("names " + program + ", which was interrupted");
    }
  }

  private InventoryException wrong(String problem) {
    return config.wrong(
        setting,
        problem,
        "Put the password there, in a file that only you can read. Or remove the setting, and use "
            + (setting == AnsibleConfig.Setting.BECOME_PASSWORD_FILE ? "-K." : "-k."));
  }
}
