package io.kubegraft.cluster.etcd;

import io.kubegraft.problem.Next;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What can be found out of a cluster whose etcd may have lost its quorum, host by host.
///
/// @param etcd as its members tell
/// @param hosts control planes and etcd hosts of the inventory, by name
public record EtcdSurvey(EtcdState etcd, SequencedMap<String, Found> hosts) {
  public EtcdSurvey {
    hosts = Collections.unmodifiableSequencedMap(new TreeMap<>(hosts));
  }

  /// How far we got on a host.
  public sealed interface Found {
    record Read(EtcdRemains remains) implements Found {}

    /// Nothing came from there. It may be off, or only cut off from here.
    record Silent(String why) implements Found {}

    /// It is up, and could not be looked at.
    record Shut(String why, Next toLogIn) implements Found {}
  }

  /// Those that could be looked at, by name.
  public SequencedMap<String, EtcdRemains> read() {
    SequencedMap<String, EtcdRemains> read = new TreeMap<>();
    hosts.forEach((name, found) -> {
      if (found instanceof Found.Read(EtcdRemains remains)) {
        read.put(name, remains);
      }
    });
    return read;
  }

  public List<String> silent() {
    return hosts.entrySet().stream()
        .filter(entry -> entry.getValue() instanceof Found.Silent)
        .map(Map.Entry::getKey)
        .toList();
  }

  /// The first host that is up and could not be looked at.
  public Stream<Map.Entry<String, Found.Shut>> shut() {
    return hosts.entrySet().stream()
        .flatMap(entry ->
            entry.getValue() instanceof Found.Shut shut
                ? Stream.of(Map.entry(entry.getKey(), shut))
                : Stream.empty());
  }

  public Optional<EtcdRemains> on(String host) {
    return Optional.ofNullable(read().get(host));
  }
}
