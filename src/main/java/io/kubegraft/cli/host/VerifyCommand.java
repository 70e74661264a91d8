package io.kubegraft.cli.host;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.Inventories;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.verify.Verifying;
import io.kubegraft.plan.trial.Verification;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.session.Session;
import io.kubegraft.view.cluster.VerifyText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `kubegraft verify`: the trial that new nodes pass, for nodes in service.
@Command(
    name = "verify",
    description = {
      "Smoke-test nodes, and check that the cluster works.",
      "A pod on each node resolves a name and connects to the API and to pods on other"
          + " nodes, including with a full-size packet. Every API server connects to the kubelet."
          + " The pods are deleted afterwards.",
      "It also runs the cluster checks of a disruptive run: tokens, logs, aggregated APIs, webhooks,"
          + " the endpoint, the scheduler, the controller manager, leases, DNS and workloads."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no node is worse than its peers (a check that fails on all nodes is only a note)",
      "3:invalid inventory or command line; no host was contacted",
      "4:a node or the control plane failed, the cluster can't be read or rejects the pods, or a run is active",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # All nodes",
      "  kubegraft verify -i inventory.ini",
      "  # One node, compared with a peer",
      "  kubegraft verify k8s-node6 -i inventory.ini"
    })
public final class VerifyCommand implements Callable<Integer>, InventoryCommand {
  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Parameters(
      arity = "0..*",
      paramLabel = "HOST",
      description = "Names or patterns from the inventory. Default: all nodes.")
  private List<String> hosts = new ArrayList<>();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty());
  }

  @Override
  public Integer call() {
    Inventory inventory = sources.read();
    Set<String> named = Inventories.select(inventory, "", hosts);
    try (Session session = Session.open(inventory, ssh)) {
      return new Verifying(session).of(named).map(this::show).orElse(ExitCode.INTERRUPTED);
    }
  }

  private int show(Verification found) {
    output.print(format ->
        switch (format) {
          case TEXT ->
              VerifyText.render(
                  found, Views.look(Terminal.Stream.OUT, System.getenv(), operator()));
          case JSON -> VerifyText.json(found);
        });
    return found.passed() ? ExitCode.OK : ExitCode.REFUSED;
  }
}
