package io.kubegraft.cli;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.ArtifactsOption;
import io.kubegraft.cli.option.ClusterOptions;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.DowntimeOption;
import io.kubegraft.cli.option.GrowingOptions;
import io.kubegraft.cli.option.InventoryOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.cli.option.StageOption;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.AgreedPlan;
import io.kubegraft.session.Change;
import io.kubegraft.session.CommandWords;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.session.PlanFile;
import io.kubegraft.session.SavedPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/// `kubegraft apply`: plans, asks, does it, watches it, proves it.
@Command(
    name = "apply",
    description = "Add the hosts that are new in the inventory, and fix drift.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:success, or there was nothing to do",
      "3:invalid inventory or command line; no host was contacted",
      "4:refused: nothing was changed",
      "5:some hosts succeeded, others failed or were skipped",
      "6:no host succeeded",
      "129, 130, 143:interrupted (terminal closed, Ctrl-C, SIGTERM)"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show the plan, confirm, and apply it",
      "  kubegraft apply -i inventory.ini",
      "  # Apply a plan that was saved with plan --out",
      "  kubegraft apply plan.json",
      "  # In a pipeline: no prompt, JSON output",
      "  kubegraft apply -i inventory.ini --yes -o json"
    })
final class ApplyCommand implements Callable<Integer>, InventoryCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "A plan saved with --out. It is applied without a prompt, or refused if the cluster"
              + " or the inventory has changed.")
  private @Nullable Path file;

  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private OutputOptions output = new OutputOptions();
  @Mixin private GrowingOptions run = new GrowingOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  /// By which the saved plan was made.
  private Optional<PlanningCommand> saved = Optional.empty();

  @Override
  public Operator operator() {
    return saved.map(InventoryCommand::operator).orElseGet(cluster::operator);
  }

  @Override
  public Integer call() {
    Path from = file;
    if (from == null) {
      return new Change(output, run, this, Optional.empty()).carryOut(cluster::request);
    }
    ParseResult parsed = spec.commandLine().getParseResult();
    PlanFile plan = new PlanFile(from);
    SavedPlan kept = plan.read();
    refuseOtherWishes(parsed, plan);
    PlanningCommand command =
        command(
            plan,
            plan.words(kept, parsed.matchedOptionValue("--extra-vars", List.of())),
            CommandLineText.options(
                parsed, option -> CommandLineText.isOf(option, SshOptions.class)));
    saved = Optional.of(command);
    String typed =
        CommandLineText.words(parsed, option -> !option.longestName().equals("--break-lock"))
            .stream()
            .map(CommandWords::shown)
            .collect(Collectors.joining(" ", "kubegraft ", ""));
    return new Change(output, run, this, Optional.of(new AgreedPlan(plan, kept, typed)))
        .carryOut(command::request);
  }

  /// The command that made a saved plan, ready to make it again.
  ///
  /// @param login options of logging in, as given now: they count more than those then
  private static PlanningCommand command(PlanFile plan, List<String> words, List<String> login) {
    try {
      return CommandParsing.parse(words, login);
    } catch (ParameterException e) {
      throw plan.damaged(e.getMessage());
    }
  }

  /// What is planned was said when the plan was saved.
  private static void refuseOtherWishes(ParseResult parsed, PlanFile plan) {
    parsed.matchedOptions().stream()
        .filter(option ->
            CommandLineText.isOf(option, ClusterOptions.class)
                || CommandLineText.isOf(option, InventoryOptions.class)
                || CommandLineText.isOf(option, StageOption.class)
                || CommandLineText.isOf(option, ArtifactsOption.class)
                || CommandLineText.isOf(option, DowntimeOption.class)
                || (CommandLineText.isOf(option, SourceOptions.class)
                    && !CommandLineText.isVariables(option)))
        .findFirst()
        .ifPresent(option -> {
          throw new InputException(
              option.longestName() + " can't be used with a saved plan, which has its own options",
              plan.apply());
        });
  }
}
