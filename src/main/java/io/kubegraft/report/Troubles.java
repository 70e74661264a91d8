package io.kubegraft.report;

import io.kubegraft.problem.Code;
import io.kubegraft.view.text.HostGroup;
import io.kubegraft.view.text.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// What went wrong, with what the host said and what to do, before anything else; and at the page's
/// end what each kind of problem means.
final class Troubles {
  /// Different problems that are told whole.
  private static final int MOST = 20;

  /// Letters of one problem, from its end: that is where logs tell.
  private static final int LONGEST = 8000;

  private final HtmlWriter html;
  private final KeptRun run;
  private final Steps steps;
  private final Set<String> codes = new TreeSet<>();

  Troubles(HtmlWriter html, KeptRun run, Steps steps) {
    this.html = html;
    this.run = run;
    this.steps = steps;
  }

  private record Trouble(
      String host, String title, String anchor, String text, String code, String next) {}

  void write() {
    List<Trouble> all = new ArrayList<>();
    run.failures()
        .forEach(step ->
            all.add(
                new Trouble(
                    step.host(),
                    step.kind() + " failed",
                    steps.anchor(step),
                    step.text(),
                    step.code(),
                    step.next())));
    run.plan()
        .path("leftOut")
        .forEach(left ->
            all.add(
                new Trouble(
                    left.path("host").asText(),
                    "skipped by the plan",
                    "plan",
                    left.path("what").asText(),
                    left.path("code").asText(),
                    left.path("next").asText())));
    List<HostGroup<Trouble>> alike =
        HostGroup.of(all, Trouble::host, each -> each.title() + each.text());
    if (alike.isEmpty() && run.atWork().isEmpty() && run.next().isEmpty()) {
      return;
    }
    html.in(
        "section",
        () -> {
          html.put("h2", alike.isEmpty() ? "Not finished" : "What went wrong");
          atWork();
          alike.stream().limit(MOST).forEach(this::trouble);
          if (alike.size() > MOST) {
            html.put("p", Names.count(alike.size() - MOST, "more problem") + ": see events.jsonl.");
          }
          boolean told = all.stream().anyMatch(trouble -> trouble.next().endsWith(run.next()));
          if (!run.next().isEmpty() && !told) {
            html.put("h3", "Next");
            html.lines("pre", run.next(), "class", "next");
          }
        },
        "class",
        "troubles " + run.ending().id());
  }

  private void atWork() {
    if (run.ending() == Ending.CUT_OFF) {
      html.put(
          "p",
          "kubegraft was stopped before the run finished: it was killed, or its machine went"
              + " down. The next apply resumes from the current state of the cluster.");
    }
    if (!run.atWork().isEmpty()) {
      html.put("p", run.ending() == Ending.RUNNING ? "Running now:" : "Steps that were running:");
      html.in(
          "ul",
          () ->
              run.atWork().stream()
                  .limit(MOST)
                  .forEach(step ->
                      html.in(
                          "li",
                          () -> {
                            html.put(
                                "a",
                                step.kind() + " on " + step.host(),
                                "href",
                                "#" + steps.anchor(step));
                            html.text(": " + (step.text().isEmpty() ? step.what() : step.text()));
                          })));
    }
  }

  private void trouble(HostGroup<Trouble> alike) {
    Trouble trouble = alike.first();
    html.in(
        "article",
        () -> {
          html.in(
              "h3",
              () -> {
                html.text(alike.inWords());
                html.text(": ").blank();
                html.put("a", trouble.title(), "href", "#" + trouble.anchor());
              });
          if (!alike.isOne()) {
            html.put("p", "The same on " + Names.ranges(alike.hosts()) + ".", "class", "note");
          }
          html.lines("pre", cut(trouble.text()), "class", "said");
          if (!trouble.next().isEmpty()) {
            html.lines("pre", trouble.next(), "class", "next");
          }
          Code.of(trouble.code())
              .ifPresent(code -> {
                codes.add(code.id());
                html.in(
                    "p",
                    () -> {
                      html.text("What this means: ").blank();
                      html.put("a", code.id(), "href", "#" + code.id());
                    });
              });
        });
  }

  private static String cut(String text) {
    return text.length() <= LONGEST
        ? text
        : text.lines()
                .findFirst()
                .map(first -> first.substring(0, whole(first, Math.min(500, first.length()))))
                .orElse("")
            + "\n… (the whole text is in events.jsonl)\n"
            + text.substring(whole(text, text.length() - LONGEST));
  }

  /// The same place, or the next where no sign is cut in half.
  private static int whole(String text, int at) {
    return at < text.length() && Character.isLowSurrogate(text.charAt(at)) ? at + 1 : at;
  }

  /// What the codes mean that the page has named.
  void explain() {
    if (codes.isEmpty()) {
      return;
    }
    html.put("h2", "What the codes mean");
    html.in(
        "dl",
        () ->
            codes.stream()
                .flatMap(id -> Code.of(id).stream())
                .forEach(code -> {
                  html.put("dt", code.id() + ": " + code.title(), "id", code.id());
                  html.put("dd", code.more());
                }));
  }
}
