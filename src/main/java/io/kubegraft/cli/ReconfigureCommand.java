package io.kubegraft.cli;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.DrainOptions;
import io.kubegraft.cli.option.InventoryOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.inventory.ClosestWord;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.LiveRoles;
import io.kubegraft.inventory.Setting;
import io.kubegraft.operation.reconfigure.ReconfigureCluster;
import io.kubegraft.plan.reconfigure.ReconfigureRequest;
import io.kubegraft.plan.settings.SettingsScope;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Request;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `kubegraft reconfigure`: applies the inventory's settings to a live cluster.
@Command(
    name = "reconfigure",
    description = {
      "Change the settings of a live cluster.",
      "Compares the variables that the inventory sets with the cluster, and leaves all others alone. One host"
          + " tries each change first, and rolls back by itself unless kubegraft verifies it.",
      "Shows the plan and asks for confirmation first."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success, or there was nothing to do",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:some hosts succeeded, others failed or were skipped",
      "6:no host succeeded",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show live and wanted values, and what restarts",
      "  kubegraft reconfigure -i inventory.ini --plan",
      "  # Apply one variable to one host",
      "  kubegraft reconfigure -i inventory.ini --only kubelet_max_pods -l node4",
      "  # Undo the last change",
      "  kubegraft reconfigure -i inventory.ini --rollback"
    })
final class ReconfigureCommand implements Callable<Integer>, PlanningCommand {
  @Option(
      names = "--only",
      paramLabel = "VARIABLE",
      arity = "1..*",
      split = ",",
      description = "Apply only these inventory variables.")
  private List<String> only = List.of();

  @Option(names = "--rollback", description = "Undo the last change, whatever the inventory says.")
  private boolean rollback;

  @Mixin private DrainOptions draining = new DrainOptions();
  @Mixin private InventoryOptions inventory = new InventoryOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private RunOptions run = new RunOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Operator operator() {
    return inventory.operator(ssh).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    Set<Setting> settings =
        only.stream().map(ReconfigureCommand::setting).collect(Collectors.toSet());
    Inventory read = inventory.read();
    ReconfigureCluster operation =
        new ReconfigureCluster(
            new ReconfigureRequest(
                read,
                new SettingsScope(inventory.selected(read), settings, rollback),
                draining.eviction()));
    if (!LiveRoles.areNeeded(read)) {
      // Finds malformed values before any host is contacted.
      ClusterSpec.of(read).hosts().stream()
          .filter(host -> !host.roles().isEmpty())
          .forEach(operation::desired);
    }
    return new Request(read, ssh, draining.policy(), operation);
  }

  private static Setting setting(String variable) {
    Next plan = Next.kubegraft("reconfigure --plan").as("shows the variables that differ");
    Setting setting =
        Setting.named(variable)
            .orElseThrow(() ->
                new InputException(
                    "--only: reconfigure knows no variable "
                        + variable
                        + ClosestWord.to(
                                variable,
                                Stream.of(Setting.values()).map(Setting::variable).toList())
                            .map(it -> "; did you mean " + it + "?")
                            .orElse(""),
                    plan));
    return switch (setting.mutability()) {
      case BY_RECONFIGURE -> setting;
      case BY_UPGRADE ->
          throw new InputException(
              "--only: " + variable + " is changed by an upgrade",
              Next.kubegraft("upgrade --plan"));
      case FIXED ->
          throw new InputException(
              "--only: "
                  + variable
                  + " can't be changed in a live cluster: its pods, Services or certificates depend on it",
              plan);
      case MUTABLE ->
          throw new InputException(
              "--only: reconfigure does not change "
                  + variable
                  + "; use Kubespray, or change it by hand",
              plan);
    };
  }

  @Override
  public Integer call() {
    return doing.carryOut(output, run, this, spec);
  }
}
