package io.kubegraft.cluster.value;

import io.kubegraft.problem.Problem;
import java.util.Optional;
import java.util.SortedMap;

/// What some hosts have answered to one probe, and why the others have not, by inventory name.
public record HostAnswers<T>(SortedMap<String, T> read, SortedMap<String, Problem> unread) {
  public Optional<T> on(String host) {
    return Optional.ofNullable(read.get(host));
  }
}
