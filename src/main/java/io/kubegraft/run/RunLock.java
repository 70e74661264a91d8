package io.kubegraft.run;

import io.kubegraft.plan.step.Step;
import java.util.Optional;

/// Keeps other runs away from the cluster.
public interface RunLock extends AutoCloseable {
  /// Why no further step may start.
  Optional<String> lost();

  /// Told of each step right before it changes anything.
  default void before(Step step) {}

  @Override
  void close();
}
