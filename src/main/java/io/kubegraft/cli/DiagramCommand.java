package io.kubegraft.cli;

import io.kubegraft.cli.option.ClusterOptions;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.DownException;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.session.RefusedException;
import io.kubegraft.session.Request;
import io.kubegraft.session.Session;
import io.kubegraft.session.Target;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `kubegraft diagram`: the cluster as a picture. Changes nothing.
@Command(
    name = "diagram",
    description = "Draw the cluster as text, SVG, PNG, HTML or Mermaid.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the diagram was written, whatever the cluster's state",
      "3:invalid inventory or command line; no host was contacted",
      "4:the cluster can't be read (the diagram shows which hosts don't respond), the plan"
          + " is refused, or the diagram can't be written",
      "5:with --plan: the plan skips some hosts"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # Draw the cluster in the terminal",
      "  kubegraft diagram -i inventory.ini",
      "  # Before and after the plan, side by side, as an image",
      "  kubegraft diagram -i inventory.ini --plan -o svg --file cluster.svg"
    })
final class DiagramCommand implements Callable<Integer>, InventoryCommand {
  @Mixin private ClusterOptions cluster = new ClusterOptions();
  @Mixin private DiagramOptions output = new DiagramOptions();

  @Option(
      names = "--plan",
      description = "Show the cluster before and after the plan; additions are dashed and grey.")
  private boolean planned;

  @Override
  public Operator operator() {
    return cluster.operator();
  }

  @Override
  public Integer call() {
    output.check(planned ? "diagram --plan" : "diagram");
    try {
      return planned ? beforeAndAfter(cluster.request()) : now();
    } catch (DownException down) {
      output.write(operator(), Diagram.of(down.spec(), down.outage()));
      throw down;
    }
  }

  private Integer now() {
    try (Session session = cluster.look()) {
      output.write(operator(), session.diagram(session.cluster().read()));
      return ExitCode.OK;
    }
  }

  private Integer beforeAndAfter(Request request) {
    try (Target target = request.open(() -> {})) {
      return beforeAndAfter(target);
    }
  }

  private Integer beforeAndAfter(Target target) {
    Plan plan = target.plan().plan();
    if (!plan.refusals().isEmpty()) {
      throw new RefusedException(
          plan.refusals().getFirst().code(),
          "there is no plan to draw: "
              + plan.refusals().stream().map(Refusal::what).collect(Collectors.joining("\n")),
          Next.plan());
    }
    Diagram now =
        target
            .diagram()
            .orElseThrow(() ->
                new RefusedException(
                    Code.INPUT,
                    "the cluster is down, so this plan can't be drawn",
                    Next.kubegraft("status")))
            .get();
    if (plan.nothingToDo()) {
      System.err.println("Note: there is nothing to do: the cluster matches the inventory");
      output.write(operator(), now);
      return ExitCode.OK;
    }
    output.write(operator(), now, now.after(target.hosts().spec(), plan));
    return plan.leftOut().isEmpty() ? ExitCode.OK : ExitCode.PARTIAL;
  }
}
