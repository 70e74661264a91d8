package io.kubegraft.cli.option;

import io.kubegraft.problem.Next;
import io.kubegraft.session.Change;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Planned;
import io.kubegraft.session.Results;
import io.kubegraft.session.RunSettings;
import io.kubegraft.session.Target;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// Of commands that change the cluster at once, and with `--plan` only say what they would do.
public final class PlanOrDoOptions {
  @Option(names = "--plan", description = "Show the plan and exit. Changes nothing.")
  private boolean planOnly;

  @Mixin private SaveOptions saving = new SaveOptions();

  @Option(
      names = "--detailed-exitcode",
      description = "With --plan: exit with 2 if there are changes.")
  private boolean detailed;

  /// Shows the plan, and carries it out unless only the plan was asked for.
  ///
  /// @param parsed as which it was parsed
  public int carryOut(
      OutputOptions output, RunSettings run, PlanningCommand command, CommandSpec parsed) {
    if (!planOnly) {
      saving.needs("--plan", Next.applyWith("--plan --out FILE"));
      return new Change(output, run, command, Optional.empty()).carryOut(command::request);
    }
    saving.check();
    if (saving.isWanted() && !run.probes().isEmpty()) {
      throw new InputException(
          "--probe is not saved with a plan",
          Next.words("omit it here, and add it to kubegraft apply FILE"));
    }
    try (Target target = command.request().open(() -> {})) {
      Planned planned = target.plan();
      planned.print(output, command.operator());
      saving.save(planned.plan(), planned.cluster(), parsed, output.people());
      return Results.exitCode(planned.plan(), detailed);
    }
  }

  public boolean planOnly() {
    return planOnly;
  }
}
