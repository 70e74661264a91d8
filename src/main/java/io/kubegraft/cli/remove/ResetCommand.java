package io.kubegraft.cli.remove;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.ConfirmOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.operation.reset.Reset;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.Request;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `kubegraft reset`: removes a cluster from all hosts of the inventory.
@Command(
    name = "reset",
    description = {
      "Destroy the cluster: remove it from all its hosts.",
      "Works whether the cluster is up or down. Shows what would be lost, and asks you to type the cluster's name with its ID. Takes an etcd snapshot first, if a member responds. Refuses if a host is unreachable or belongs to another cluster."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the cluster was destroyed, or there was nothing to do",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:some hosts were reset, others failed",
      "6:no host was reset",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would be lost",
      "  kubegraft reset -i inventory.ini --plan",
      "  # Without a prompt, using the name and ID from the plan",
      "  kubegraft reset -i inventory.ini --confirm cluster.local-15642168"
    })
public final class ResetCommand implements Callable<Integer>, PlanningCommand {
  @Option(
      names = "--no-snapshot",
      description = "Don't take an etcd snapshot first, for example if the disk is full.")
  private boolean noSnapshot;

  @Mixin private ConfirmOptions run = new ConfirmOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();
  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty()).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    return new Request(sources.read(), ssh, WorkloadPolicy.DEFAULT, new Reset(!noSnapshot));
  }

  @Override
  public Integer call() {
    return doing.carryOut(output, run, this, spec);
  }
}
