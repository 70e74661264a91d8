package io.kubegraft.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Times;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;

/// The top of a page: what it was, who did it, how it ended, in half a minute's reading.
final class Summary {
  private static final int FEW = 5;
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

  private final HtmlWriter html;
  private final KeptRun run;

  Summary(HtmlWriter html, KeptRun run) {
    this.html = html;
    this.run = run;
  }

  void write(ZoneId zone) {
    html.in(
        "header",
        () -> {
          html.put("p", "kubegraft run " + run.id(), "class", "note");
          html.in(
              "h1",
              () -> {
                html.text(run.title()).blank();
                html.put("span", run.ending().word(), "class", "badge " + run.ending().id());
              });
          html.put("p", where(zone), "class", "note");
        });
    html.in("dl", this::facts, "class", "facts");
  }

  static String time(Instant at, ZoneId zone) {
    ZoneOffset offset = zone.getRules().getOffset(at);
    return TIME.format(at.atZone(zone)) + " UTC" + (offset.equals(ZoneOffset.UTC) ? "" : offset);
  }

  private String where(ZoneId zone) {
    String cluster =
        run.setting()
            .map(setting ->
                " · "
                    + cluster(setting.seen().orElse(setting.before()))
                    + " · by "
                    + setting.by()
                    + " · "
                    + setting.typed())
            .orElse("");
    return time(run.began(), zone) + cluster;
  }

  /// Of one that did not answer the version is not known.
  private static String cluster(Diagram diagram) {
    return "cluster "
        + diagram.cluster()
        + (diagram.version().isEmpty() ? "" : ", Kubernetes " + diagram.version());
  }

  private void facts() {
    fact(
        switch (run.ending()) {
          case DONE, PARTIAL, FAILED, INTERRUPTED, STOPPED, NOTHING -> "Took";
          case RUNNING -> "Running for";
          case CUT_OFF -> "Aborted after";
        },
        Times.took(run.took()));
    if (!run.plan().path("newcomers").isEmpty()) {
      fact("Added, in service", names(run.added()));
    }
    if (!run.plan().path("leaving").isEmpty()) {
      fact("Removed", names(run.removed()));
    }
    hosts("Failed", "failed");
    hosts("Not finished", "unfinished");
    hosts("In service, not up to date", "behind");
    fact("Restarted", restarts());
    etcd().ifPresent(way -> fact("etcd", way));
    run.felt().stream()
        .filter(ClientAvailability::client)
        .forEach(felt -> {
          var reads = felt.total(ClientAvailability.Moment::reads);
          var writes = felt.total(ClientAvailability.Moment::writes);
          fact(
              "Failed requests, " + felt.name(),
              (reads.failures() + writes.failures())
                  + " of "
                  + (reads.requests() + writes.requests()));
        });
  }

  private void fact(String name, String... values) {
    html.in(
        "div",
        () -> {
          html.put("dt", name);
          html.in("dd", () -> html.words(List.of(values)));
        });
  }

  private void hosts(String name, String field) {
    List<String> hosts = KeptRun.texts(run.result().path(field));
    if (!hosts.isEmpty()) {
      fact(name, names(hosts));
    }
  }

  private static String[] names(List<String> hosts) {
    if (hosts.isEmpty()) {
      return new String[] {"none"};
    }
    return hosts.size() > FEW
        ? new String[] {Names.count(hosts.size(), "host")}
        : Names.sorted(hosts).toArray(String[]::new);
  }

  private String restarts() {
    List<String> restarts =
        run.steps().stream()
            .filter(step -> step.disrupts().startsWith("restarts "))
            .filter(step -> step.state() == KeptStep.State.DONE || step.failed())
            .map(step ->
                step.disrupts().substring("restarts ".length())
                    + (step.failed() ? " (perhaps: the step failed)" : ""))
            .toList();
    return restarts.isEmpty() ? "nothing" : String.join(", ", restarts);
  }

  /// Empty where the plan was to change nothing of it.
  private Optional<String> etcd() {
    JsonNode shapes = run.plan().path("etcd");
    if (shapes.isEmpty()) {
      return Optional.empty();
    }
    EtcdShape before =
        new EtcdShape(
            shapes.path(0).path("voters").asInt(),
            shapes.path(0).path("learners").asInt(),
            shapes.path(0).path("down").asInt());
    return Optional.of(
        before.members()
            + " → "
            + run.etcd()
                .map(now -> now.members() + "; " + now.bearing())
                .orElse("not read after the run"));
  }
}
