package io.kubegraft.session;

import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.remote.Fleet;

/// The hosts of an inventory, whether or not their cluster works.
public interface HostAccess extends AutoCloseable {
  ClusterSpec spec();

  Fleet fleet();

  int forks();

  @Override
  void close();
}
