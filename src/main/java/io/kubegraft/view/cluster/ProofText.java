package io.kubegraft.view.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.plan.host.Mend;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.run.Event;
import io.kubegraft.view.plan.Disruptions;
import io.kubegraft.view.run.JsonView;
import io.kubegraft.view.run.RunLog;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.HostGroup;
import io.kubegraft.view.text.Json;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Page;
import io.kubegraft.view.text.Table;
import io.kubegraft.view.text.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The closing proof of a run: the nodes as kubectl shows them, what was done and how long it took,
/// which hosts were opened and what was restarted.
public final class ProofText {
  /// Up to so many hosts are told step by step, more as one table of times.
  private static final int FEW = 3;

  private static final int MANY = 5;

  private final Look look;
  private final Page page;

  private ProofText(Look look) {
    this.look = look;
    this.page = new Page(look, "Hosts contacted");
  }

  /// @param verbose whether a successful run also lists its steps and each server's requests, as
  ///   every other run does
  public static String render(Proof proof, Look look, boolean verbose) {
    return new ProofText(look)
        .proof(proof, verbose || proof.result().outcome() != Event.Outcome.DONE);
  }

  private String proof(Proof proof, boolean details) {
    boolean early =
        switch (proof.result().outcome()) {
          case INTERRUPTED, STOPPED -> true;
          case DONE, PARTIAL, FAILED ->
              proof.steps().stream().anyMatch(entry -> entry.problem().isPresent());
        };
    if (early && proof.changedNothing()) {
      return nothing(proof);
    }
    if (!proof.nodes().isEmpty()) {
      NodeTable.lines(proof.nodes(), proof.newNodes(), proof.now(), look).forEach(page::line);
    }
    proof
        .controlPlaneProof()
        .ifPresent(controlPlaneProof ->
            new ControlPlaneProofText(look, page).show(controlPlaneProof, details));
    proof.downtime().ifPresent(it -> DowntimeText.table(it, look, page));
    proof.unread().forEach(what -> page.problem(look.red("✘"), "could not be read: " + what));
    if (details) {
      steps(proof);
    } else {
      notes(proof);
    }
    failures(proof);
    page.gap();
    summary(proof, details);
    return page.text();
  }

  private void steps(Proof proof) {
    boolean few = proof.hosts().size() <= FEW;
    List<String> told =
        proof.hosts().stream()
            .filter(host -> few || proof.of(host).stream().anyMatch(ProofText::notGood))
            .toList();
    // Of many that failed in one way, one is enough to look at.
    (few
            ? HostGroup.exactly(told, host -> host, host -> host)
            : HostGroup.of(told, host -> host, host -> endings(proof.of(host))))
        .forEach(group -> {
          page.gap();
          steps(group.inWords(), proof.of(group.first()));
        });
    if (!few) {
      page.gap();
      times(proof);
      notes(proof);
    }
  }

  /// Of a run that ended before it changed anything there is nothing to prove.
  private String nothing(Proof proof) {
    failures(proof);
    page.gap();
    page.line(ending(proof.result()) + " Nothing was changed.");
    stop(proof);
    page.fact("Hosts contacted", Names.ranges(proof.result().opened()));
    if (!proof.next().isNone()) {
      page.gap();
      page.next("", proof.next());
    }
    return page.text();
  }

  /// Of steps that are not shown one by one.
  private void notes(Proof proof) {
    HostGroup.of(
            proof.steps().stream()
                .filter(entry -> !notGood(entry) && entry.text().contains(Step.NOTE))
                .toList(),
            entry -> entry.step().host(),
            entry -> entry.text().replaceAll("\\([0-9a-f.:]+\\)", ""))
        .forEach(group -> {
          String text = group.first().text();
          page.gap();
          page.problem(
              look.yellow("!"),
              group.inWords()
                  + ": "
                  + text.substring(text.indexOf(Step.NOTE) + Step.NOTE.length()));
        });
  }

