package io.kubegraft.cli;

import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.session.Logs;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The program's door.
@Command(
    name = "kubegraft",
    description = {
      "Creates, scales, upgrades and repairs Kubernetes clusters, over SSH, from"
          + " your Ansible inventory.",
      "To try it without a cluster, run ./kubegraft demo in a source checkout."
    },
    mixinStandardHelpOptions = true,
    versionProvider = VersionProvider.class,
    synopsisSubcommandLabel = "COMMAND",
    commandListHeading = "",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success, or there was nothing to do",
      "1:a bug in kubegraft, or standard output can't be written (a full disk)",
      "2:plan or --plan with --detailed-exitcode: there are changes; check: --fix can fix"
          + " every problem; certs --expiring: some need renewal",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused, and nothing was changed: the plan is refused, the cluster can't be read,"
          + " another run is active, or the state directory is not writable. status: something is"
          + " unhealthy or unfinished",
      "5:partial success: some hosts failed or were skipped. plan: some hosts are skipped",
      "6:failed: no host succeeded",
      "7:stopped by --until or --pause; nothing failed",
      "130:Ctrl-C: running steps finished and no new ones started; a second Ctrl-C also"
          + " aborts the running steps",
      "129, 143:the same, for a closed terminal or SIGTERM"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would change, in order, and why",
      "  kubegraft plan -i inventory.ini",
      "  # Apply the changes, and verify the result",
      "  kubegraft apply -i inventory.ini",
      "  # Show the cluster's health",
      "  kubegraft status -i inventory.ini"
    })
public final class Main implements Runnable {
  private static final List<Class<?>> COMMANDS = CommandGroup.allCommands();

  /// They describe all commands.
  private static final List<Class<?>> OF_ALL =
      List.of(CompletionCommand.class, ManPagesCommand.class);

  private Main() {}

  public static void main(String[] args) {
    Logs.quiet();
    System.exit(Problems.ended(commandLineFor(args).execute(args)));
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

  static CommandLine commandLineFor(String[] args) {
    return commandLine(needed(args));
  }

  static CommandLine commandLine() {
    return commandLine(COMMANDS);
  }

  private static CommandLine commandLine(List<Class<?>> commands) {
    CommandLine commandLine = new CommandLine(new Main());
    commands.forEach(commandLine::addSubcommand);
    RenamedOptions.install(commandLine);
    commandLine
        .getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::render);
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
    commandLine().usage(System.out);
  }
}
