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
      "Recover from a permanent loss of etcd quorum.",
      "Uses a surviving member or a snapshot. Shows what survived and the plan, and asks"
          + " you to type the host's name."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the cluster works again",
      "2:--plan --detailed-exitcode: recovery is possible",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:partial success: the message shows what failed; run it again to resume",
      "6:failed: run it again",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what survived, and how it can be recovered",
      "  kubegraft recover -i inventory.ini --plan",
      "  # Show the plan, confirm, and apply it",
      "  kubegraft recover -i inventory.ini",
      "  # In a pipeline: recover etcd on k8s-node2; all other members are permanently lost",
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
          "If no member has its data, restore this `kubegraft backup` file instead of a"
              + " snapshot from a host.")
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
