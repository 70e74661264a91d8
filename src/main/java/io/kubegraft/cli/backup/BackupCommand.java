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
      "Write etcd's data, and the keys and settings of the control planes, into one encrypted file on this machine. It counts only after a trial restore.",
      "Changes nothing in the cluster, and asks for no confirmation."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the backup is made and tried; --verify: it is whole",
      "2:--plan --detailed-exitcode: there is something to do",
      "3:the inventory or the command line is wrong; no host was contacted",
      "4:refused; --verify: it is damaged, or can't be opened",
      "5:the backup is made, without the files of some hosts",
      "6:failed: no older backup was deleted",
      "129, 130, 143:interrupted (the terminal went away, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # With a password that is asked for",
      "  kubegraft backup --into backups -i inventory.ini",
      "  # Every night, for a public key",
      "  kubegraft backup --into backups --keep 14 --recipient ops.asc -i inventory.ini",
      "  # Is it whole, and what is in it",
      "  kubegraft backup --verify backups/FILE.tar.gpg"
    })
public final class BackupCommand implements Callable<Integer>, PlanningCommand {
  @Option(
      names = "--into",
      paramLabel = "FOLDER",
      description = "Write the backup into this folder.")
  private Optional<Path> folder = Optional.empty();

  @Option(
      names = "--keep",
      paramLabel = "N",
      converter = SshOptions.WholeNumber.class,
      description = "Afterwards delete all but the newest N backups of this cluster there.")
  private Optional<Integer> keep = Optional.empty();

  @Option(
      names = "--recipient",
      paramLabel = "FILE",
      description =
          "Encrypt for the public keys in this file, as `gpg --export` writes it, and not with a password. May be given more than once.")
  private List<Path> recipients = List.of();

  @Option(
      names = "--verify",
      paramLabel = "FILE",
      description = "Read this backup to its end, and show what is in it. Needs no cluster.")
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
                "say where the backup goes (--into FOLDER), or which one to check (--verify FILE)",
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
          "--verify only reads a backup; a new one is always tried",
          Next.words("leave out --verify, or --into, --keep and --recipient"));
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
