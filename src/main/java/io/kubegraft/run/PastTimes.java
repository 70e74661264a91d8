package io.kubegraft.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Handling;
import io.kubegraft.plan.step.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// How long steps took in the last runs from this machine, from their journals. A run is never
/// decided by it, only told: what can't be read is as if it were not there.
///
/// @param byKind the median of each kind of step
/// @param runs how many runs that is from
public record PastTimes(Map<String, Duration> byKind, int runs) {
  private static final int MOST_RUNS = 10;
  private static final int MOST_BYTES = 4 << 20;
  private static final String DONE = "{\"event\":\"step-done\"";

  /// Takes longer than a worker's join, and has the same kind.
  private static final String JOIN_CONTROL_PLANE = "join as control plane";

  public PastTimes {
    byKind = Map.copyOf(byKind);
  }

  public static PastTimes none() {
    return new PastTimes(Map.of(), 0);
  }

  /// The same, with the lab's times for steps of an upgrade that no run here has done: for most
  /// clusters this machine sees the first one.
  public PastTimes orOfTheLab(Plan plan) {
    Map<String, Duration> all = new HashMap<>();
    for (Step step : plan.steps()) {
      Handling handling = step.action().handling();
      handling
          .usualSeconds()
          .ifPresent(seconds -> all.put(handling.kind(), Duration.ofSeconds(seconds)));
    }
    all.putAll(byKind);
    return new PastTimes(all, runs);
  }

  /// @param root where runs are kept
  public static PastTimes in(Path root) {
    Map<String, List<Long>> all = new TreeMap<>();
    int runs = 0;
    for (Path run : runs(root)) {
      Map<String, List<Long>> of = times(run);
      runs += of.isEmpty() ? 0 : 1;
      of.forEach((kind, took) -> all.computeIfAbsent(kind, _ -> new ArrayList<>()).addAll(took));
    }
    Map<String, Duration> medians = new HashMap<>();
    all.forEach((kind, took) -> {
      took.sort(Long::compare);
      medians.put(kind, Duration.ofMillis(took.get(took.size() / 2)));
    });
    return new PastTimes(medians, runs);
  }

  private static List<Path> runs(Path root) {
    try {
      return RunFolder.list(root).stream().limit(MOST_RUNS).toList();
    } catch (RunFolder.UnusableException e) {
      return List.of();
    }
  }

  Optional<Duration> of(Step step) {
    return Optional.ofNullable(
        byKind.get(
            step.action().has(Effect.JoinsControlPlane.class)
                ? JOIN_CONTROL_PLANE
                : step.action().kind()));
  }

  /// Of the steps that did something.
  private static Map<String, List<Long>> times(Path run) {
    Map<String, List<Long>> times = new HashMap<>();
    try {
      ObjectMapper mapper = new ObjectMapper();
      Set<String> controlPlanes = new HashSet<>();
      for (String line : RunFolder.journal(run, MOST_BYTES)) {
        if (line.startsWith(DONE)) {
          JsonNode done = mapper.readTree(line);
          String kind = done.path("kind").asText();
          String host = done.path("host").asText();
          if (kind.equals("shared")) {
            // Only control planes get files that they share, and before they join.
            controlPlanes.add(host);
          }
          if (done.path("changed").asBoolean()) {
            boolean joined = kind.equals("join") && controlPlanes.contains(host);
            times
                .computeIfAbsent(joined ? JOIN_CONTROL_PLANE : kind, _ -> new ArrayList<>())
                .add(done.path("tookMillis").asLong());
          }
        }
      }
    } catch (JsonProcessingException e) {
      // The last line of a run that was cut off; what stands before it counts.
      return times;
    } catch (IOException e) {
      return Map.of();
    }
    return times;
  }
}
