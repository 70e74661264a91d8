package io.kubegraft.view.plan;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.UpgradeWay;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Problem;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.HostGroup;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Page;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A plan as a text that one could follow by hand, from its first line to its last.
///
/// First who becomes what: newcomers marked `+`, hosts that are part of the cluster and get
/// something changed `~`. Then the steps, part by part ({@link PlanParts}), and what they come to.
public final class PlanText {
  private final Plan plan;
  private final PlanSummary summary;
  private final Look look;
  private final Page page;

  private PlanText(Plan plan, Look look) {
    this.plan = plan;
    this.summary = PlanSummary.of(plan);
    this.look = look;
    this.page = new Page(look, "Hosts contacted");
  }

  /// @param expected how long it will take, where that is known
  public static String render(Plan plan, Look look, Optional<Expected> expected) {
    return new PlanText(plan, look).text(expected);
  }

  /// With every file that a host gets, after the rest.
  public static String renderWithFiles(Plan plan, Look look, Optional<Expected> expected) {
    return render(plan, look, expected) + FilesText.render(plan, look);
  }

  private String text(Optional<Expected> expected) {
    header();
    plan.refusals()
        .forEach(refusal ->
            problem(look.red("✘"), new Problem(refusal.code(), refusal.what(), refusal.next())));
    if (plan.newcomers().size() + plan.changed().size() + plan.leavers().size() > 1) {
      hosts();
    }
    PlanParts.of(plan).forEach(this::part);
    HostGroup.of(plan.leftOut(), LeftOut::host, left -> left.code() + " " + left.what())
        .forEach(this::leftOut);
    if (!plan.steps().isEmpty()) {
      page.gap();
      facts(plan, expected).forEach(page::fact);
    }
    if (!plan.impacts().isEmpty()) {
      page.gap();
      page.line(look.bold("Who will notice"));
      impacts(plan).forEach(line -> page.paragraph("  - ", "  - ", line));
    }
    if (!plan.notes().isEmpty()) {
      page.gap();
      for (Note note : plan.notes()) {
        page.paragraph("Note: ", look.dim("Note: "), note.sentence());
        note.lines().forEach(line -> page.line("        " + Columns.clean(line)));
        page.next("      ", note.next());
      }
    }
    return page.text();
  }