  /// What failed, whole and once, with what to do about it.
  private void failures(Proof proof) {
    HostGroup.of(
            proof.steps().stream().filter(entry -> entry.problem().isPresent()).toList(),
            entry -> entry.step().host(),
            entry -> entry.step().action().kind() + entry.text())
        .forEach(group -> {
          Problem problem = group.first().problem().orElseThrow();
          page.gap();
          page.problem(
              look.red("✘"),
              group.first().step().id()
                  + (group.isOne()
                      ? ""
                      : ", and the same on " + Names.count(group.hosts().size() - 1, "other host"))
                  + ": "
                  + problem.what());
          page.next("    ", problem);
        });
  }

  /// How a host's steps ended, and why.
  private static String endings(List<RunLog.Entry> entries) {
    return entries.stream()
        .map(entry ->
            entry.step().action().kind()
                + " "
                + entry.ending()
                + (notGood(entry) ? " " + entry.text() : ""))
        .collect(Collectors.joining("\n"));
  }

  private static boolean notGood(RunLog.Entry entry) {
    return switch (entry.ending()) {
      case FAILED, SKIPPED -> true;
      case DONE, UNCHANGED -> false;
    };
  }

  private void steps(String host, List<RunLog.Entry> entries) {
    page.line(look.bold(Columns.clean(host)));
    int kinds = entries.stream().mapToInt(e -> e.step().action().kind().length()).max().orElse(0);
    int times = entries.stream().mapToInt(e -> Times.took(e.took()).length()).max().orElse(0);
    times = Math.max(times, total(entries).length());
    for (RunLog.Entry entry : entries) {
      if (entry.ending() == RunLog.Ending.SKIPPED) {
        continue;
      }
      String took = Times.took(entry.took());
      String lead =
          "  "
              + mark(entry)
              + " "
              + Columns.padRight(entry.step().action().kind(), kinds)
              + "  "
              + Columns.padLeft(took, times)
              + "   ";
      // A problem's first line tells; all of it stands below.
      String text = Columns.lines(entry.text()).getFirst();
      page.beside(lead, text);
    }
    skipped(entries);
    page.line(
        look.dim(
            " ".repeat(4)
                + Columns.padRight("total", kinds)
                + "  "
                + Columns.padLeft(total(entries), times)));
  }

  /// What was not tried, in one line for each reason.
  private void skipped(List<RunLog.Entry> entries) {
    SequencedMap<String, List<String>> kinds = new LinkedHashMap<>();
    entries.stream()
        .filter(entry -> entry.ending() == RunLog.Ending.SKIPPED)
        .forEach(entry ->
            kinds
                .computeIfAbsent(entry.text(), _ -> new ArrayList<>())
                .add(entry.step().action().kind()));
    kinds.forEach((because, steps) ->
        page.hanging(
            "  " + look.yellow("–") + " ",
            "    ",
            "not done, because " + because + ": " + String.join(", ", steps),
            line -> line));
  }

  private static String total(List<RunLog.Entry> entries) {
    return Times.took(RunLog.span(entries));
  }

  private String mark(RunLog.Entry entry) {
    return switch (entry.ending()) {
      case DONE -> look.green("✔");
      case UNCHANGED -> look.dim("·");
      case FAILED -> look.red("✘");
      case SKIPPED -> look.yellow("–");
    };
  }

