package io.kubegraft.cli;

import io.kubegraft.cli.backup.BackupCommand;
import io.kubegraft.cli.backup.DefragCommand;
import io.kubegraft.cli.backup.RecoverCommand;
import io.kubegraft.cli.backup.RestoreCommand;
import io.kubegraft.cli.certificates.CertsCommand;
import io.kubegraft.cli.host.CheckCommand;
import io.kubegraft.cli.host.RebootCommand;
import io.kubegraft.cli.host.TrustCommand;
import io.kubegraft.cli.host.VerifyCommand;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.remove.RemoveCommand;
import io.kubegraft.cli.remove.ReplaceCommand;
import io.kubegraft.cli.runs.RunsCommand;
import io.kubegraft.cli.upgrade.FetchCommand;
import io.kubegraft.cli.upgrade.UpgradeCommand;
import io.kubegraft.session.Logs;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// The program's door.
@Command(
    name = "kubegraft",
    description = {
      "Adds, removes, replaces and upgrades the nodes of live Kubernetes clusters, over SSH, from"
          + " your Ansible inventory.",
      "Without a cluster: ./kubegraft demo, in a checkout of the sources, creates one and grows it."
    },
    mixinStandardHelpOptions = true,
    versionProvider = VersionProvider.class,
    synopsisSubcommandLabel = "COMMAND",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:everything was done, or there was nothing to do",
      "1:a bug in kubegraft, or standard output can't be written (a full disk)",
      "2:--detailed-exitcode with plan or --plan: there is"
          + " something to do; check: --fix can fix everything that is wrong; certs --expiring: some must be renewed",
      "3:the inventory or the command line is wrong; no host was contacted",
      "4:refused: the plan is refused, the cluster can't be read, another run is"
          + " active, or the state folder can't be written; nothing was changed. status:"
          + " something is not healthy or not finished",
      "5:partly done: some hosts are done, others failed or were left out. plan:"
          + " some hosts are left out",
      "6:failed: no host is done",
      "7:stopped by --until or --pause; nothing has failed",
      "130:Ctrl-C: the current steps were finished and no others were started; a"
          + " second Ctrl-C stops the current steps, too",
      "129, 143:the same, when the terminal was closed, or for SIGTERM"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would change, in order, and why",
      "  kubegraft plan -i inventory.ini",
      "  # Change the cluster, and check the result",
      "  kubegraft apply -i inventory.ini",
      "  # Show the cluster as it is",
      "  kubegraft status -i inventory.ini"
    })
public final class Main implements Runnable {
  private static final List<Class<?>> COMMANDS =
      List.of(
          PlanCommand.class,
          ApplyCommand.class,
          RemoveCommand.class,
          ReplaceCommand.class,
          RecoverCommand.class,
          EndpointCommand.class,
          UpgradeCommand.class,
          CertsCommand.class,
          BackupCommand.class,
          RestoreCommand.class,
          DefragCommand.class,
          RebootCommand.class,
          StatusCommand.class,
          VerifyCommand.class,
          DiagramCommand.class,
          CheckCommand.class,
          FirstInventoryCommand.class,
          TrustCommand.class,
          FetchCommand.class,
          RunsCommand.class,
          ServeCommand.class,
          ExplainCommand.class,
          CompletionCommand.class,
          ManPagesCommand.class);

  /// They describe all commands.
  private static final List<Class<?>> OF_ALL =
      List.of(CompletionCommand.class, ManPagesCommand.class);

  private Main() {}

  public static void main(String[] args) {
    Logs.quiet();
    System.exit(Problems.ended(commandLine(needed(args)).execute(args)));
  }

  /// To read the options of all commands takes longer than the JVM's own start.
  private static List<Class<?>> needed(String[] args) {
    List<Class<?>> named =
        COMMANDS.stream()
            .filter(command ->
                args.length > 0
                    && !OF_ALL.contains(command)
                    && Objects.requireNonNull(command.getAnnotation(Command.class))
                        .name()
                        .equals(args[0]))
            .toList();
    return named.isEmpty() ? COMMANDS : named;
  }

  static CommandLine commandLine() {
    return commandLine(COMMANDS);
  }

  private static CommandLine commandLine(List<Class<?>> commands) {
    CommandLine commandLine = new CommandLine(new Main());
    commands.forEach(commandLine::addSubcommand);
    // `-e @vars.yml` is Ansible's, and no file of arguments.
    commandLine.setExpandAtFiles(false);
    commandLine.setExecutionExceptionHandler(new Problems());
    commandLine.setParameterExceptionHandler(new Mistyped(new Problems()));
    commandLine.setExecutionStrategy(parsed -> {
      Mistyped.refuseUnknownCommand(parsed);
      CommandLineText.remember(parsed);
      return new CommandLine.RunLast().execute(parsed);
    });
    return commandLine;
  }

  @Override
  public void run() {
    CommandLine.usage(this, System.out);
  }
}
