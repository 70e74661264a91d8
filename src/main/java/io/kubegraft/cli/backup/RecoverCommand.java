package io.kubegraft.cli.backup;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.ConfirmOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.recover.Recover;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.Request;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `kubegraft recover`: a cluster that has lost its quorum for good goes on with what is left.
@Command(
    name = "recover",
    description = {
      "Recover a cluster whose etcd has lost its quorum for good: from a surviving member, or from"
          + " a snapshot.",
      "Shows what is left and the plan, and asks for the name of the host first."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the cluster works again",
      "2:--plan --detailed-exitcode: there is a way",
      "3:the inventory or the command line is wrong; no host was contacted",
      "4:refused: nothing was changed",
      "5:partly done: the message shows what failed; run it again",
      "6:failed: run it again",
      "129, 130, 143:interrupted (the terminal went away, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what is left, and which way is open",
      "  kubegraft recover -i inventory.ini --plan",
      "  # Show it, ask, and do it",
      "  kubegraft recover -i inventory.ini",
      "  # In a pipeline: etcd will live on k8s-node2, all others are off for good",
      "  kubegraft recover -i inventory.ini --confirm k8s-node2"
    })
public final class RecoverCommand implements Callable<Integer>, PlanningCommand {
  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Mixin private ConfirmOptions run = new ConfirmOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();

  @Option(
      names = "--backup",
      paramLabel = "FILE",
      description =
          "If no member's data are left, restore this file of `kubegraft backup`, and no snapshot of a host.")
  private Optional<Path> backup = Optional.empty();

  @Mixin private BackupKeyOptions keys = new BackupKeyOptions();
  @Mixin private RotatedOption rotated = new RotatedOption();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty()).changingBy(CommandLineText.planned(spec));
  }

  @Override
  public Request request() {
    Inventory inventory = sources.read();
    Optional<BackupKey> key = backup.map(keys::toOpen);
    return new Request(
        inventory,
        ssh,
        WorkloadPolicy.DEFAULT,
        new Recover(
            backup.map(file -> rotated.fit(file, key.orElseThrow())),
            key,
            sources.operator(ssh, Optional.empty())));
  }

  @Override
  public Integer call() {
    return doing.carryOut(output, run, this, spec);
  }
}
