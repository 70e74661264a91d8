package io.kubegraft.run;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Handling.Lane;
import io.kubegraft.plan.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// How long a plan will take, and what is left of it: its steps played through, each as long as
/// such steps took before, each when those before it are done and its lane has room.
///
/// Nothing is said where there is a kind of step that no earlier run has done: an expectation that
/// leaves the slowest part out is worse than none.
public final class Forecast implements Consumer<Event> {
  private final List<Step> steps;
  private final PastTimes past;
  private final boolean known;
  private final Map<String, Instant> begun = new ConcurrentHashMap<>();
  private final Set<String> ended = ConcurrentHashMap.newKeySet();

  public Forecast(Plan plan, PastTimes past) {
    this.steps = plan.steps();
    this.past = past;
    this.known = steps.stream().allMatch(step -> past.of(step).isPresent());
  }

  @Override
  public void accept(Event event) {
    switch (event) {
      case Event.StepStarted(Instant at, Step step) -> begun.put(step.id(), at);
      case Event.StepDone done -> ended.add(done.step().id());
      case Event.StepFailed failed -> ended.add(failed.step().id());
      case Event.StepSkipped skipped -> ended.add(skipped.step().id());
      case Event.RunStarted _, Event.StepProgress _, Event.RunFinished _ -> {}
    }
  }

  /// From now to the end of the last step.
  public Optional<Duration> left(Instant now) {
    return known && !steps.isEmpty() ? Optional.of(played(now)) : Optional.empty();
  }

  private Duration played(Instant now) {
    Map<Lane, PriorityQueue<Duration>> places = new EnumMap<>(Lane.class);
    Map<String, Duration> ends = new HashMap<>();
    Duration last = Duration.ZERO;
    for (Step step : steps) {
      if (!ended.contains(step.id())) {
        Duration ready = Duration.ZERO;
        for (String before : step.after()) {
          ready = later(ready, ends.getOrDefault(before, Duration.ZERO));
        }
        Duration end = end(step, ready, places, now);
        ends.put(step.id(), end);
        last = later(last, end);
      }
    }
    return last;
  }

  private Duration end(
      Step step, Duration ready, Map<Lane, PriorityQueue<Duration>> places, Instant now) {
    Duration takes = past.of(step).orElse(Duration.ZERO);
    Instant since = begun.get(step.id());
    if (since != null) {
      takes = later(Duration.ZERO, takes.minus(Duration.between(since, now)));
    }
    Lane lane = step.lane() == Lane.ALONE_WITHOUT_JOINS ? Lane.ALONE : step.lane();
    if (Lanes.places(lane) == Integer.MAX_VALUE) {
      return ready.plus(takes);
    }
    PriorityQueue<Duration> free = places.computeIfAbsent(lane, _ -> new PriorityQueue<>());
    // Whoever is at work has its place already.
    Duration room = free.size() < Lanes.places(lane) ? Duration.ZERO : free.remove();
    Duration end = later(ready, room).plus(takes);
    free.add(end);
    return end;
  }

  private static Duration later(Duration left, Duration right) {
    return left.compareTo(right) > 0 ? left : right;
  }
}
