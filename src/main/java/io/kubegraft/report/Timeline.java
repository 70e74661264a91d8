package io.kubegraft.report;

import io.kubegraft.cluster.Availability.Change;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Times;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Who did what when: a lane for each host, and below, on the same axis, what clients felt of each
/// server.
final class Timeline {
  private static final int TIP = 300;

  private final HtmlWriter html;
  private final KeptRun run;
  private final Steps steps;
  private final Scale scale;

  Timeline(HtmlWriter html, KeptRun run, Steps steps) {
    this.html = html;
    this.run = run;
    this.steps = steps;
    this.scale = new Scale(run.began(), run.until());
  }

  void write() {
    html.put("h2", "Timeline", "id", "timeline");
    html.in(
        "div",
        () -> {
          axis();
          steps.shown().forEach(this::lane);
          if (!steps.folded().isEmpty()) {
            html.put("p", steps.folded(), "class", "note");
          }
          new OutageLanes(html, scale, run.proof().path("applications")).write();
          if (!run.felt().isEmpty()) {
            html.put("h3", "Client requests");
            run.felt().forEach(this::felt);
            axis();
          }
        },
        "class",
        "chart",
        "style",
        "--tick:" + Scale.percent(scale.place(run.began().plusSeconds(scale.tick()))));
    legend();
  }

  private void axis() {
    html.in(
        "div",
        () -> {
          html.put("div", "");
          html.in(
              "div",
              () ->
                  scale
                      .ticks()
                      .forEach(at ->
                          html.put(
                              "span",
                              clock(at),
                              "style",
                              "left:" + Scale.percent(scale.place(run.began().plusSeconds(at))))),
              "class",
              "ticks");
        },
        "class",
        "lane axis",
        "aria-hidden",
        "true");
  }

  /// Seconds since the start, as a clock has them.
  private static String clock(long seconds) {
    return seconds < 3600
        ? String.format(Locale.ROOT, "%d:%02d", seconds / 60, seconds % 60)
        : String.format(
            Locale.ROOT, "%d:%02d:%02d", seconds / 3600, seconds / 60 % 60, seconds % 60);
  }

  private void lane(String host) {
    List<KeptStep> all = steps.of(host);
    html.in(
        "div",
        () -> {
          html.put("div", host, "class", all.stream().anyMatch(KeptStep::failed) ? "bad" : "name");
          html.in(
              "div",
              () -> Steps.rows(all).forEach(row -> html.in("div", () -> row.forEach(this::bar))),
              "class",
              "track");
        },
        "class",
        "lane");
  }

  private void bar(KeptStep step) {
    double from = scale.place(step.from());
    double width = scale.place(step.until()) - from;
    html.in(
        "a",
        () -> html.put("span", (step.failed() ? "✘ " : "") + step.kind()),
        "class",
        "bar "
            + Steps.group(step)
            + " "
            + step.state().css()
            + (step.disrupts().isEmpty() ? "" : " disrupts"),
        "style",
        "left:" + Scale.percent(from) + ";width:" + Scale.percent(width),
        "href",
        "#" + steps.anchor(step),
        "title",
        tip(step));
  }

  private static String tip(KeptStep step) {
    return Columns.fit(
        step.kind()
            + " on "
            + step.host()
            + ", "
            + Steps.took(step)
            + ": "
            + Steps.ending(step)
            + (step.disrupts().isEmpty() ? "" : " (" + step.disrupts() + ")"),
        TIP);
  }

  private void felt(ClientAvailability felt) {
    html.in(
        "div",
        () -> {
          html.in(
              "div",
              () -> {
                html.put("b", felt.name());
                html.put("small", summary(felt));
              },
              "class",
              failures(felt) == 0
                  ? "name"
                  : felt.change() == Change.NONE ? "bad name" : "warned name");
          html.in("div", () -> Chart.write(html, felt, scale), "class", "track");
        },
        "class",
        "lane felt");
  }

  private static long failures(ClientAvailability felt) {
    return felt.total(ClientAvailability.Moment::reads).failures()
        + felt.total(ClientAvailability.Moment::writes).failures();
  }

  private static String summary(ClientAvailability felt) {
    var reads = felt.total(ClientAvailability.Moment::reads);
    var writes = felt.total(ClientAvailability.Moment::writes);
    Duration longest =
        reads.longestStall().compareTo(writes.longestStall()) > 0
            ? reads.longestStall()
            : writes.longestStall();
    return (felt.change() == Change.NONE ? "" : felt.change().word() + " by the run; ")
        + failures(felt)
        + " of "
        + (reads.requests() + writes.requests())
        + " requests failed, longest wait "
        + wait(longest);
  }

  static String wait(Duration wait) {
    return wait.toMillis() < 1000 ? wait.toMillis() + " ms" : Times.took(wait);
  }

  private void legend() {
    html.in(
        "p",
        () -> {
          key("node", "node");
          key("etcd", "etcd");
          key("control", "control planes");
          if (run.steps().stream().anyMatch(step -> !step.disrupts().isEmpty())) {
            key("disrupts", "restarts something or changes etcd's members");
          }
          if (!run.failures().isEmpty()) {
            key("failed", "failed");
          }
          if (!run.atWork().isEmpty()) {
            key("at-work", "not finished");
          }
          if (!run.felt().isEmpty()) {
            key("reads", "longest wait for a read");
            key("writes", "for a write");
            key("failures", "requests failed");
          }
        },
        "class",
        "legend");
  }

  private void key(String css, String meaning) {
    html.in(
        "span",
        () -> {
          html.put("i", "", "class", css);
          html.text(meaning);
        });
  }
}
