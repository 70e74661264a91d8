package io.kubegraft.cli;

import io.kubegraft.operation.certificates.Revive;
import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Next;
import io.kubegraft.session.Forecasts;
import io.kubegraft.session.Planned;
import io.kubegraft.session.Results;
import io.kubegraft.session.Session;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// Of commands that change the cluster at once, and with `--plan` only say what they would do.
final class PlanOrDoOptions {
  @Option(names = "--plan", description = "Show the plan and exit. Changes nothing.")
  private boolean planOnly;

  @Mixin private SaveOptions saving = new SaveOptions();

  @Option(
      names = "--detailed-exitcode",
      description = "With --plan: exit with 2 if there is something to do.")
  private boolean detailed;

  /// What can't be done is said before anything is connected to.
  void check() {
    if (planOnly) {
      saving.check();
    } else {
      saving.needs("--plan", Next.applyWith("--plan --out FILE"));
    }
  }

  boolean planOnly() {
    return planOnly;
  }

  int exitCode(Plan shown) {
    return Results.exitCode(shown, detailed);
  }

  /// For a cluster that is down.
  int carryOut(Revive revive, OutputOptions output, RunOptions run, CommandSpec parsed) {
    if (!planOnly) {
      return revive.carryOut(run, Optional.empty());
    }
    Revive.Shown shown = revive.plan();
    saving.save(shown.plan(), shown.cluster(), parsed, output.people());
    return Results.exitCode(shown.plan(), detailed);
  }

  /// Shows the plan, and carries it out unless only the plan was asked for.
  ///
  /// @param parsed as which it was parsed
  int carryOut(OutputOptions output, RunOptions run, PlanningCommand command, CommandSpec parsed) {

    if (!planOnly) {
      check();
      return command.request().carryOut(output, run, command, Optional.empty());
    }
    PlanningCommand.Request request = command.request();
    try (Session session = request.open(saving::check)) {
      Planned planned = request.plan(session);
      output.print(format ->
          switch (format) {
            case TEXT ->
                PlanText.render(
                    planned.plan(),
                    Views.look(Terminal.Stream.OUT, System.getenv(), command.operator()),
                    Forecasts.expected(planned.plan(), Forecasts.past()));
            case JSON -> PlanJson.render(planned.plan(), command.operator(), Optional.empty());
          });
      saving.save(
          planned.plan(), planned.state().settings().caFingerprint(), parsed, output.people());
      return Results.exitCode(planned.plan(), detailed);
    }
  }
}
