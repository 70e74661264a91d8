package io.kubegraft.run;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Part;
import io.kubegraft.plan.step.Step;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// `--until`: a run begins nothing that is expected to end later.
///
/// Steps that belong together begin only if all of them fit, with half as much time again: those of
/// one node, of all members of etcd, of all control planes. If they take longer all the same, it
/// stops between two members or control planes, but never within a node's turn: no node stays
/// drained. What was done is always checked.
public final class TimeWindow implements Brake, Consumer<Event> {
  /// The lab's pods end at once; others have 30 s for that, and then must start elsewhere.
  private static final Duration FIRST_EVICTION = Duration.ofMinutes(1);

  private final Instant end;
  private final InstantSource clock;
  private final PastTimes here;
  private final PastTimes usual;
  private final Map<Turn, List<Step>> turns;
  private final Set<Turn> begun = new HashSet<>();

  /// By kind, in this run.
  private final Map<String, Duration> longest = new HashMap<>();

  private Optional<String> closed = Optional.empty();

  /// @param host empty where the whole part belongs together
  private record Turn(Part part, String host) {
    static Turn of(Step step) {
      return new Turn(step.part(), step.part().phase().sideBySide() ? step.host() : "");
    }
  }

  public TimeWindow(Plan plan, PastTimes past, Instant end, InstantSource clock) {
    this.end = end;
    this.clock = clock;
    this.here = past;
    this.usual = past.orOfTheLab(plan);
    this.turns = plan.steps().stream().collect(Collectors.groupingBy(Turn::of));
  }

  @Override
  public synchronized void accept(Event event) {
    if (event instanceof Event.StepDone done) {
      longest.merge(
          done.step().action().kind(),
          done.took(),
          BinaryOperator.maxBy(Comparator.naturalOrder()));
    }
  }

  @Override
  public synchronized Optional<String> before(Step step) {
    Turn turn = Turn.of(step);
    if (step.action().has(Effect.Verifies.class)
        || (begun.contains(turn) && step.part().phase().inTurn())) {
      return Optional.empty();
    }
    Duration needed = begun.contains(turn) ? takes(step) : takes(turn).multipliedBy(3).dividedBy(2);
    if (closed.isEmpty() && clock.instant().plus(needed).isAfter(end)) {
      closed =
          Optional.of(
              "the next steps may need %d min, and would finish after the --until time"
                  .formatted(Math.max(1, Math.ceilDiv(needed.toSeconds(), 60))));
    }
    if (closed.isEmpty()) {
      begun.add(turn);
    }
    return closed;
  }

  private Duration takes(Turn turn) {
    return turns.getOrDefault(turn, List.of()).stream()
        .map(this::takes)
        .reduce(Duration.ZERO, Duration::plus);
  }

  private Duration takes(Step step) {
    Duration before =
        step.disrupts() instanceof Disruption.Evicts
            ? here.of(step).orElse(FIRST_EVICTION)
            : usual.of(step).orElse(Duration.ZERO);
    Duration now = longest.getOrDefault(step.action().kind(), Duration.ZERO);
    return now.compareTo(before) > 0 ? now : before;
  }
}
