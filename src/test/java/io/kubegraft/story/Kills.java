package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/// Ends runs without warning, each at another moment: when a kind of step begins, in its middle, or
/// right after it. The next run is started from another state folder, as from another machine, and
/// goes on.
///
/// All moments of a story take long, so each commit has its own {@link #OF_EACH}th part of them.
/// What was chosen is printed; `-Dkubegraft.kills=N` chooses the same again,
/// `-Dkubegraft.kills=all` all.
final class Kills {
  private static final String PROPERTY = "kubegraft.kills";
  private static final int OF_EACH = 7;

  /// Into a step that has just begun.
  private static final int MOMENT_MS = 400;

  private final Kubegraft here;
  private final Kubegraft there;
  private final boolean all;
  private final String seed;
  private final Random random;
  private final int first;
  private final Set<String> passed = new LinkedHashSet<>();
  private final List<String> killedAt = new ArrayList<>();

  Kills(Kubegraft here, Kubegraft there) {
    this.here = here;
    this.there = there;
    this.seed =
        System.getProperty(PROPERTY, Long.toString(Commit.in(LocalProgram.CHECKOUT).seed()));
    this.all = seed.equals("all");
    this.random = new Random(all ? 0 : Long.parseLong(seed));
    this.first = random.nextInt(OF_EACH);
  }

  /// Ends one run after this event of this kind of step.
  static void once(Kubegraft kubegraft, String event, String kind, String... words) {
    LocalProgram.Running running = kubegraft.start(words);
    kubegraft.awaitEvent(running, event, kind, "");
    running.signal("KILL");
    assertThat(running.await().exit()).as("killed at %s of %s", event, kind).isEqualTo(137);
  }

  /// Starts it again and again until one comes to its end, which must be a good one.
  ///
  /// @return what the last one said
  LocalProgram.Ended until(String... words) {
    LocalProgram.Ended ended = last(Optional.empty(), words).await();
    System.out.printf("killed at %s (-D%s=%s)%n", killedAt, PROPERTY, seed);
    assertThat(ended.exit()).as("after kills at %s: %s", killedAt, ended).isEqualTo(0);
    assertThat(killedAt).isNotEmpty();
    return ended;
  }

  /// The same until a step of this kind begins.
  ///
  /// @return that run, which goes on
  LocalProgram.Running upTo(String kind, String... words) {
    return last(Optional.of(kind + " begun"), words);
  }

  private LocalProgram.Running last(Optional<String> goal, String... words) {
    for (int run = 0; ; run++) {
      Kubegraft kubegraft = run % 2 == 0 ? here : there;
      LocalProgram.Running running = kubegraft.start(words);
      Optional<String> moment = moment(kubegraft, running, goal);
      if (moment.isEmpty() || moment.equals(goal)) {
        return running;
      }
      running.signal("KILL");
      running.await();
      killedAt.add(moment.get());
    }
  }

  /// Kinds of steps that began and were not yet done by an earlier run.
  Set<String> kinds() {
    Set<String> kinds = new LinkedHashSet<>();
    passed.forEach(moment -> kinds.add(moment.split(" ")[0]));
    return kinds;
  }

  /// Waits for one that is chosen, or the goal; empty if the run ends before.
  private Optional<String> moment(
      Kubegraft kubegraft, LocalProgram.Running running, Optional<String> goal) {
    List<String> chosen = new ArrayList<>();
    int[] read = {0};
    Lab.until(
        "a moment to kill " + running.command(),
        Duration.ofMinutes(10),
        () -> {
          boolean ended = !running.process().isAlive();
          List<JsonNode> journal = kubegraft.journalSoFar();
          while (chosen.isEmpty() && read[0] < journal.size()) {
            name(journal.get(read[0]++))
                .filter(it -> goal.equals(Optional.of(it)) || isChosen(it, journal.getFirst()))
                .ifPresent(chosen::add);
          }
          return ended || !chosen.isEmpty();
        });
    if (chosen.isEmpty() || !running.process().isAlive()) {
      return Optional.empty();
    }
    if (chosen.getFirst().endsWith("begun")) {
      pause(random.nextInt(MOMENT_MS));
    }
    return Optional.of(chosen.getFirst());
  }

  private static void pause(int millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private boolean isChosen(String moment, JsonNode runStarted) {
    // A plan with few kinds of steps has few moments, and must be killed once, too.
    int kinds = Set.copyOf(runStarted.at("/plan/steps").findValuesAsText("kind")).size();
    int ofEach = killedAt.isEmpty() ? Math.min(OF_EACH, kinds) : OF_EACH;
    return passed.add(moment) && (all || passed.size() % ofEach == first % ofEach);
  }

  private static Optional<String> name(JsonNode line) {
    String kind = line.path("kind").asText();
    return switch (line.path("event").asText()) {
      case "step-started" -> Optional.of(kind + " begun");
      case "step-progress" -> Optional.of(kind + " at work");
      case "step-done" -> Optional.of(kind + " done");
      default -> Optional.empty();
    };
  }
}
