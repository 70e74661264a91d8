package io.kubegraft.run;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.Handling.Guarded;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.time.Clock;
import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Looks at the cluster, afresh, right before a step that disrupts, or that joins a host: every API
/// server ready, every etcd member healthy, one leader, one cluster ID, and what clients feel not
/// red. Otherwise the step is not done. So whatever dies during a run stops it before its next
/// disruption.
///
/// A worker joins through one API server; that another is down is no reason to keep it out.
///
/// What is seen once may be gone a moment later (a leader that is being chosen, a server that has
/// just been joined), so it is looked at again for a little while. Unknown is not healthy.
public final class Guard implements Consumer<Step> {
  private static final Duration PATIENCE = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Vitals vitals;
  private final Clock clock;

  public Guard(Vitals vitals, Clock clock) {
    this.vitals = vitals;
    this.clock = clock;
  }

  /// What must be well.
  public interface Vitals {
    /// Reads afresh, and says of everything that is not well what is wrong with it.
    ///
    /// @param all whether all of it is asked for, or just what a joining worker needs
    List<Trouble> troubles(boolean all);
  }

  /// @param what who is not well, and how
  /// @param next the command to look closer with
  public record Trouble(String what, Next next) {}

  @Override
  public void accept(Step step) {
    if (!isGuarded(step)) {
      return;
    }
    boolean all = guarded(step) != Guarded.BY_THE_COORDINATOR;
    Deadline end = Deadline.in(patience(step), clock);
    List<Trouble> troubles = vitals.troubles(all);
    while (!troubles.isEmpty() && !end.passed()) {
      try {
        clock.sleep(PAUSE);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw refusal(step, troubles);
      }
      troubles = vitals.troubles(all);
    }
    if (!troubles.isEmpty()) {
      throw refusal(step, troubles);
    }
  }

  private static Duration patience(Step step) {
    return guarded(step) == Guarded.IF_IT_DISRUPTS_WITH_PATIENCE
        ? PATIENCE.multipliedBy(6)
        : PATIENCE;
  }

  private static Guarded guarded(Step step) {
    return step.action().handling().guarded();
  }

  private static boolean isGuarded(Step step) {
    return switch (guarded(step)) {
      case IF_IT_DISRUPTS, IF_IT_DISRUPTS_WITH_PATIENCE -> step.disruptsSomething();
      case ALWAYS, BY_THE_COORDINATOR -> true;
    };
  }

  private static StepException refusal(Step step, List<Trouble> troubles) {
    StringBuilder what =
        new StringBuilder(
            step.host()
                + ": this step was not started and changed nothing, because this is not"
                + " healthy:");
    troubles.forEach(trouble -> what.append("\n  ").append(trouble.what()));
    return new StepException(
        Code.NOT_WELL,
        what.toString(),
        Next.all(troubles.stream().map(Trouble::next))
            .then(Next.apply().as("when that is fixed: it resumes from the current state")));
  }
}