  /// One line for all that are affected in the same way.
  static List<String> impacts(Plan plan) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    plan.impacts()
        .forEach(it -> names.computeIfAbsent(it.what(), _ -> new ArrayList<>()).add(it.name()));
    return names.entrySet().stream()
        .map(it -> Many.names(it.getValue()) + ": " + it.getKey())
        .toList();
  }

  private void header() {
    if (!plan.refusals().isEmpty()) {
      int count = plan.refusals().size();
      page.line(
          look.bold("Plan: refused.")
              + " Nothing will be done, for "
              + (count == 1 ? "one reason" : count + " reasons")
              + ".");
    } else if (plan.nothingToDo()) {
      page.line(
          look.bold("No changes.")
              + (plan.notes().isEmpty()
                  ? " The cluster matches the inventory."
                  : " There is nothing to do; see the notes below."));
    } else if (plan.effects(Effect.RecoversQuorum.class).findAny().isPresent()) {
      page.paragraph(
          "Plan: ",
          look.bold("Plan: "),
          "recover the cluster; " + Names.count(plan.changed().size(), "host") + " to change.");
    } else {
      page.paragraph("Plan: ", look.bold("Plan: "), summary.inWords(plan.leftOut().size()) + ".");
    }
  }

  /// Every host by name, and what becomes of it.
  private void hosts() {
    page.gap();
    newcomers(plan).forEach(hosts -> page.paragraph("  + ", "  " + look.green("+") + " ", hosts));
    changed(plan).ifPresent(hosts -> page.paragraph("  ~ ", "  " + look.yellow("~") + " ", hosts));
    leavers(plan).ifPresent(hosts -> page.paragraph("  - ", "  " + look.red("-") + " ", hosts));
    page.gap();
    page.hanging(
        "",
        "",
        "Steps are listed in a valid order. kubegraft runs independent steps in parallel.",
        look::dim);
  }

  /// Who becomes what, a line for each role.
  static List<String> newcomers(Plan plan) {
    return PlanSummary.of(plan).added().of(plan.newcomers()).entrySet().stream()
        .map(role -> withRole(role.getValue(), role.getKey()))
        .toList();
  }

  static Optional<String> changed(Plan plan) {
    return plan.changed().isEmpty()
        ? Optional.empty()
        : Optional.of(withRole(plan.changed(), "to change"));
  }

  static Optional<String> leavers(Plan plan) {
    return plan.leavers().isEmpty()
        ? Optional.empty()
        : Optional.of(withRole(plan.leavers(), "to remove"));
  }

  private static String withRole(List<String> hosts, String role) {
    String count = hosts.size() > Many.ALL_UP_TO ? hosts.size() + " hosts: " : "";
    return Names.ranges(hosts) + " (" + count + role + ")";
  }

  private void part(PlanParts part) {
    page.gap();
    int hosts = part.blocks().stream().mapToInt(block -> block.hosts().size()).sum();
    page.line(
        look.bold(part.part().title()) + (hosts == 1 ? "" : look.dim(" (" + pace(part) + ")")));
    part.blocks().forEach(this::block);
  }

  private static String pace(PlanParts part) {
    if (part.inWaves()) {
      return "control planes one at a time, workers in waves";
    }
    if (!part.part().phase().sideBySide() || part.part().phase().inTurn()) {
      return "one at a time";
    }
    if (part.rolls()) {
      return "one first, then in waves";
    }
    return part.stopsSeveral() ? "control planes one at a time" : "in parallel";
  }

  private void block(PlanParts.Block block) {
    hosts(look.green("+"), block.newcomers());
    hosts(look.yellow("~"), block.changed());
    hosts(look.red("-"), block.leavers());
    block.rows().forEach(this::row);
  }

  private void hosts(String mark, List<String> hosts) {
    if (!hosts.isEmpty()) {
      String count = hosts.size() > Many.ALL_UP_TO ? " (" + hosts.size() + " hosts)" : "";
      page.paragraph("  + ", "  " + mark + " ", Names.few(hosts) + count, look::bold);
    }
  }

  private void row(PlanParts.Row row) {
    String indent = " ".repeat(7);
    PlanParts.Way first = row.ways().getFirst();
    List<PlanParts.Way> others = row.ways().subList(1, row.ways().size());
    way(Columns.padLeft(row.number() + ". ", 7), indent, first);
    for (PlanParts.Way other : others) {
      String lead = indent + "on " + Names.few(other.hosts()) + ": ";
      if (other.doesTheSame(first)) {
        page.hanging(lead, indent + "  ", disruption(other, first), look::yellow);
      } else {
        way(lead, indent + "  ", other);
      }
    }
    if (row.untold() > 0) {
      page.hanging(
          indent,
          indent,
          "different on " + Names.count(row.untold(), "more host") + ", see plan -o json",
          look::dim);
    }
    why(indent, first.told(first.step().why()));
    others.forEach(other ->
        PlanParts.why(other, first, plan.opens())
            .ifPresent(why -> why(indent, "on " + Names.few(other.hosts()) + ": " + why)));
  }

  private void way(String lead, String indent, PlanParts.Way way) {
    Step step = way.step();
    page.hanging(lead, indent, way.told(step.action().headline()), UnaryOperator.identity());
    for (String detail : step.action().details()) {
      page.hanging(indent + "- ", indent + "  ", way.told(detail), UnaryOperator.identity());
    }
    if (way.mixed()) {
      page.hanging(
          indent,
          indent,
          "(some use another host than the one named here, see plan -o json)",
          look::dim);
    }
    if (!(step.disrupts() instanceof Disruption.None)) {
      page.hanging(indent, indent + "  ", disruption(way, way), look::yellow);
    }
  }

  /// @param other to tell what is not disrupted where it is there
  private static String disruption(PlanParts.Way way, PlanParts.Way other) {
    return switch (way.step().disrupts()) {
      case Disruption.Restarts it -> way.told("restarts " + it.what() + " on " + it.host());
      case Disruption.Stops(String what, String host) -> way.told("stops " + what + " on " + host);
      case Disruption.Evicts(List<String> workloads, String _) ->
          way.told("evicts pods of " + String.join(", ", workloads));
      case Disruption.ChangesMembership(var _, var _, var after) -> "etcd then: " + after.inWords();
      case Disruption.None() ->
          switch (other.step().disrupts()) {
            case Disruption.Evicts _ -> "evicts no pods";
            case Disruption.Restarts _ -> "restarts nothing";
            case Disruption.Stops _ -> "stops nothing";
            case Disruption.ChangesMembership _, Disruption.None _ -> "changes nothing in etcd";
          };
    };
  }

  private void why(String indent, String why) {
    if (!why.isBlank()) {
      page.hanging(indent + "why: ", indent + "     ", why, look::dim);
    }
  }

  /// What it comes to, by name.
  static Map<String, String> facts(Plan plan, Optional<Expected> expected) {
    Disruptions disruptions = Disruptions.of(plan.disruptions());
    Map<String, String> facts = new LinkedHashMap<>();
    int opened = plan.opens().size();
    facts.put(
        "Hosts contacted",
        (opened > Many.ALL_UP_TO ? opened + " hosts: " : "") + Names.ranges(plan.opens()));
    UpgradeWay way = UpgradeWay.of(plan);
    if (!way.versions().isEmpty()) {
      facts.put(
          "Versions",
          way.versions().entrySet().stream()
              .map(part -> part.getKey() + " " + String.join(" → ", part.getValue()))
              .collect(Collectors.joining("; ")));
      facts.put("Drains", drains(way.drains()));
    }
    facts.put("Restarts", disruptions.restartsInWords());
    if (!disruptions.shapes().isEmpty()) {
      facts.put("etcd", String.join(" → ", disruptions.way()));
    }
    expected.ifPresent(time -> facts.put("Time", time.inWords()));
    return facts;
  }

  private static String drains(Map<String, Integer> byHost) {
    Map<Integer, List<String>> hosts =
        byHost.keySet().stream()
            .sorted()
            .collect(
                Collectors.groupingBy(
                    host -> byHost.getOrDefault(host, 0), TreeMap::new, Collectors.toList()));
    return hosts.isEmpty()
        ? "none"
        : hosts.entrySet().stream()
            .map(each ->
                Names.ranges(each.getValue())
                    + (each.getKey() == 1 ? " once" : " " + each.getKey() + " times"))
            .collect(Collectors.joining("; "));
  }

  private void leftOut(HostGroup<LeftOut> group) {
    LeftOut left = group.first();
    String lead =
        group.isOne()
            ? left.host() + " is skipped: "
            : group.hosts().size()
                + " hosts are skipped for the same reason ("
                + Many.names(group.hosts())
                + "); "
                + left.host()
                + ": ";
    problem(look.yellow("!"), new Problem(left.code(), lead + left.what(), left.next()));
  }

  private void problem(String mark, Problem problem) {
    page.gap();
    page.problem(mark, problem.what());
    page.next("    ", problem);
  }
}