  /// Hosts down, steps across; where that is too wide, a line of words for each host.
  private void times(Proof proof) {
    SequencedSet<String> kinds = new LinkedHashSet<>();
    proof.steps().forEach(entry -> kinds.add(entry.step().action().kind()));
    List<String> header = new ArrayList<>();
    header.add("SECONDS");
    header.addAll(kinds);
    header.add("total");
    Table table =
        new Table(
            IntStream.range(1, header.size()).boxed().toList(), header.toArray(String[]::new));
    for (String host : proof.hosts()) {
      List<RunLog.Entry> entries = proof.of(host);
      List<String> row = new ArrayList<>();
      row.add(host);
      for (String kind : kinds) {
        row.add(seconds(entries, kind));
      }
      row.add(seconds(RunLog.span(entries)));
      table.row(row);
    }
    Optional<List<String>> fitting = table.fitting(look.width());
    if (fitting.isPresent()) {
      page.line(look.bold(fitting.get().getFirst()));
      fitting.get().stream().skip(1).forEach(page::line);
      return;
    }
    int hostColumns = proof.hosts().stream().mapToInt(Columns::width).max().orElse(0);
    page.line(look.bold("Seconds"));
    for (String host : proof.hosts()) {
      List<String> parts = new ArrayList<>();
      for (RunLog.Entry entry : proof.of(host)) {
        if (entry.ending() != RunLog.Ending.SKIPPED) {
          parts.add(entry.step().action().kind() + " " + seconds(entry.took()));
        }
      }
      String lead = Columns.padRight(host, hostColumns) + "   ";
      page.hanging(lead, " ".repeat(Columns.width(lead)), String.join(", ", parts), text -> text);
    }
  }

  private static String seconds(List<RunLog.Entry> entries, String kind) {
    return entries.stream()
        .filter(entry -> entry.step().action().kind().equals(kind))
        .filter(entry -> entry.ending() != RunLog.Ending.SKIPPED)
        .map(entry -> seconds(entry.took()))
        .findFirst()
        .orElse("–");
  }

  private static String seconds(Duration took) {
    return String.format(Locale.ROOT, "%.1f", took.toMillis() / 1000.0);
  }

  private void summary(Proof proof, boolean details) {
    var result = proof.result();
    headline(ending(result), result);
    stop(proof);
    fact("Failed", result.failed(), "");
    fact("Unfinished", result.unfinished(), "");
    fact("Behind", result.behind(), " (in service, but not up to date)");
    notInstalled(proof);
    page.fact("Hosts contacted", Names.ranges(result.opened()));
    Disruptions disruptions = Disruptions.of(proof.disruptions());
    page.fact("Restarts", restarts(disruptions, Disruptions.of(proof.perhaps())));
    proof.downtime().ifPresent(it -> page.fact("Applications", DowntimeText.summary(it)));
    proof
        .controlPlaneProof()
        .flatMap(ControlPlaneProof::felt)
        .filter(_ -> !details)
        .ifPresent(felt -> page.fact("Requests", ControlPlaneProofText.requests(felt)));
    etcd(proof, disruptions).ifPresent(way -> page.fact("etcd", way));
    ControlPlaneProof.snapshot(proof).ifPresent(snapshot -> page.fact("Snapshot", snapshot));
    proof.steps().stream()
        .filter(entry -> !details && entry.step().action().has(Effect.WritesBackup.class))
        .forEach(entry -> page.fact("Backup", entry.text().split(Step.NOTE, 2)[0]));
    if (!proof.next().isNone()) {
      page.gap();
      page.next("", proof.next());
    }
  }

  private String ending(Event.RunResult result) {
    String took = " in " + Times.took(result.took()) + ".";
    return switch (result.outcome()) {
      case DONE -> look.green("Done" + took);
      case PARTIAL -> look.yellow("Partly done" + took);
      case FAILED -> look.red("Failed" + took);
      case INTERRUPTED -> look.yellow("Interrupted" + took);
      case STOPPED -> look.yellow("Stopped" + took);
    };
  }

  private void stop(Proof proof) {
    proof.steps().stream()
        .filter(_ -> proof.result().outcome() == Event.Outcome.STOPPED)
        .filter(entry -> entry.ending() == RunLog.Ending.SKIPPED)
        .findFirst()
        .ifPresent(entry -> page.fact("Why", entry.text()));
  }

