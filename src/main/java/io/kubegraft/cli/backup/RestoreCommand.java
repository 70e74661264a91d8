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
      "Take the cluster back to the time of a backup, whether it works or not. The present is saved in a backup first.",
      "Shows what would vanish and return, and asks for the cluster's name."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the cluster is as it was then",
      "2:--plan --detailed-exitcode: there is something to do",
      "3:the inventory or the command line is wrong; no host was contacted",
      "4:refused, or the backup can't be opened: nothing was changed",
      "5:partly done: the message shows what is left",
      "6:failed: run it again",
      "129, 130, 143:interrupted (the terminal went away, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would vanish and return",
      "  kubegraft restore backups/FILE.tar.gpg -i inventory.ini --plan",
      "  # Do it, also after an interrupted run",
      "  kubegraft restore backups/FILE.tar.gpg -i inventory.ini"
    })
public final class RestoreCommand implements Callable<Integer>, PlanningCommand {
  @Parameters(paramLabel = "FILE", description = "A file of `kubegraft backup`.")
  private Path file = Path.of("");

  @Mixin private ConfirmOptions run = new ConfirmOptions();
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();

  @Option(
      names = "--into",
      paramLabel = "FOLDER",
      description = "Where the backup of the present goes (default: beside FILE).")
  private Optional<Path> folder = Optional.empty();

  @Option(
      names = "--no-undo",
      description = "Make no backup of the present. The members' data are still moved aside.")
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
