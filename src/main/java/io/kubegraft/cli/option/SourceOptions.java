package io.kubegraft.cli.option;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.inventory.AnsibleConfig;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.OwnAnsible;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.session.InputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Where the inventory comes from.
public final class SourceOptions {
  @Option(
      names = {"-i", "--inventory"},
      paramLabel = "PATH",
      description = "Ansible inventory: an INI or YAML file, or a directory. Repeatable.")
  private List<Path> sources = new ArrayList<>();

  @Option(
      names = {"-e", "--extra-vars"},
      paramLabel = "VARS",
      description = "Variables that override the inventory: k=v, JSON, YAML or @FILE.")
  private List<String> extraVars = new ArrayList<>();

  @Option(
      names = "--vault-password-file",
      paramLabel = "FILE",
      description = "Vault password file; passed to your Ansible, which decrypts the vaults.")
  private List<Path> vaultPasswordFiles = new ArrayList<>();

  @Option(
      names = "--vault-id",
      paramLabel = "ID",
      description = "Vault ID, as for Ansible: LABEL@FILE or LABEL@prompt.")
  private List<String> vaultIds = new ArrayList<>();

  @Option(
      names = {"-J", "--ask-vault-pass", "--ask-vault-password"},
      description = "Have your Ansible prompt for the vault password.")
  private boolean askVaultPassword;

  private @Nullable Inventory read;
  private @Nullable Operator operator;

  private OwnAnsible ansible() {
    List<String> options = vaultOptions();
    OwnAnsible ansible =
        OwnAnsible.on(System.getenv().getOrDefault("PATH", "/usr/bin:/bin"), options, config());
    if (!options.isEmpty() && !ansible.isThere()) {
      throw new InputException(
          options.getFirst() + " needs Ansible, and there is none on PATH",
          Next.here("apt-get install ansible-core").as("or pip install ansible-core"));
    }
    return ansible;
  }

  private List<String> vaultOptions() {
    List<String> options = new ArrayList<>();
    vaultPasswordFiles.forEach(
        file -> options.addAll(List.of("--vault-password-file", file.toString())));
    vaultIds.forEach(id -> options.addAll(List.of("--vault-id", id)));
    if (askVaultPassword) {
      options.add("--ask-vault-pass");
    }
    return options;
  }

  private static AnsibleConfig config() {
    AnsibleConfig config =
        AnsibleConfig.read(System.getenv(), Path.of(""), Path.of(System.getProperty("user.home")));
    config.notes().forEach(note -> System.err.println("Note: " + note));
    return config;
  }

  /// How an operator gets to the hosts of the inventory, as far as it could be read. Found out
  /// once.
  public Operator operator(SshOptions ssh, Optional<String> limit) {
    Inventory inventory = read;
    if (inventory == null) {
      return new Operator(Map.of(), Optional.empty(), asTyped(ssh), limit);
    }
    Operator known = operator;
    if (known == null) {
      known =
          new Operator(
              ssh.byHand(inventory),
              inventory.match("kube_control_plane").stream().findFirst(),
              asTyped(ssh),
              limit);
      operator = known;
    }
    return known;
  }

  /// The same inventory and login, as they are named on a command line. What `-e` gives may be
  /// secret, so it is shown by its place alone.
  private String asTyped(SshOptions ssh) {
    List<String> words = new ArrayList<>();
    sources.forEach(path -> words.addAll(List.of("-i", Shell.word(path.toString()))));
    extraVars.forEach(
        vars -> words.addAll(List.of("-e", vars.startsWith("@") ? Shell.word(vars) : "…")));
    vaultOptions().forEach(option -> words.add(Shell.word(option)));
    ssh.asTyped().forEach(option -> words.add(Shell.word(option)));
    return String.join(" ", words);
  }

  boolean given() {
    return !sources.isEmpty();
  }

  public Inventory read() {
    if (!given()) {
      throw new NoInventoryException();
    }
    return read(sources);
  }

  /// An inventory of just these hosts.
  public Inventory of(List<String> hosts) {
    return read(List.of(Path.of(String.join(",", hosts) + ",")));
  }

  private Inventory read(List<Path> from) {
    Inventory inventory = Inventories.read(from, extraVars, ansible());
    read = inventory;
    return inventory;
  }
}
