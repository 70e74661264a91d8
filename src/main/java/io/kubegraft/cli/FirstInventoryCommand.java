package io.kubegraft.cli;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.OptionalInventory;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.DeskView;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.NamedHosts;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.view.cluster.InventoryText;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `kubegraft inventory`: writes an inventory from the live cluster, for whoever has none. Changes
/// nothing.
@Command(
    name = "inventory",
    description = "Generate an inventory from a live cluster.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the inventory was written",
      "3:invalid command line; no host was contacted",
      "4:the cluster can't be read"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Read the cluster over SSH, through one of its control planes",
      "  kubegraft inventory 192.0.2.11 -u ubuntu -b > new.ini",
      "  # Without SSH, from your kubeconfig ($KUBECONFIG, else ~/.kube/config)",
      "  kubegraft inventory > new.ini",
      "  # With the SSH settings that an inventory has for this host",
      "  kubegraft inventory -i hosts.ini k8s-node1 > new.ini"
    })
final class FirstInventoryCommand implements Callable<Integer>, InventoryCommand {
  @Mixin private OptionalInventory inventoryOptions = new OptionalInventory();
  @Mixin private SshOptions ssh = new SshOptions();

  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description =
          "Read the cluster with this kubeconfig instead of over SSH (default without HOST:"
              + " $KUBECONFIG, else ~/.kube/config). Hosts that ~/.ssh/config lists by name are"
              + " written without an address.")
  private Optional<Path> kubeconfig = Optional.empty();

  @Parameters(
      arity = "0..1",
      paramLabel = "HOST",
      description = "A control plane to log in to: its name or address, as for ssh.")
  private String host = "";

  @Override
  public Operator operator() {
    return inventoryOptions.operator(ssh);
  }

  @Override
  public Integer call() throws IOException {
    if (host.isEmpty() || kubeconfig.isPresent()) {
      System.out.print(fromDesk());
      return ExitCode.OK;
    }
    List<String> named = List.of(host);
    Inventory inventory = inventoryOptions.read(named);
    String name = inventoryOptions.select(inventory, named).getFirst();
    try (Fleet fleet = ssh.fleet(inventory, List.of(name));
        LiveCluster cluster = LiveCluster.on(fleet.host(name))) {
      Operator.Login login = ssh.byHand(inventory).getOrDefault(name, Operator.Login.PLAIN);
      System.out.print(InventoryText.of(cluster.read(), login));
    }
    return ExitCode.OK;
  }

  private String fromDesk() throws IOException {
    if (!host.isEmpty()) {
      throw new InputException(
          "both a host to log in to and a kubeconfig were given",
          Next.here("kubegraft inventory " + Shell.word(host))
              .then(Next.here("kubegraft inventory --kubeconfig FILE").as("or this")));
    }
    Path home = Path.of(System.getProperty("user.home"));
    Path file =
        kubeconfig
            .or(() ->
                Optional.ofNullable(System.getenv("KUBECONFIG"))
                    .filter(paths -> !paths.isBlank())
                    .map(paths -> Path.of(paths.split(File.pathSeparator)[0])))
            .orElse(home.resolve(".kube/config"));
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new InputException(
          (Files.exists(file)
                  ? "the kubeconfig "
                      + file
                      + " can't be read (it is a directory, or permission is denied)"
                  : "there is no kubeconfig " + file)
              + ", and no host was named",
          Next.here("kubegraft inventory HOST").as("logs in to a control plane"));
    }
    DeskView seen = DeskView.through(file);
    Map<String, String> members = new LinkedHashMap<>();
    seen.etcd().forEach(address -> members.put(address, address));
    // Its login is what the options say, whichever host it is.
    String any = seen.nodes().getFirst().name();
    return InventoryText.of(
        seen.nodes(),
        members,
        ssh.byHand(inventoryOptions.read(List.of(any))).getOrDefault(any, Operator.Login.PLAIN),
        NamedHosts.in(home.resolve(".ssh/config")));
  }
}
