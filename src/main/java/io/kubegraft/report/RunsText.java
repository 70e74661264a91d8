package io.kubegraft.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Problem;
import io.kubegraft.run.RunFolder;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Json;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Page;
import io.kubegraft.view.text.Table;
import io.kubegraft.view.text.Times;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;

/// Runs on a terminal: all in a table, or one step by step.
public final class RunsText {
  private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");
  private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");
  private static final int WHAT = 60;

  private RunsText() {}

  public static String list(List<KeptRun> runs, Look look, ZoneId zone) {
    Table table = new Table("ID", "STARTED", "BY", "ENDED", "TOOK", "WHAT");
    for (KeptRun run : runs) {
      table.row(
          run.id(),
          MINUTE.format(run.began().atZone(zone)),
          run.setting().map(RunContext::by).orElse("unknown"),
          run.ending().word(),
          Times.took(run.took()),
          Columns.fit(run.what(), WHAT));
    }
    List<String> lines = table.lines();
    Page page = new Page(look);
    page.line(look.bold(lines.getFirst()));
    for (int i = 0; i < runs.size(); i++) {
      page.line(painted(runs.get(i).ending(), lines.get(i + 1), look));
    }
    return page.text();
  }

  private static String painted(Ending ending, String text, Look look) {
    return switch (ending) {
      case DONE, RUNNING, NOTHING -> text;
      case PARTIAL, INTERRUPTED, STOPPED -> look.yellow(text);
      case FAILED, CUT_OFF -> look.red(text);
    };
  }

  /// The same for programs; docs/reference/json.md says what each field means.
  public static String json(List<KeptRun> runs) {
    ObjectNode node = Json.object().put("format", Json.FORMAT);
    ArrayNode all = node.putArray("runs");
    for (KeptRun run : runs) {
      ObjectNode each = all.addObject().put("run", run.id());
      each.put("at", Json.instant(run.began()));
      run.setting().ifPresent(setting -> each.put("by", setting.by()));
      each.put("outcome", run.ending().id()).put("tookMillis", run.took().toMillis());
      each.put("what", run.what()).put("folder", run.folder().toString());
    }
    return Json.document(node);
  }

  /// One run, its steps in the order in which they started.
  public static String one(KeptRun run, Look look, ZoneId zone) {
    Page page = new Page(look);
    page.line(look.bold("Run " + run.id() + ": " + Columns.clean(run.what())));
    page.fact("Started", Summary.time(run.began(), zone));
    run.setting()
        .ifPresent(setting -> {
          page.fact("By", setting.by() + ", " + setting.typed());
          page.fact("Cluster", setting.before().cluster() + " " + setting.before().version());
        });
    page.fact("Ended", run.ending().word() + ", after " + Times.took(run.took()));
    steps(run, look, zone, page);
    for (KeptStep step : run.failures()) {
      page.gap();
      page.problem(look.red("✘"), step.id() + ": " + step.text());
      commands(page, "    ", step.next(), look);
      Code.of(step.code()).ifPresent(code -> page.line("    " + look.dim(Problem.more(code))));
    }
    if (!run.next().isEmpty()) {
      page.gap();
      commands(page, "", run.next(), look);
    }
    page.gap();
    page.fact("Files", run.folder().toString());
    page.fact("Page", "kubegraft runs open " + run.id());
    return page.text();
  }

  private static void steps(KeptRun run, Look look, ZoneId zone, Page page) {
    if (run.steps().isEmpty()) {
      page.gap();
      page.paragraph(
          "",
          "",
          "It stopped before its first step, and changed nothing. "
              + RunFolder.LOG
              + " may have details.");
      return;
    }
    page.gap();
    Table table = new Table(List.of(3), "TIME", "HOST", "STEP", "TOOK", "RESULT");
    List<KeptStep> ordered =
        run.steps().stream()
            .sorted(
                java.util.Comparator.comparing((KeptStep step) -> !step.ran())
                    .thenComparing(KeptStep::from))
            .toList();
    for (KeptStep step : ordered) {
      table.row(
          step.ran() ? CLOCK.format(step.from().atZone(zone)) : "–",
          step.host(),
          step.kind(),
          Steps.took(step),
          // Never cut: paths in it are there to be copied.
          Steps.ending(step));
    }
    List<String> lines = table.lines();
    page.line(look.bold(lines.getFirst()));
    for (int i = 0; i < ordered.size(); i++) {
      String line = lines.get(i + 1);
      page.line(
          switch (ordered.get(i).state()) {
            case DONE, UNCHANGED -> line;
            case PLANNED, SKIPPED, AT_WORK -> look.yellow(line);
            case FAILED -> look.red(line);
          });
    }
  }

  /// Never wrapped: they are there to be copied.
  private static void commands(Page page, String indent, String commands, Look look) {
    String lead = indent + "Next: ";
    for (String command : Columns.lines(commands)) {
      page.line(lead + look.bold(command));
      lead = " ".repeat(lead.length());
    }
  }
}
