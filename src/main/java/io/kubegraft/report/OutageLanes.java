package io.kubegraft.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The lanes of the timeline that show when Services and probes were down, or not measured.
record OutageLanes(HtmlWriter html, Scale scale, JsonNode applications) {
  void write() {
    if (applications.isMissingNode()) {
      return;
    }
    html.put("h3", "Application outages");
    Map<String, List<JsonNode>> lanes = new TreeMap<>();
    for (JsonNode outage : applications.path("outages")) {
      lanes
          .computeIfAbsent(
              outage.path("service").asText(outage.path("probe").asText()), _ -> new ArrayList<>())
          .add(outage);
    }
    lanes.forEach((name, outages) -> lane(name, outages, "failed"));
    List<JsonNode> gaps = KeptRun.stream(applications.path("unmeasured")).toList();
    if (!gaps.isEmpty()) {
      lane("Services not measured", gaps, "at-work");
    }
    if (lanes.isEmpty()) {
      html.put(
          "p",
          "No outage was seen in "
              + Names.count(applications.path("services").asInt(), "Service")
              + ".",
          "class",
          "note");
    }
  }

  private void lane(String name, List<JsonNode> intervals, String css) {
    html.in(
        "div",
        () -> {
          html.put("div", name, "class", "name");
          html.in(
              "div",
              () -> html.in("div", () -> intervals.forEach(it -> bar(it, css))),
              "class",
              "track");
        },
        "class",
        "lane");
  }

  private void bar(JsonNode interval, String css) {
    RunReader.instant(interval.path("from").asText())
        .ifPresent(from -> {
          Duration length = Duration.ofMillis(interval.path("millis").asLong());
          double left = scale.place(from);
          html.in(
              "a",
              () -> html.put("span", Times.took(length)),
              "class",
              "bar " + css,
              "style",
              "left:%s;width:%s"
                  .formatted(
                      Scale.percent(left), Scale.percent(scale.place(from.plus(length)) - left)),
              "title",
              Times.took(length)
                  + (interval.path("announced").asBoolean() ? ", announced" : "")
                  + ", during "
                  + String.join(", ", KeptRun.texts(interval.path("steps"))));
        });
  }
}
