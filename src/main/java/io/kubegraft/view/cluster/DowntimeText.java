package io.kubegraft.view.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.rolling.Downtime;
import io.kubegraft.cluster.rolling.Downtime.Interval;
import io.kubegraft.plan.step.Many;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Json;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Page;
import io.kubegraft.view.text.Table;
import io.kubegraft.view.text.Times;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What was measured of the applications, for the summary of a run.
final class DowntimeText {
  private DowntimeText() {}

  /// One row for each Service or probe that was down, the unannounced and longest first.
  static void table(Downtime downtime, Look look, Page page) {
    List<List<Interval>> groups =
        downtime.outages().stream()
            .collect(Collectors.groupingBy(Interval::name, TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .sorted(
                Comparator.comparing(DowntimeText::isAnnounced)
                    .thenComparing(DowntimeText::total, Comparator.reverseOrder()))
            .toList();
    if (groups.isEmpty()) {
      return;
    }
    Table table = new Table(List.of(1), "OUTAGE OF", "DOWN", "DURING", "NOTE");
    for (List<Interval> own : groups.subList(0, Math.min(groups.size(), Many.LINES))) {
      table.row(
          Columns.clean(own.getFirst().name()),
          (own.stream().allMatch(it -> it.exact() && it.over()) ? "" : "over ")
              + Times.took(total(own)),
          steps(own),
          Stream.of(
                  downtime.probes().contains(own.getFirst().name())
                      ? "probe"
                      : isAnnounced(own) ? "announced" : "not announced",
                  own.size() > 1 ? own.size() + " times" : "",
                  own.getLast().over() ? "" : "still down")
              .filter(note -> !note.isEmpty())
              .collect(Collectors.joining(", ")));
    }
    page.gap();
    List<String> lines = table.within(look.width());
    page.line(look.bold(lines.getFirst()));
    lines.stream().skip(1).forEach(page::line);
    if (groups.size() > Many.LINES) {
      page.line("and %d more; the report lists them".formatted(groups.size() - Many.LINES));
    }
  }

  static String summary(Downtime downtime) {
    long down = downtime.outages().stream().map(Interval::name).distinct().count();
    String watched =
        Names.count(downtime.services(), "Service")
            + (downtime.probes().isEmpty()
                ? ""
                : " and " + Names.count(downtime.probes().size(), "probe"));
    return (down == 0
            ? "no outage seen in " + watched
            : "%d of %s had an outage".formatted(down, watched))
        + (downtime.unmeasured().isEmpty()
            ? ""
            : "; Services were not measured for %s (%s)"
                .formatted(Times.took(total(downtime.unmeasured())), steps(downtime.unmeasured())));
  }

  private static String steps(List<Interval> intervals) {
    List<String> steps =
        intervals.stream().flatMap(it -> it.steps().stream().limit(1)).distinct().toList();
    return steps.isEmpty()
        ? "no step"
        : Columns.clean(steps.getFirst()) + (steps.size() > 1 ? " +" + (steps.size() - 1) : "");
  }

  private static boolean isAnnounced(List<Interval> intervals) {
    return intervals.stream().allMatch(Interval::announced);
  }

  private static Duration total(List<Interval> intervals) {
    return intervals.stream().map(Interval::length).reduce(Duration.ZERO, Duration::plus);
  }

  static ObjectNode json(Downtime downtime) {
    ObjectNode node = Json.object().put("services", downtime.services());
    node.set("probes", Json.array(downtime.probes()));
    ArrayNode outages = node.putArray("outages");
    for (Interval it : downtime.outages()) {
      outages.add(
          times(it)
              .put(downtime.probes().contains(it.name()) ? "probe" : "service", it.name())
              .put("over", it.over())
              .put("exact", it.exact())
              .put("announced", it.announced()));
    }
    ArrayNode unmeasured = node.putArray("unmeasured");
    downtime.unmeasured().forEach(it -> unmeasured.add(times(it)));
    return node;
  }

  private static ObjectNode times(Interval interval) {
    ObjectNode node =
        Json.object()
            .put("from", Json.instant(interval.from()))
            .put("millis", interval.length().toMillis());
    node.set("steps", Json.array(interval.steps()));
    return node;
  }
}
