package io.kubegraft.cli.host;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.OptionalInventory;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.ShownKey;
import io.kubegraft.remote.SshFleet;
import io.kubegraft.session.Consoles;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.view.ErrorText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `kubegraft trust`: pins host keys after showing their fingerprints, and puts the operator's
/// public key in place. What `ssh-keyscan` and `ssh-copy-id` do, with a look before.
@Command(
    name = "trust",
    description = "Add host keys to known_hosts, and install your public key.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every host's key is in known_hosts, and your public key, if ~/.ssh has one, is installed",
      "3:invalid inventory or command line, or a key was not confirmed",
      "5:some hosts are unreachable, or their key has changed",
      "6:all hosts are unreachable, or their key has changed"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show a new host's key, confirm, and add it to known_hosts",
      "  kubegraft trust -i inventory.ini k8s-node6",
      "  # First login, with a password: install your public key",
      "  kubegraft trust -i inventory.ini -k k8s-node6",
      "  # The jump host of the inventory",
      "  kubegraft trust -i inventory.ini bastion"
    })
public final class TrustCommand implements Callable<Integer>, InventoryCommand {
  @Mixin private OptionalInventory inventoryOptions = new OptionalInventory();
  @Mixin private SshOptions ssh = new SshOptions();

  @Parameters(arity = "1..*", paramLabel = "HOST", description = "Hosts to trust.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--public-key",
      paramLabel = "FILE",
      description = "Public key to install (default: the first of ~/.ssh/id_*.pub).")
  private @Nullable Path publicKey;

  @Option(
      names = {"-y", "--yes"},
      description = "Add the host keys without asking.")
  private boolean yes;

  @Override
  public Operator operator() {
    return inventoryOptions.operator(ssh);
  }

  @Override
  public Integer call() {
    Inventory inventory = inventoryOptions.read(hosts);
    List<String> names = inventoryOptions.select(inventory, hosts);
    Optional<String> key = publicKeyText();
    int failed = 0;
    try (SshFleet fleet = ssh.fleet(inventory, names)) {
      for (String name : names) {
        try {
          trust(fleet, name, key);
        } catch (RemoteException e) {
          failed++;
          System.err.print(
              ErrorText.render(
                  e.problem(), Views.look(Terminal.Stream.ERR, System.getenv(), operator())));
        }
      }
    }
    if (failed == 0) {
      return ExitCode.OK;
    }
    return failed == names.size() ? ExitCode.FAILED : ExitCode.PARTIAL;
  }

  private void trust(SshFleet fleet, String name, Optional<String> key) {
    ShownKey shown = fleet.scan(name);
    switch (shown.standing()) {
      case KNOWN ->
          System.out.println(name + ": its host key is known (" + shown.key().fingerprint() + ")");
      case UNKNOWN -> {
        System.out.println(
            name + " presents the " + shown.key().type() + " key " + shown.key().fingerprint());
        confirm(name);
        System.out.println(name + ": added to " + fleet.pin(name, shown.key()));
      }
      // Another key is known, or this one is revoked: pinning refuses, and says where and why.
      case CHANGED, REVOKED -> fleet.pin(name, shown.key());
    }
    System.out.println(
        name
            + key.map(text ->
                    fleet.installKey(name, text)
                        ? ": your public key is installed now"
                        : ": your public key was already installed")
                .orElse(": no public key was installed, because ~/.ssh has none"));
  }

  private void confirm(String name) {
    if (yes) {
      return;
    }
    Console console =
        Consoles.terminal()
            .orElseThrow(() ->
                new InputException(
                    "there is no terminal to ask whether this is the host key of " + name,
                    Next.kubegraft("trust --yes " + name)
                        .as("if the fingerprint above is correct")));
    String answer =
        console.readLine(
            "Compare with `cat /etc/ssh/ssh_host_*_key.pub | ssh-keygen -lf -` on"
                + " its console. Add it? (yes/no) ");
    if (answer == null || !answer.strip().toLowerCase(Locale.ROOT).equals("yes")) {
      throw new InputException(
          name + ": its host key was not added", Next.kubegraft("trust " + name));
    }
  }

  /// Empty where there is none and none was asked for: whoever uses an agent may have no file.
  private Optional<String> publicKeyText() {
    Optional<Path> file = Optional.ofNullable(publicKey).or(TrustCommand::firstPublicKey);
    if (file.isEmpty() && ssh.byPassword()) {
      throw new InputException(
          "there is no public key in ~/.ssh to install", Next.here("ssh-keygen -t ed25519"));
    }
    return file.map(TrustCommand::read);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw new InputException(
          "the public key " + file + " can't be read: " + PlainWords.of(e),
          Next.here("ls -l " + Shell.word(file)));
    }
  }

  /// A certificate lies beside its key under such a name; sshd takes none in authorized_keys.
  public static boolean isPublicKey(String name) {
    return name.matches("id_.*\\.pub") && !name.endsWith("-cert.pub");
  }

  private static Optional<Path> firstPublicKey() {
    Path folder = Path.of(System.getProperty("user.home"), ".ssh");
    if (!Files.isDirectory(folder)) {
      return Optional.empty();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> isPublicKey(file.getFileName().toString())).sorted().findFirst();
    } catch (IOException e) {
      throw new InputException(
          folder + " can't be listed: " + PlainWords.of(e),
          Next.here("ls -ld " + Shell.word(folder)));
    }
  }
}
