package io.kubegraft.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// What clients felt while a cluster was changed: every API server and etcd member asked by itself,
/// and clients that ask the next one where one doesn't answer.
///
/// @param watched how long
/// @param endpoints each by itself; their failures count, also those of a planned restart
/// @param clients one for the API, one for etcd
/// @param leaderChanges how often etcd was seen to have chosen a leader anew
/// @param controlPlaneEndpoint what a kubeconfig sees, without failover
public record Availability(
    Duration watched,
    List<Felt> endpoints,
    List<Felt> clients,
    int leaderChanges,
    Optional<Felt> controlPlaneEndpoint) {
  public Availability {
    endpoints = List.copyOf(endpoints);
    clients = List.copyOf(clients);
  }

  public Availability(
      Duration watched, List<Felt> endpoints, List<Felt> clients, int leaderChanges) {
    this(watched, endpoints, clients, leaderChanges, Optional.empty());
  }

  /// What a run did to a server on purpose.
  public enum Change {
    NONE,
    RESTARTED,
    REMOVED;

    /// As people and programs read it.
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param change until when it was removed it counts as any other
  public record Felt(String name, Change change, Figures reads, Figures writes) {
    /// Reads and writes alternate, so one lost request stalls only one of them, and a gap both.
    public Duration longestGap() {
      return Collections.min(List.of(reads.longestStall(), writes.longestStall()));
    }
  }

  /// @param failures of the requests, those without an answer or with a refusal
  /// @param unknown of the requests, those that never got there because of our own connection
  /// @param longestStall from the moment something was asked to the first answer after it, at worst
  public record Figures(long requests, long failures, long unknown, Duration longestStall) {}
}
