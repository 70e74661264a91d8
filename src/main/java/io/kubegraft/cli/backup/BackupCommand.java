package io.kubegraft.cli.backup;

import io.kubegraft.backup.BackupFolder;
import io.kubegraft.backup.BackupKey;
import io.kubegraft.backup.BackupReader;
import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.cli.option.TurnOptions;
import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.backup.BackUp;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Request;
import io.kubegraft.view.cluster.BackupText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `kubegraft backup`: one encrypted file with all that a total loss needs.
@Command(
    name = "backup",
    description = {
      "Write an encrypted backup, and test-restore it.",
      "The backup is one file on this machine, with etcd's data and the control planes'"
          + " keys and configuration. The cluster is not changed, so there is no prompt."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the backup was written and test-restored; --verify: it is intact",
      "2:--plan --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused; --verify: it is corrupt, or can't be opened",
      "5:the backup was written, without the files of some hosts",
      "6:failed: no older backup was deleted",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Prompt for a password",
      "  kubegraft backup --into backups -i inventory.ini",
      "  # Nightly, encrypted to a public key",
      "  kubegraft backup --into backups --keep 14 --recipient ops.asc -i inventory.ini",
      "  # Check a backup, and show its contents",
      "  kubegraft backup --verify backups/FILE.tar.gpg"
    })
public final class BackupCommand implements Callable<Integer>, PlanningCommand {
  @Option(names = "--into", paramLabel = "DIR", description = "Write the backup to this directory.")
  private Optional<Path> folder = Optional.empty();

  @Option(
      names = "--keep",
      paramLabel = "N",
      converter = SshOptions.WholeNumber.class,
      description =
          "Afterwards, delete all but the newest N backups of this cluster in that directory.")
  private Optional<Integer> keep = Optional.empty();

  @Option(
      names = "--recipient",
      paramLabel = "FILE",
      description =
          "Encrypt to the public keys in this file (from `gpg --export`) instead of with a"
              + " password. Repeatable.")
  private List<Path> recipients = List.of();

  @Option(
      names = "--verify",
      paramLabel = "FILE",
      description = "Check the integrity of this backup, and show its contents. Needs no cluster.")
  private Optional<Path> verified = Optional.empty();

  @Mixin private BackupKeyOptions keys = new BackupKeyOptions();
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
    Path into =
        folder.orElseThrow(() ->
            new InputException(
                "specify where to write the backup (--into DIR), or which one to check (--verify FILE)",
                Next.kubegraft("backup --into backups")));
    keep.ifPresent(count -> TurnOptions.positive("--keep", count));
    BackupFolder.room(into);
    Inventory inventory = sources.read();
    // A plan needs no password, and the run of a saved plan asks when it begins.
    if (doing.planOnly()) {
      return new Request(
          inventory,
          ssh,
          WorkloadPolicy.DEFAULT,
          new BackUp(into, keep, () -> keys.toWrite(recipients)));
    }
    BackupKey key = keys.toWrite(recipients);
    return new Request(inventory, ssh, WorkloadPolicy.DEFAULT, new BackUp(into, keep, () -> key));
  }

  @Override
  public Integer call() {
    if (verified.isEmpty()) {
      return doing.carryOut(output, run, this, spec);
    }
    if (folder.isPresent() || keep.isPresent() || !recipients.isEmpty()) {
      throw new InputException(
          "--verify only reads an existing backup; a new one is always test-restored",
          Next.words("omit --verify, or --into, --keep and --recipient"));
    }
    BackupContents backup = BackupReader.inspect(verified.get(), keys.toOpen(verified.get()));
    output.print(format ->
        switch (format) {
          case TEXT ->
              BackupText.render(
                  backup, Views.look(Terminal.Stream.OUT, System.getenv(), Operator.unknown()));
          case JSON -> BackupText.json(backup);
        });
    return ExitCode.OK;
  }
}
