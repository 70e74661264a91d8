package io.kubegraft.plan.trial;

import java.util.List;
import java.util.stream.IntStream;

/// Which nodes are tried against each other. All with all would grow with the square of the
/// cluster, so that is done only within small groups.
public final class TrialGroups {
  public static final int LARGEST = 6;

  private TrialGroups() {}

  /// Nodes are dealt out like cards: names that follow each other are often of one rack, and a
  /// group should cross racks.
  public static <T> List<List<T>> of(List<T> nodes) {
    int groups = Math.ceilDiv(nodes.size(), LARGEST);
    return IntStream.range(0, groups)
        .mapToObj(group ->
            IntStream.iterate(group, i -> i < nodes.size(), i -> i + groups)
                .mapToObj(nodes::get)
                .toList())
        .toList();
  }
}
