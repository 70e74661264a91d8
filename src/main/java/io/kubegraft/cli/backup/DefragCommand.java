package io.kubegraft.cli.backup;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.DowntimeOption;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.operation.defrag.Defragment;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.Request;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `kubegraft defrag`: etcd gives back the space that it does not use.
@Command(
    name = "defrag",
    description = {
      "Compact and defragment etcd, and clear the NOSPACE alarm.",
      "Shows the plan and asks for confirmation first."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:some members were defragmented: run it again",
      "6:failed: run it again",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show how full each member is, and what would be done",
      "  kubegraft defrag -i inventory.ini --plan",
      "  # Defragment; also works when etcd rejects writes",
      "  kubegraft defrag -i inventory.ini"
    })
public final class DefragCommand implements Callable<Integer>, PlanningCommand {
  @Mixin private DowntimeOption downtime = new DowntimeOption();
  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private RunOptions run = new RunOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty()).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    return new Request(sources.read(), ssh, downtime.policy(), new Defragment());
  }

  @Override
  public Integer call() {
    return doing.carryOut(output, run, this, spec);
  }
}
