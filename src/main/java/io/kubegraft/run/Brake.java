package io.kubegraft.run;

import io.kubegraft.plan.step.Step;
import java.util.Optional;

/// Ends a run in order, where the operator wants that. It is asked when a step's turn has come, and
/// may wait for an answer.
public interface Brake {
  Brake NONE = _ -> Optional.empty();

  /// @return why this step is not begun, nor any that waits for it
  Optional<String> before(Step step);
}
