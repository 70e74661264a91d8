package io.kubegraft.view.plan;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.HostGroup;
import io.kubegraft.view.text.Names;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A plan for a pull request: what it comes to in sight, the steps folded. GitHub, GitLab and Gitea
/// show it; the colours are those of a diff.
public final class PlanMarkdown {
  private final Plan plan;
  private final Operator operator;
  private final StringBuilder out = new StringBuilder();

  private PlanMarkdown(Plan plan, Operator operator) {
    this.plan = plan;
    this.operator = operator;
  }

  /// @param expected how long it will take, where that is known
  public static String render(Plan plan, Operator operator, Optional<Expected> expected) {
    return new PlanMarkdown(plan, operator).text(expected);
  }

  private String text(Optional<Expected> expected) {
    line("### kubegraft plan");
    line("");
    line("**" + headline() + "**");
    plan.refusals().forEach(refusal -> problem(refusal.what(), refusal.next()));
    if (!plan.steps().isEmpty()) {
      hosts();
      line("");
      line("| | |");
      line("| --- | --- |");
      PlanText.facts(plan, expected)
          .forEach((name, value) -> line("| " + name + " | " + escaped(value) + " |"));
      if (!plan.impacts().isEmpty()) {
        line("");
        line("**Who will notice**");
        PlanText.impacts(plan).forEach(impact -> line("- " + escaped(impact)));
      }
      PlanParts.of(plan).forEach(this::part);
    }
    HostGroup.of(plan.leftOut(), LeftOut::host, left -> left.code() + " " + left.what())
        .forEach(alike ->
            problem(
                Names.ranges(alike.hosts()) + ", skipped: " + alike.first().what(),
                alike.first().next()));
    if (!plan.notes().isEmpty()) {
      line("");
      for (Note note : plan.notes()) {
        line("- Note: " + escaped(note.sentence()));
        if (!note.below(operator).isEmpty()) {
          // Indented code: nothing in it is markup.
          line("");
          note.below(operator).forEach(code -> line("      " + Columns.clean(code)));
        }
      }
    }
    return out.toString();
  }

  private String headline() {
    if (!plan.refusals().isEmpty()) {
      return "Refused: nothing will be done.";
    }
    return plan.nothingToDo()
        ? "No changes."
        : escaped(PlanSummary.of(plan).inWords(plan.leftOut().size())) + ".";
  }

  /// A diff has no sign for a change; `!` is shown in orange.
  private void hosts() {
    line("");
    line("```diff");
    PlanText.newcomers(plan).forEach(hosts -> line("+ " + Columns.clean(hosts)));
    PlanText.changed(plan).ifPresent(hosts -> line("! " + Columns.clean(hosts)));
    PlanText.leavers(plan).ifPresent(hosts -> line("- " + Columns.clean(hosts)));
    line("```");
  }

  private void part(PlanParts part) {
    int steps = part.blocks().stream().mapToInt(block -> block.rows().size()).sum();
    line("");
    line(
        "<details><summary>"
            + part.part().title()
            + " ("
            + Names.count(steps, "step")
            + ")</summary>");
    for (PlanParts.Block block : part.blocks()) {
      line("");
      line("**" + escaped(Names.few(block.hosts())) + "**");
      line("");
      block.rows().forEach(this::row);
    }
    line("");
    line("</details>");
  }

  private void row(PlanParts.Row row) {
    PlanParts.Way first = row.ways().getFirst();
    line(row.number() + ". " + way(first) + why(first.told(first.step().why())));
    for (PlanParts.Way other : row.ways().subList(1, row.ways().size())) {
      line(
          "    - on "
              + escaped(Names.few(other.hosts()))
              + ": "
              + way(other)
              + PlanParts.why(other, first, plan.opens()).map(PlanMarkdown::why).orElse(""));
    }
    if (row.untold() > 0) {
      line("    - different on " + Names.count(row.untold(), "more host"));
    }
  }

  private static String way(PlanParts.Way way) {
    Step step = way.step();
    String disrupts =
        switch (step.disrupts()) {
          case Disruption.None() -> "";
          case Disruption.Restarts it ->
              "<br>**restarts " + escaped(way.told(it.what() + " on " + it.host())) + "**";
          case Disruption.Stops(String what, String host) ->
              "<br>**stops " + escaped(way.told(what + " on " + host)) + "**";
          case Disruption.Evicts(List<String> workloads, String _) ->
              "<br>**evicts pods of " + escaped(String.join(", ", workloads)) + "**";
          case Disruption.ChangesMembership(var _, var _, var after) ->
              "<br>**etcd then: " + after.inWords() + "**";
        };
    return escaped(way.told(step.action().inWords()))
        + (way.mixed() ? " (some use another host than the one named here)" : "")
        + disrupts;
  }

  private static String why(String why) {
    return why.isBlank() ? "" : "<br>*why: " + escaped(why) + "*";
  }

  private void problem(String what, Next next) {
    line("");
    line(
        Columns.lines(what).stream()
            .map(PlanMarkdown::escaped)
            .collect(Collectors.joining("<br>")));
    List<String> commands =
        Columns.lines(next.inWords(operator)).stream().filter(each -> !each.isBlank()).toList();
    if (!commands.isEmpty()) {
      line("");
      line("```sh");
      commands.forEach(this::line);
      line("```");
    }
  }

  private void line(String text) {
    out.append(text).append('\n');
  }

  /// Whatever a host or an inventory says stays text.
  private static String escaped(String text) {
    return Columns.clean(text).replaceAll("[\\\\`*_\\[\\]<>|~#&]", "\\\\$0");
  }
}
