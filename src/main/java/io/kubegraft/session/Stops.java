package io.kubegraft.session;

import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Next;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// Where the operator wants a run to end before its plan does.
///
/// @param unpaused with `--pause`, the same command without it
/// @param until nothing is begun that would end later
/// @param goesOn the command that continues a plan that was stopped
public record Stops(
    Optional<Next> unpaused, Optional<ZonedDateTime> until, Function<Plan, Next> goesOn) {
  public static final Stops NONE = new Stops(Optional.empty(), Optional.empty(), _ -> Next.apply());

  private static final DateTimeFormatter SHOWN =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx", Locale.ROOT);

  /// As it can be typed.
  public static String shown(ZonedDateTime time) {
    return SHOWN.format(time);
  }

  /// The plan says how the time was understood.
  public Plan toldIn(Plan plan) {
    return until
        .filter(_ -> !plan.steps().isEmpty())
        .map(end ->
            plan.with(
                new Note(
                    "nothing is started that is expected to finish after "
                        + shown(end)
                        + " (--until); the remaining steps are left for another run")))
        .orElse(plan);
  }
}
