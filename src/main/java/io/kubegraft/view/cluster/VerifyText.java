package io.kubegraft.view.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.plan.trial.Attempt.Kind;
import io.kubegraft.plan.trial.Verdict;
import io.kubegraft.plan.trial.Verdict.Finding;
import io.kubegraft.plan.trial.Verification;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.view.text.Json;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Page;
import io.kubegraft.view.text.Table;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What `kubegraft verify` has found: who reaches whom, and whose fault the rest is.
public final class VerifyText {
  /// Of more nodes only those at fault get a row.
  private static final int ALL_ROWS = 30;

  private VerifyText() {}

  public static String render(Verification found, Look look) {
    Page page = new Page(look);
    Verdict verdict = found.verdict();
    Set<String> failed = verdict.faults().stream().map(Finding::node).collect(Collectors.toSet());
    List<String> rows =
        found.nodes().stream()
            .filter(node -> found.nodes().size() <= ALL_ROWS || failed.contains(node))
            .toList();
    if (!rows.isEmpty()) {
      List<String> lines = table(rows, verdict).within(look.width());
      page.line(look.bold(lines.getFirst()));
      lines.stream().skip(1).forEach(page::line);
      page.gap();
    }
    verdict.faults().forEach(it -> page.problem(look.red("✘"), it.node() + ": " + it.inWords()));
    verdict.notes().forEach(it -> page.problem(look.yellow("!"), it.inWords()));
    if (!found.untried().isEmpty()) {
      page.problem(
          look.yellow("!"), "not in the inventory, so not tested: " + Names.few(found.untried()));
    }
    if (!verdict.faults().isEmpty() || !verdict.notes().isEmpty() || !found.untried().isEmpty()) {
      page.gap();
    }
    checks(found, page, look);
    String all = Names.count(found.nodes().size(), "node");
    if (!verdict.faults().isEmpty()) {
      page.paragraph(
          "", "", failed.size() + " of " + all + " failed: " + Names.few(failed), look::red);
      page.next("", new Problem(Code.TRIAL, "", next(found)));
    } else if (verdict.notes().isEmpty()) {
      page.line(look.green(all + " passed."));
    } else {
      page.paragraph(
          "",
          "",
          all
              + " tested; none is worse than its peers. Checks marked with ! are not verified: a"
              + " NetworkPolicy may deny them, or they fail on all nodes.",
          look::yellow);
    }
    if (verdict.faults().isEmpty() && !found.passed()) {
      page.line(look.red("The control plane does not work."));
      page.next("", Next.kubectl("-n kube-system get pods -o wide").then(Next.kubegraft("verify")));
    }
    return page.text();
  }

  private static void checks(Verification found, Page page, Look look) {
    List<CheckResult> failures = found.controlPlaneFailures();
    List<CheckResult> notes =
        found.checks().stream()
            .filter(it -> it.isWorthReporting() && !failures.contains(it))
            .toList();
    failures.forEach(it -> page.problem(look.red("✘"), it.inWords()));
    notes.stream().limit(ALL_ROWS).forEach(it -> page.problem(look.yellow("!"), it.inWords()));
    if (notes.size() > ALL_ROWS) {
      page.line("… and " + (notes.size() - ALL_ROWS) + " more; see -o json");
    }
    long passed =
        found.checks().stream().filter(it -> it.status() == CheckResult.Status.PASSED).count();
    page.line(
        "%d of %d cluster checks passed."
            .formatted(passed, passed + failures.size() + notes.size()));
  }

  private static Next next(Verification found) {
    return Verdict.next(found.verdict().faults()).then(Next.kubegraft("verify"));
  }

  private static Table table(List<String> nodes, Verdict verdict) {
    Map<String, List<Attempt>> from = by(verdict, Attempt::from);
    Map<String, List<Attempt>> to = by(verdict, Attempt::to);
    Table table = new Table("NODE", "DNS", "API", "FULL SIZE", "KUBELET", "REACHES PODS ON");
    for (String node : nodes) {
      List<Attempt> own = from.getOrDefault(node, List.of());
      table.row(
          node,
          cell(of(own, Kind.DNS)),
          cell(Stream.concat(of(own, Kind.API_SERVICE), of(own, Kind.API_SERVER))),
          cell(of(own, Kind.FULL_SIZE)),
          cell(of(to.getOrDefault(node, List.of()), Kind.KUBELET)),
          reached(of(own, Kind.POD).toList()));
    }
    return table;
  }

  private static Map<String, List<Attempt>> by(Verdict verdict, Function<Attempt, String> end) {
    return verdict.attempts().stream().collect(Collectors.groupingBy(end));
  }

  private static Stream<Attempt> of(List<Attempt> attempts, Kind kind) {
    return attempts.stream().filter(attempt -> attempt.kind() == kind);
  }

  private static String cell(Stream<Attempt> attempts) {
    List<Attempt> all = attempts.toList();
    long good = all.stream().filter(Attempt::works).count();
    if (all.isEmpty()) {
      return "–";
    }
    return good == all.size() ? "ok" : good == 0 ? "FAILS" : good + " of " + all.size();
  }

  private static String reached(List<Attempt> attempts) {
    List<String> yes = attempts.stream().filter(Attempt::works).map(Attempt::to).toList();
    List<String> no = attempts.stream().filter(it -> !it.works()).map(Attempt::to).toList();
    if (attempts.isEmpty()) {
      return "–";
    }
    if (no.isEmpty() && yes.size() > 2) {
      return "all " + yes.size() + " tested";
    }
    return Names.list(yes) + (yes.isEmpty() || no.isEmpty() ? "" : "; NOT " + Names.list(no));
  }

  public static String json(Verification found) {
    ObjectNode root = Json.object().put("format", Json.FORMAT).put("passed", found.passed());
    root.set("nodes", Json.array(found.nodes()));
    root.set("untried", Json.array(found.untried()));
    ArrayNode faults = root.putArray("faults");
    found.verdict().faults().forEach(it -> finding(faults.addObject().put("node", it.node()), it));
    ArrayNode notes = root.putArray("notes");
    found.verdict().notes().forEach(it -> finding(notes.addObject(), it));
    ArrayNode attempts = root.putArray("attempts");
    for (Attempt attempt : found.verdict().attempts()) {
      ObjectNode json = attempts.addObject().put("kind", attempt.kind().id());
      json.put("from", attempt.from());
      if (!attempt.to().isEmpty()) {
        json.put("to", attempt.to());
      }
      json.put("works", attempt.works());
      attempt.failure().ifPresent(why -> json.put("why", why));
    }
    ArrayNode checks = root.putArray("checks");
    for (CheckResult result : found.checks()) {
      if (result.status() == CheckResult.Status.NOT_APPLICABLE) {
        continue;
      }
      checks
          .addObject()
          .put("kind", result.check().kind().id())
          .put("via", result.check().via())
          .put("target", result.check().target())
          .put(
              "result",
              !result.isProblem()
                  ? "passed"
                  : result.status() == CheckResult.Status.UNKNOWN ? "unknown" : "failed")
          .put("why", result.detail());
    }
    return Json.document(root);
  }

  private static void finding(ObjectNode json, Finding finding) {
    json.put("kind", finding.first().kind().id()).put("what", finding.inWords());
  }
}
