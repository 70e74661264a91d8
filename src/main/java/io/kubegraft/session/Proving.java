package io.kubegraft.session;

import io.kubegraft.cluster.Availability;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.ProbedEtcd;
import io.kubegraft.observe.ServerProbes;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.problem.Next;
import io.kubegraft.run.Event;
import io.kubegraft.view.cluster.ControlPlaneProof;
import io.kubegraft.view.cluster.Proof;
import io.kubegraft.view.run.RunLog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Reads the cluster once more after a run; what is shown is what is there, not what was meant.
/// What can't be read is said, and changes nothing of how the run ended.
final class Proving {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final Session session;
  private final List<String> unread = new ArrayList<>();

  Proving(Session session) {
    this.session = session;
  }

  /// @param felt if the run touched control planes or etcd
  Proof prove(RunLog log, Event.RunResult result, Optional<Availability> felt, Next next) {
    Set<String> newNodes =
        result.grafted().stream()
            .flatMap(name -> session.spec().host(name).stream())
            .map(HostSpec::nodeName)
            .collect(Collectors.toSet());
    Optional<ControlPlaneProof> controlPlaneProof =
        felt.map(it -> controlPlaneProof(Optional.of(it)));
    return proof(log, result, newNodes, controlPlaneProof, next);
  }

  /// Of a cluster that was recovered: nobody could watch it from the beginning.
  ///
  /// @param next what goes on from there
  Proof proveRecovery(RunLog log, Event.RunResult result, Next next) {
    return proof(log, result, Set.of(), Optional.of(controlPlaneProof(Optional.empty())), next);
  }

  private Proof proof(
      RunLog log,
      Event.RunResult result,
      Set<String> newNodes,
      Optional<ControlPlaneProof> controlPlaneProof,
      Next next) {
    List<Node> nodes =
        read("the nodes", () -> session.cluster().api().nodes().all()).orElse(List.of());
    Instant now = session.cluster().api().time().instant();
    return new Proof(result, log.entries(), nodes, newNodes, controlPlaneProof, unread, now, next);
  }

  private ControlPlaneProof controlPlaneProof(Optional<Availability> felt) {
    Optional<EtcdState> etcd = read("etcd", () -> session.cluster().etcd().state());
    Optional<List<ApiServer>> servers =
        read("the API servers", () -> session.cluster().apiServers());
    Map<String, Duration> took =
        etcd.flatMap(state -> read("the members' times", () -> times(state))).orElse(Map.of());
    return new ControlPlaneProof(etcd, took, servers, felt);
  }

  /// The second read of each: the first one opens the connection.
  private Map<String, Duration> times(EtcdState etcd) {
    Map<String, Duration> times = new HashMap<>();
    try (ServerProbes probes = session.cluster().probes()) {
      for (EtcdMember member : etcd.voters()) {
        for (String url : member.clientUrls().stream().limit(1).toList()) {
          ProbedEtcd probed = probes.etcd(url);
          probed.read(LIMIT);
          long begin = System.nanoTime();
          if (probed.read(LIMIT).answered()) {
            times.put(member.id(), Duration.ofNanos(System.nanoTime() - begin));
          }
        }
      }
    }
    return times;
  }

  private <T> Optional<T> read(String what, Supplier<T> reading) {
    try {
      return Optional.of(reading.get());
    } catch (RuntimeException e) {
      // Whatever it is: the run is over, and how it ended must be told.
      unread.add(what + ": " + ApiWords.of(e));
      return Optional.empty();
    }
  }
}
