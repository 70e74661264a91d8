package io.kubegraft.cli.remove;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.GrowingOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.cli.option.StageOption;
import io.kubegraft.cli.option.TrialOption;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.LiveRoles;
import io.kubegraft.operation.replace.Replace;
import io.kubegraft.operation.replace.ReplaceInPlace;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Request;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `kubegraft replace OLD NEW`: one host takes the place of another.
@Command(
    name = "replace",
    description = {
      "Replace a host with another, or rebuild its etcd member.",
      "Adds NEW first if OLD is healthy, and removes OLD first if it is not.",
      "Shows the plan and asks for confirmation first."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success, or there was nothing to do",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:partial success",
      "6:nothing was done",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Replace a control plane; both hosts are in the inventory",
      "  kubegraft replace k8s-node1 k8s-node7 -i inventory.ini",
      "  # Replace a host that is dead",
      "  kubegraft replace k8s-node1 k8s-node7 --offline -i inventory.ini",
      "  # Rejoin a host that was reinstalled under its old name",
      "  kubegraft replace k8s-node1 k8s-node1 --offline -i inventory.ini"
    })
public final class ReplaceCommand implements Callable<Integer>, PlanningCommand {
  @Parameters(index = "0", paramLabel = "OLD", description = "The host to remove.")
  private String old = "";

  @Parameters(
      index = "1",
      paramLabel = "NEW",
      description =
          "The host to add: in the inventory's groups, and not in the cluster yet. Or OLD"
              + " itself, if it was reinstalled or its etcd member's data is lost, corrupt or"
              + " inconsistent.")
  private String newcomer = "";

  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private GrowingOptions run = new GrowingOptions();
  @Mixin private LeavingOptions leaving = new LeavingOptions();
  @Mixin private TrialOption trial = new TrialOption();
  @Mixin private StageOption stage = new StageOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty()).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    RemovalRequest leaver = leaving.leavers(List.of(old), RemovalRequest.Part.ALL, true);
    Inventory inventory = sources.read();
    if (!LiveRoles.areNeeded(inventory)
        && ClusterSpec.of(inventory).host(newcomer).filter(it -> !it.roles().isEmpty()).isEmpty()) {
      throw new InputException(
          newcomer + " is not in the inventory, or in none of its groups",
          Next.edit("the inventory", "add " + newcomer + " to the groups of " + old));
    }
    Scope.Accepted accepted =
        new Scope.Accepted(leaving.acceptEven(), false, Set.of(), trial.skipped());
    Replace replace = new Replace(leaver, newcomer, accepted);
    return new Request(
        inventory,
        ssh,
        leaving.policy(),
        stage.of(
            old.equals(newcomer) && !leaver.offline() ? new ReplaceInPlace(replace) : replace,
            this));
  }

  @Override
  public Integer call() {
    return leaving.carryOut(output, run, this, spec);
  }
}
