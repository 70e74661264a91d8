package io.kubegraft.plan.create;

import io.kubegraft.cluster.host.Reach;
import io.kubegraft.layout.BackedUpCluster;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The rule that a cluster is rebuilt only when none of its old servers is left. Otherwise two
/// clusters with the same keys would compete for its workers.
public final class OldServers {
  private OldServers() {}

  /// host:port of the backup's servers, except addresses that an interrupted rebuild has taken
  /// over.
  static List<String> of(CreateFindings found) {
    Set<String> own =
        found.blueprint().founders().stream()
            .filter(found::isResumed)
            .flatMap(host ->
                Stream.concat(
                    host.ip().stream(),
                    Stream.of(Blueprint.address(host), Blueprint.memberAddress(host))))
            .collect(Collectors.toSet());
    return found.blueprint().backup().map(BackedUpCluster::servers).orElse(List.of()).stream()
        .filter(server -> !own.contains(HostPort.host(server)))
        .toList();
  }

  /// A server that could not be tried counts as responding.
  public static Optional<Refusal> refusal(
      String from, List<String> servers, Map<String, Reach> reaches) {
    return servers.stream()
        .filter(server -> reaches.getOrDefault(server, Reach.OPEN) == Reach.OPEN)
        .findFirst()
        .map(server ->
            new Refusal(
                Code.RESTORE,
                (reaches.containsKey(server)
                        ? "%s, a server of the backup's cluster, still responds to %s"
                        : "%s, a server of the backup's cluster, could not be checked from %s")
                    .formatted(server, from),
                Next.words(
                        "to keep that host, use kubegraft recover or kubegraft restore with the old inventory; otherwise power it off for good")
                    .thenApply()));
  }
}
