package io.kubegraft.graft.certificates;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.Leases;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.RemoteException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/// Waits until other programs show that new certificates are in use: servers by a handshake, the
/// API server by its answer to each client, kubelet and controllers by their leases.
///
/// @param through control planes, of which any one tells of leases
record CertificateProof(CertificateFiles files, List<String> through, Duration limit) {
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Duration ANSWER = Duration.ofSeconds(5);
  private static final Set<CertificateUse> SERVERS =
      Set.of(
          CertificateUse.APISERVER,
          CertificateUse.ETCD_SERVER,
          CertificateUse.ETCD_PEER,
          CertificateUse.KUBELET_SERVING);
  private static final Set<CertificateUse> API_CLIENTS =
      Set.of(
          CertificateUse.ADMIN,
          CertificateUse.SUPER_ADMIN,
          CertificateUse.ADMIN_COPY,
          CertificateUse.APISERVER_KUBELET_CLIENT,
          CertificateUse.CONTROLLER_MANAGER,
          CertificateUse.SCHEDULER);

  /// @return the host's certificates
  /// @throws StepException with what was missing last
  HostCertificates await(Progress progress) {
    AtomicReference<HostCertificates> seen = new AtomicReference<>();
    until(progress, () -> notInUse(seen.updateAndGet(_ -> files.read())));
    HostCertificates found = Objects.requireNonNull(seen.get());
    if (found.isControlPlane()) {
      until(progress, () -> asking(List.of(name()), this::unready));
      for (Item item : batch().items()) {
        if (API_CLIENTS.contains(item.use())) {
          until(progress, () -> refused(files.find(found, item)));
        }
      }
    }
    if (batch().restarts().contains(Batch.KUBELET) && found.node().isPresent()) {
      Instant started = Instant.ofEpochSecond(found.started().getOrDefault(Batch.KUBELET, 0L) + 1);
      until(
          progress,
          () -> asking(through, cluster -> silent(cluster, found.node().orElseThrow(), started)));
    }
    // A holder has another clock, so its lease is compared with itself.
    Map<String, Instant> first = new HashMap<>();
    List<String> elected =
        CertificateUse.readers()
            .filter(batch().restarts()::contains)
            .filter(program -> !found.unelected().contains(program))
            .toList();
    if (!elected.isEmpty()) {
      until(progress, () -> asking(through, cluster -> leaderless(cluster, elected, first)));
    }
    return found;
  }

  private void until(Progress progress, Supplier<Optional<String>> missing) {
    new Waiting(limit, PAUSE, progress)
        .until(
            () -> missing.get().map(why -> name() + ": " + why), Code.CERTIFICATE_RENEWAL, next());
  }

  private Optional<String> notInUse(HostCertificates found) {
    for (String program : batch().restarts()) {
      if (!program.equals("kube-apiserver") && !found.started().containsKey(program)) {
        return Optional.of(program + " is not running");
      }
    }
    return batch().items().stream()
        .filter(item -> SERVERS.contains(item.use()))
        .map(item -> files.find(found, item))
        .filter(it -> it.shown().isEmpty() || !it.shownInstead().isEmpty())
        .map(it ->
            (it.shown().isEmpty()
                    ? "no server responds with "
                    : "its server still presents the old ")
                + it.path())
        .findFirst();
  }

  /// With admin.conf and etcd's client certificate as they are now, on new connections.
  private Optional<String> unready(LiveCluster cluster) {
    Health api = cluster.api().readable(ANSWER);
    if (!api.isHealthy()) {
      return Optional.of("its API server is " + api.inWords());
    }
    return !batch().has(CertificateUse.APISERVER_ETCD_CLIENT) || cluster.etcd().state().hasQuorum()
        ? Optional.empty()
        : Optional.of("etcd does not accept the API server's new certificate");
  }

  private Optional<String> refused(HostCertificate client) {
    String answer = Reported.line(files.answerTo(client));
    return answer.matches("HTTP/\\S+ 200.*")
        ? Optional.empty()
        : Optional.of(
            "its API server does not accept "
                + client.path()
                + ": "
                + (answer.isEmpty() ? "no response" : answer));
  }

  private static Optional<String> silent(LiveCluster cluster, String node, Instant started) {
    return cluster
            .api()
            .leases()
            .ofNode(node)
            .flatMap(Leases.Held::renewed)
            .filter(started::isBefore)
            .isPresent()
        ? Optional.empty()
        : Optional.of("its kubelet has not renewed the node's lease");
  }

  /// Where there is no lease at all, none is elected.
  ///
  /// @param first gets when each lease was renewed as it is first seen
  private static Optional<String> leaderless(
      LiveCluster cluster, List<String> programs, Map<String, Instant> first) {
    Optional<String> missing = Optional.empty();
    for (String program : programs) {
      Optional<Instant> renewed =
          cluster.api().leases().ofProgram(program).flatMap(Leases.Held::renewed);
      if (renewed.filter(now -> now.equals(first.computeIfAbsent(program, _ -> now))).isPresent()) {
        missing = Optional.of("no " + program + " renews its lease");
      }
    }
    return missing;
  }

  /// The answer through the first of these that gives one.
  private Optional<String> asking(
      List<String> hosts, Function<LiveCluster, Optional<String>> question) {
    String why = "no control plane is known";
    for (String host : hosts) {
      try (LiveCluster cluster = LiveCluster.on(files.hosts().apply(host))) {
        return question.apply(cluster);
      } catch (KubernetesClientException | ObserveException | RemoteException e) {
        why = "the API can't be queried through " + host + ": " + ApiWords.of(e);
      }
    }
    return Optional.of(why);
  }

  private Batch batch() {
    return files.batch();
  }

  private String name() {
    return files.host().name();
  }

  private Next next() {
    return Next.on(name(), "crictl ps -a; journalctl -u kubelet -n 30").thenApply();
  }
}
