package io.kubegraft.run;

import java.util.Optional;

/// Keeps other runs away from the cluster.
public interface RunLock extends AutoCloseable {
  /// Why no further step may start.
  Optional<String> lost();

  @Override
  void close();
}
