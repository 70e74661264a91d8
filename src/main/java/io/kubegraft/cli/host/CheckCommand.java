package io.kubegraft.cli.host;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.OptionalInventory;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.operation.check.Check;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.view.CheckText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `kubegraft check`: are these hosts fit to become workers?
@Command(
    name = "check",
    description = "Run preflight checks on hosts, and optionally fix them.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every host is ready to join, or already in this cluster",
      "2:--fix can fix every problem",
      "3:invalid inventory or command line; no host was contacted",
      "5:some hosts failed the checks or are unreachable",
      "6:all hosts failed the checks or are unreachable"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Can this inventory host join?",
      "  kubegraft check -i inventory.ini k8s-node6",
      "  # Fix what can be fixed",
      "  kubegraft check -i inventory.ini --fix k8s-node6",
      "  # A host that is not in any inventory yet",
      "  kubegraft check -u ubuntu -b 192.0.2.16"
    })
public final class CheckCommand implements Callable<Integer>, InventoryCommand {
  @Mixin private OptionalInventory inventoryOptions = new OptionalInventory();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Parameters(
      arity = "0..*",
      paramLabel = "HOST",
      description =
          "Names or patterns from the inventory; without -i, names or addresses"
              + " as for ssh. Default: all hosts of the inventory.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--fix",
      description =
          "Fix the problems that need no reboot, on the named HOSTs. A node that is in service"
              + " is never changed.")
  private boolean fix;

  @Override
  public Operator operator() {
    return inventoryOptions.operator(ssh);
  }

  @Override
  public Integer call() {
    // An inventory lists the cluster's own nodes: "all of them" is no host to mend.
    if (fix && hosts.isEmpty()) {
      throw new InputException(
          "--fix changes hosts: name them", Next.kubegraft("check --fix HOST"));
    }
    Inventory inventory = inventoryOptions.read(hosts);
    List<String> names =
        hosts.isEmpty() ? all(inventory) : inventoryOptions.select(inventory, hosts);
    Map<String, CheckText.HostCheck> results = Check.hosts(inventory, ssh, names, fix);
    output.print(format ->
        switch (format) {
          case TEXT ->
              CheckText.render(
                  results, Views.look(Terminal.Stream.OUT, System.getenv(), operator()));
          case JSON -> CheckText.json(results, operator());
        });
    return exitCode(results);
  }

  /// But for those without a role that can't be logged in to, such as `localhost`.
  private List<String> all(Inventory inventory) {
    Map<String, InventoryException> skipped = new LinkedHashMap<>(ssh.unusable(inventory));
    skipped.keySet().removeIf(host -> !inventory.roles(host).isEmpty());
    if (skipped.size() == inventory.hosts().size()) {
      return inventory.hosts();
    }
    skipped.forEach(
        (host, why) -> System.err.println("Note: " + host + " is not checked: " + why.problem()));
    return inventory.hosts().stream().filter(host -> !skipped.containsKey(host)).toList();
  }

  private static int exitCode(Map<String, CheckText.HostCheck> results) {
    long bad = results.values().stream().filter(check -> !check.passable()).count();
    if (bad > 0) {
      return bad == results.size() ? ExitCode.FAILED : ExitCode.PARTIAL;
    }
    boolean mendable = results.values().stream().anyMatch(check -> !check.fit());
    return mendable ? ExitCode.CHANGES : ExitCode.OK;
  }
}
