package io.kubegraft.cluster.value;

import java.util.Collection;

/// What pods ask for, or a node can give: as the scheduler counts it.
///
/// @param milliCpu thousandths of a CPU
/// @param memory bytes
public record Resources(long milliCpu, long memory, long pods) {
  public static final Resources NONE = new Resources(0, 0, 0);

  public Resources plus(Resources other) {
    return new Resources(milliCpu + other.milliCpu, memory + other.memory, pods + other.pods);
  }

  public Resources minus(Resources other) {
    return new Resources(milliCpu - other.milliCpu, memory - other.memory, pods - other.pods);
  }

  public boolean holds(Resources other) {
    return milliCpu >= other.milliCpu && memory >= other.memory && pods >= other.pods;
  }

  public static Resources sum(Collection<Resources> all) {
    return all.stream().reduce(NONE, Resources::plus);
  }
}
