package io.kubegraft.cli;

import io.kubegraft.cli.backup.BackupCommand;
import io.kubegraft.cli.backup.DefragCommand;
import io.kubegraft.cli.backup.RecoverCommand;
import io.kubegraft.cli.backup.RestoreCommand;
import io.kubegraft.cli.certificates.CertsCommand;
import io.kubegraft.cli.certificates.KubeconfigCommand;
import io.kubegraft.cli.host.CheckCommand;
import io.kubegraft.cli.host.RebootCommand;
import io.kubegraft.cli.host.TrustCommand;
import io.kubegraft.cli.host.VerifyCommand;
import io.kubegraft.cli.remove.RemoveCommand;
import io.kubegraft.cli.remove.ReplaceCommand;
import io.kubegraft.cli.remove.ResetCommand;
import io.kubegraft.cli.runs.RunsCommand;
import io.kubegraft.cli.upgrade.FetchCommand;
import io.kubegraft.cli.upgrade.UpgradeCommand;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/// All commands, under their headings in `kubegraft --help`.
enum CommandGroup {
  NODES(
      "Create and scale a cluster",
      List.of(
          CreateCommand.class,
          PlanCommand.class,
          ApplyCommand.class,
          RemoveCommand.class,
          ReplaceCommand.class,
          EndpointCommand.class,
          ResetCommand.class)),
  MAINTENANCE(
      "Maintain the cluster",
      List.of(
          UpgradeCommand.class,
          FetchCommand.class,
          ReconfigureCommand.class,
          RebootCommand.class,
          CertsCommand.class,
          DefragCommand.class)),
  RECOVERY(
      "Back up and recover",
      List.of(BackupCommand.class, RestoreCommand.class, RecoverCommand.class)),
  INSPECTION(
      "Inspect",
      List.of(
          StatusCommand.class,
          VerifyCommand.class,
          DiagramCommand.class,
          RunsCommand.class,
          ServeCommand.class,
          ExplainCommand.class)),
  SETUP(
      "Set up",
      List.of(
          FirstInventoryCommand.class,
          KubeconfigCommand.class,
          TrustCommand.class,
          CheckCommand.class,
          CompletionCommand.class,
          ManPagesCommand.class));

  private final String heading;

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<Class<?>> commands;

  CommandGroup(String heading, List<Class<?>> commands) {
    this.heading = heading;
    this.commands = commands;
  }

  static List<Class<?>> allCommands() {
    return Stream.of(values()).flatMap(group -> group.commands.stream()).toList();
  }

  /// Replaces picocli's flat list, with the first line of each command's description.
  static String render(CommandLine.Help help) {
    StringBuilder text = new StringBuilder();
    for (CommandGroup group : values()) {
      text.append("%n%s:%n".formatted(group.heading));
      help.subcommands().values().stream()
          .map(CommandLine.Help::commandSpec)
          .filter(command -> group.commands.contains(command.userObject().getClass()))
          .forEach(command ->
              text.append(
                  "  %-11s %s%n"
                      .formatted(command.name(), command.usageMessage().description()[0])));
    }
    return text.toString();
  }
}
