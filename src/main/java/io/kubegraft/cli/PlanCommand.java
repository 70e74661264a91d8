package io.kubegraft.cli;

import io.kubegraft.cli.option.Choice;
import io.kubegraft.cli.option.ClusterOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.SaveOptions;
import io.kubegraft.plan.Plan;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.Forecasts;
import io.kubegraft.session.OutputFormat;
import io.kubegraft.session.Planned;
import io.kubegraft.session.Request;
import io.kubegraft.session.Results;
import io.kubegraft.session.Target;
import io.kubegraft.view.plan.Expected;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.plan.PlanMarkdown;
import io.kubegraft.view.plan.PlanText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Terminal;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `kubegraft plan`: what would change, in order, and why. Changes nothing.
@Command(
    name = "plan",
    description = "Show what apply would change, in order, and why.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:no changes, or (without --detailed-exitcode) a plan was created",
      "2:with --detailed-exitcode: there are changes",
      "3:invalid inventory or command line; no host was contacted",
      "4:the plan is refused, or the cluster can't be read",
      "5:the plan skips some hosts"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Show what would change, in order, and why",
      "  kubegraft plan -i inventory.ini",
      "  # One host only, with every file that it would get",
      "  kubegraft plan -i inventory.ini --limit k8s-node6 --files",
      "  # Save the plan for kubegraft apply plan.json",
      "  kubegraft plan -i inventory.ini --out plan.json"
    })
final class PlanCommand implements Callable<Integer>, PlanningCommand {

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json|markdown",
      defaultValue = "text",
      converter = FormatConverter.class,
      description =
          "Output format: text, json (docs/reference/json.md), or markdown for a pull request.")
  private Views.PlanFormat format = Views.PlanFormat.TEXT;

  @Option(
      names = {"--detailed-exitcode", "-detailed-exitcode"},
      description = "Exit with 2 if there are changes, as Terraform does.")
  private boolean detailedExitCode;

  @Option(
      names = "--files",
      description =
          "List every file that a host would get, its source and its edits (text and json).")
  private boolean files;

  @Mixin private SaveOptions saving = new SaveOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Operator operator() {
    return cluster.operator();
  }

  @Override
  public Request request() {
    return cluster.request();
  }

  @Override
  public Integer call() {
    try (Target target = request().open(saving::check)) {
      Planned planned = target.plan();
      Plan plan = planned.plan();
      OutputFormat.print(rendered(plan, Forecasts.expected(plan, Forecasts.past())));
      saving.save(
          planned.plan(),
          planned.cluster(),
          spec,
          format == Views.PlanFormat.TEXT ? System.out : System.err);
      return Results.exitCode(plan, detailedExitCode);
    }
  }

  private String rendered(Plan plan, Optional<Expected> expected) {
    return switch (format) {
      case TEXT -> {
        Look look = Views.look(Terminal.Stream.OUT, System.getenv(), operator());
        yield files
            ? PlanText.renderWithFiles(plan, look, expected)
            : PlanText.render(plan, look, expected);
      }
      case JSON ->
          files
              ? PlanJson.renderWithFiles(plan, operator(), expected)
              : PlanJson.render(plan, operator(), expected);
      case MARKDOWN -> PlanMarkdown.render(plan, operator(), expected);
    };
  }

  /// `text`, `json` or `markdown`, in any case.
  static final class FormatConverter extends Choice<Views.PlanFormat> {
    FormatConverter() {
      super(Views.PlanFormat.class);
    }
  }
}
