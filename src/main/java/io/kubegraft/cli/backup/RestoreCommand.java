package io.kubegraft.cli.backup;

import io.kubegraft.backup.BackupFolder;
import io.kubegraft.backup.BackupKey;
import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.ConfirmOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.backup.Restore;
import io.kubegraft.plan.backup.BackupPlan;
import io.kubegraft.plan.backup.RestoreRequest;
import io.kubegraft.plan.etcd.BackupFit;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.session.Request;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `kubegraft restore FILE`: the whole cluster goes back to the time of a backup.
@Command(
    name = "restore",
    description = {
      "Restore the cluster from a backup.",
      "Works whether the cluster is up or down, and backs up the current state first. Shows"
          + " which objects would be lost or come back, and asks you to type the cluster's name."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the cluster was restored",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused, or the backup can't be opened: nothing was changed",
      "5:partial success: the message shows what remains",
      "6:failed: run it again",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show which objects would be lost or come back",
      "  kubegraft restore backups/FILE.tar.gpg -i inventory.ini --plan",
      "  # Apply it, or resume an interrupted run",
      "  kubegraft restore backups/FILE.tar.gpg -i inventory.ini"
    })
public final class RestoreCommand implements Callable<Integer>, PlanningCommand {
  @Parameters(paramLabel = "FILE", description = "A file written by `kubegraft backup`.")
  private Path file = Path.of("");

  @Mixin private ConfirmOptions run = new ConfirmOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();

  @Option(
      names = "--into",
      paramLabel = "DIR",
      description = "Directory for the backup of the current state (default: that of FILE).")
  private Optional<Path> folder = Optional.empty();

  @Option(
      names = "--no-undo",
      description = "Don't back up the current state. The members' data is still moved aside.")
  private boolean noUndo;

  @Mixin private BackupKeyOptions keys = new BackupKeyOptions();
  @Mixin private RotatedOption rotated = new RotatedOption();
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
    Inventory inventory = sources.read();
    BackupKey key = keys.toOpen(file);
    return new Request(
        inventory,
        ssh,
        WorkloadPolicy.DEFAULT,
        new Restore(
            wanted(rotated.fit(file, key)),
            key,
            run.yes(),
            undo ->
                Next.kubegraft("restore " + Shell.word(undo) + keys.words())
                    .as("only to undo this restore")));
  }

  @Override
  public Integer call() {
    return doing.carryOut(output, run, this, spec);
  }

  private RestoreRequest wanted(BackupFit fit) {
    String stamp = BackupFolder.stamp(Instant.now());
    BackupFolder undo =
        new BackupFolder(
            folder.orElse(file.resolveSibling("")).toAbsolutePath(),
            BackupPlan.series(fit.backup().manifest().cluster(), "before-restore"));
    return new RestoreRequest(
        fit,
        stamp,
        Optional.of(
                new RestoreRequest.Undo(
                    undo.folder().toString(), undo.series(), undo.file(stamp).toString()))
            .filter(_ -> !noUndo));
  }
}
