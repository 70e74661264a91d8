package io.kubegraft.graft.node;

import io.kubegraft.graft.step.OwnCommand;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.TurnAction.Check;
import io.kubegraft.problem.Code;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// The operator's own check between the turns of nodes: `COMMAND VERSION NODE…`.
public final class TurnCheck implements Work {
  /// It may wait for storage to be in sync again.
  private static final Duration LIMIT = Duration.ofHours(1);

  private final Check action;

  public TurnCheck(Check action) {
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    progress.at("running " + action.command());
    return new OwnCommand(
            "your health check",
            Code.UPGRADE_CHECK,
            action.command(),
            Stream.of(List.of(action.version()), action.nodes()).flatMap(List::stream).toList(),
            LIMIT)
        .run();
  }

  /// Its exit status is all that is known of it.
  @Override
  public void verify(Progress progress) {}
}
