package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Kills a command once in each step kind of its {@link KillPoints}, and resumes it from another
/// state directory, as from another machine.
///
/// The version selects the moment within each step, so a fix meets the same kills as the failure
/// did. `-Dkubegraft.kills=TEXT` selects other moments, and `all` every moment of every kind.
final class Kills {
  private static final String SEED =
      System.getProperty("kubegraft.kills", Checkout.CURRENT.version());

  /// The longest delay of a kill after a step has started.
  private static final int DELAY_MS = 400;

  enum Moment {
    STARTED,
    PROGRESS,
    DONE;

    static Moment of(String seed, String kind) {
      return values()[random(seed, kind).nextInt(values().length)];
    }
  }

  private record Point(String kind, Moment moment) {
    static Optional<Point> of(String line) {
      JsonNode event = Kubegraft.json(line);
      return Stream.of(Moment.values())
          .filter(moment -> event.path("event").asText().equalsIgnoreCase("step-" + moment))
          .findFirst()
          .map(moment -> new Point(event.path("kind").asText(), moment));
    }

    @Override
    public String toString() {
      return kind + " " + moment;
    }
  }

  private final KillPoints points;
  private final Kubegraft here;
  private final Kubegraft there;
  private final List<JsonNode> steps = new ArrayList<>();
  private final Set<Point> killedAt = new LinkedHashSet<>();

  Kills(KillPoints points, Kubegraft here, Kubegraft there) {
    this.points = points;
    this.here = here;
    this.there = there;
  }

  /// Reruns the command until it exits by itself, which must be with success.
  LocalProgram.Ended until(String... words) {
    LocalProgram.Ended ended = last(Optional.empty(), words).await();
    System.out.printf("killed at %s (-Dkubegraft.kills=%s)%n", killedAt, SEED);
    assertThat(ended.exit()).as("after kills at %s: %s", killedAt, ended).isEqualTo(0);
    assertThat(killedAt).isNotEmpty();
    assertThat(kinds()).as("the step kinds of %s", points).containsAll(points.kinds());
    return ended;
  }

  /// Reruns the command until a step of this kind starts, and returns that run.
  LocalProgram.Running upTo(String kind, String... words) {
    return last(Optional.of(new Point(kind, Moment.STARTED)), words);
  }

  /// The step kinds that any of the runs has started.
  Set<String> kinds() {
    return steps.stream().map(event -> event.path("kind").asText()).collect(Collectors.toSet());
  }

  /// The `step-done` events of all runs.
  List<JsonNode> done() {
    return steps.stream()
        .filter(event -> event.path("event").asText().equals("step-done"))
        .toList();
  }

  private LocalProgram.Running last(Optional<Point> goal, String... words) {
    while (true) {
      Kubegraft kubegraft = killedAt.size() % 2 == 0 ? here : there;
      LocalProgram.Running running = kubegraft.start(words);
      Optional<Point> point =
          kubegraft
              .tail()
              .await(
                  running.process(),
                  "a moment to kill " + running.command(),
                  Duration.ofMinutes(20),
                  line ->
                      Point.of(line)
                          .filter(it -> goal.equals(Optional.of(it)) || isDue(it))
                          .isPresent())
              .flatMap(Point::of);
      boolean killed = point.isPresent() && !point.equals(goal) && kill(running, point.get());
      kubegraft.tail().newLines().stream()
          .filter(line -> Point.of(line).isPresent())
          .map(Kubegraft::json)
          .forEach(steps::add);
      if (!killed) {
        return running;
      }
    }
  }

  /// A step that reports no progress is killed when it is done.
  private boolean isDue(Point point) {
    if (SEED.equals("all")) {
      return !killedAt.contains(point);
    }
    return points.kinds().contains(point.kind())
        && killedAt.stream().noneMatch(it -> it.kind().equals(point.kind()))
        && point.moment().compareTo(Moment.of(SEED, point.kind())) >= 0;
  }

  /// False if the run exited first.
  private boolean kill(LocalProgram.Running running, Point point) {
    if (point.moment() == Moment.STARTED) {
      try {
        Thread.sleep(random(SEED, point.kind()).nextInt(DELAY_MS));
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
    running.process().destroyForcibly();
    return running.await().exit() == 128 + 9 && killedAt.add(point);
  }

  private static SplittableRandom random(String seed, String kind) {
    return new SplittableRandom((seed + " " + kind).hashCode());
  }
}