  /// Packages that a node runs without, and that its repositories did not give.
  private void notInstalled(Proof proof) {
    Map<String, List<String>> hosts = new TreeMap<>();
    for (RunLog.Entry entry : proof.steps()) {
      String[] parts = entry.text().split(Mend.TryPackages.IN_VAIN, 2);
      if (parts.length == 2) {
        hosts.computeIfAbsent(parts[1], _ -> new ArrayList<>()).add(entry.step().host());
      }
    }
    hosts.forEach((what, names) -> page.fact("Not installed", Names.ranges(names) + ": " + what));
  }

  private void headline(String first, Event.RunResult result) {
    List<String> good = new ArrayList<>();
    if (!result.grafted().isEmpty()) {
      good.add("In service: " + hosts(result.grafted()) + ".");
    }
    if (!result.removed().isEmpty()) {
      good.add("Removed: " + hosts(result.removed()) + ".");
    }
    String lead = good.isEmpty() ? first : first + " ";
    page.paragraph(lead, lead, String.join(" ", good));
  }

  private static String restarts(Disruptions done, Disruptions perhaps) {
    if (perhaps.restarts().isEmpty()) {
      return done.restartsInWords();
    }
    String maybe = String.join(", ", perhaps.restarts()) + " possibly (the step failed)";
    return done.restarts().isEmpty() ? maybe : done.restartsInWords() + "; " + maybe;
  }

  /// The way that it went, and, where a step of it failed, what was found at the end.
  private static Optional<String> etcd(Proof proof, Disruptions done) {
    List<String> way = new ArrayList<>(done.past());
    if (!Disruptions.of(proof.perhaps()).memberships().isEmpty()) {
      way.add(
          proof
              .controlPlaneProof()
              .flatMap(ControlPlaneProof::etcd)
              .map(state -> "now " + EtcdShape.of(state).inWords())
              .orElse("the current state could not be read"));
    }
    return way.isEmpty() ? Optional.empty() : Optional.of(String.join(" → ", way));
  }

  private void fact(String name, List<String> hosts, String more) {
    if (!hosts.isEmpty()) {
      page.fact(name, Names.ranges(hosts) + more);
    }
  }

  /// Many have been named above, in the table.
  private static String hosts(List<String> hosts) {
    if (hosts.size() > MANY) {
      return Names.count(hosts.size(), "host");
    }
    return hosts.isEmpty() ? "" : Names.ranges(hosts);
  }

  /// The same for programs; docs/reference/json.md says what each field means.
  public static String json(Proof proof, Operator operator) {
    ObjectNode node = Json.object();
    node.put("format", Json.FORMAT);
    node.setAll(JsonView.result(proof.result()));
    Disruptions disruptions = Disruptions.of(proof.disruptions());
    node.set("restarts", Json.array(disruptions.restarts()));
    node.set("memberships", Json.array(disruptions.memberships()));
    ArrayNode steps = node.putArray("steps");
    for (RunLog.Entry entry : proof.steps()) {
      steps
          .addObject()
          .put("id", entry.step().id())
          .put("host", entry.step().host())
          .put("kind", entry.step().action().kind())
          .put("ending", entry.ending().name().toLowerCase(Locale.ROOT))
          .put("text", entry.text())
          .put("code", entry.problem().map(problem -> problem.code().id()).orElse(""))
          .put("tookMillis", entry.took().toMillis());
    }
    ArrayNode nodes = node.putArray("nodes");
    proof
        .nodes()
        .forEach(each ->
            nodes.add(StatusJson.node(each).put("new", proof.newNodes().contains(each.name()))));
    proof
        .controlPlaneProof()
        .ifPresent(controlPlaneProof -> ControlPlaneProofText.json(node, proof, controlPlaneProof));
    proof.downtime().ifPresent(it -> node.set("applications", DowntimeText.json(it)));
    node.set("unread", Json.array(proof.unread()));
    if (!proof.next().isNone()) {
      node.put("next", proof.next().inWords(operator));
    }
    return Json.document(node);
  }
}
