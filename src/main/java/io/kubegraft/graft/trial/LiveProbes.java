package io.kubegraft.graft.trial;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.Reply;
import io.kubegraft.observe.ServerProbes;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.plan.trial.Attempt.Kind;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/// The probes of trials, on a live cluster. One for all trials of a run.
public final class LiveProbes implements Probes, AutoCloseable {
  private static final Duration STARTING = Duration.ofSeconds(90);
  private static final Duration ASKING = Duration.ofSeconds(4);

  /// Many trials at once ask the API servers how they are no more often than this.
  private static final long FRESH = Duration.ofSeconds(1).toNanos();

  /// What an API server is told by a kubelet whose request for a certificate is not approved.
  private static final String NO_CERTIFICATE = "tls: internal error";

  private final LiveCluster cluster;
  private final SharedPods pods;
  private final Semaphore hosts;
  private final Object explaining = new Object();
  private Optional<Opened> opened = Optional.empty();
  private List<ApiServer> servers = List.of();
  private long serversSeen = Clock.SYSTEM.nanos() - FRESH - 1;

  /// Asks nothing yet.
  ///
  /// @param forks on so many hosts scripts run at once
  public LiveProbes(LiveCluster cluster, int forks) {
    this.hosts = new Semaphore(forks, true);
    this.cluster = cluster;
    this.pods =
        new SharedPods(cluster.api(), STARTING, host -> inTurn(() -> PodPackets.pauseImage(host)));
  }

  private <T> T inTurn(Supplier<T> script) {
    hosts.acquireUninterruptibly();
    try {
      return script.get();
    } finally {
      hosts.release();
    }
  }

  /// @param name of the API's Service in the cluster's DNS
  private record Opened(ServerProbes probes, String name, String address, int port) {}

  private synchronized Opened opened() {
    if (opened.isEmpty()) {
      Map.Entry<String, Integer> service = cluster.api().trialPods().apiService();
      String name = "kubernetes.default.svc." + cluster.api().settings().dnsDomain();
      opened =
          Optional.of(new Opened(cluster.probes(), name, service.getKey(), service.getValue()));
    }
    return opened.orElseThrow();
  }

  @Override
  public Pod start(Party party, Optional<String> image, Progress progress) {
    return pods.start(party, image, progress);
  }

  @Override
  public synchronized List<ApiServer> apiServers() {
    if (Clock.SYSTEM.nanos() - serversSeen > FRESH) {
      servers =
          cluster.apiServersBy(opened().probes()).stream()
              .filter(server -> server.address().isPresent())
              .toList();
      serversSeen = Clock.SYSTEM.nanos();
    }
    return servers;
  }

  @Override
  public Optional<String> nodeBut(Set<String> nodes) {
    return cluster.api().nodes().all().stream()
        .filter(node -> node.ready().isHealthy() && !node.unschedulable())
        .filter(node -> !Grafting.isUnfinished(node) && !nodes.contains(node.name()))
        .filter(node -> !"windows".equals(node.labels().get("kubernetes.io/os")))
        .min(Comparator.comparing(Node::controlPlane).thenComparing(Node::name))
        .map(Node::name);
  }

  @Override
  public List<Attempt> from(Pod pod, List<ApiServer> apiServers, List<Pod> others) {
    Opened api = opened();
    List<List<String>> calls = new ArrayList<>();
    calls.add(List.of("dns", PodPackets.query(api.name(), api.address().contains(":"))));
    calls.add(List.of("connect", "service", api.address(), String.valueOf(api.port())));
    apiServers.forEach(it ->
        calls.add(
            List.of(
                "connect",
                "server/" + it.node(),
                it.address().orElseThrow(),
                String.valueOf(it.port()))));
    List<String> toPods = new ArrayList<>(List.of("pods"));
    others.forEach(other -> toPods.add(other.address()));
    calls.add(toPods);
    Said said;
    try {
      said = new Said(pod, inTurn(() -> PodPackets.of(pod).run(calls)));
    } catch (RemoteException e) {
      return List.of(
          Attempt.failed(Kind.ASK, pod.party().name(), "", String.valueOf(e.getMessage())));
    }
    String resolver = said.byKey().getOrDefault("resolver", "");
    List<Attempt> attempts = new ArrayList<>();
    attempts.add(said.of("dns", Kind.DNS, "", "53/udp", resolver + " for " + api.name()));
    attempts.add(said.of("service", Kind.API_SERVICE, "", api.port() + "/tcp", api.address()));
    for (ApiServer server : apiServers) {
      String end = server.node() + " (" + server.address().orElseThrow() + ")";
      attempts.add(
          said.of(
              "server/" + server.node(),
              Kind.API_SERVER,
              server.node(),
              server.port() + "/tcp",
              end));
    }
    for (Pod other : others) {
      String name = other.party().name();
      Attempt reached = said.of("pod/" + other.address(), Kind.POD, name, "TCP", named(other));
      attempts.add(reached);
      if (reached.works()) {
        attempts.add(said.of("full/" + other.address(), Kind.FULL_SIZE, name, "UDP", named(other)));
      }
    }
    return attempts;
  }

  /// What `packets.sh` printed in a pod.
  private record Said(Pod pod, Map<String, String> byKey) {
    Attempt of(String key, Kind kind, String to, String protocol, String end) {
      String said = byKey.getOrDefault(key, "the script printed no result");
      String from = pod.party().name();
      return said.equals(PodPackets.OK)
          ? Attempt.worked(kind, from, to)
          : Attempt.failed(
              kind, from, to, "%s from %s to %s: %s".formatted(protocol, named(pod), end, said));
    }
  }

  private static String named(Pod pod) {
    return "a pod on " + pod.party().node() + " (" + pod.address() + ")";
  }

  @Override
  public List<Attempt> toKubelet(ApiServer server, String node) {
    String address = server.address().orElseThrow();
    String why =
        switch (opened().probes().api(address, server.port()).kubelet(node, ASKING)) {
          case Reply.Answered _ -> "";
          case Reply.Failed(String said) -> said;
          case Reply.Unknown(String said) -> said;
        };
    Attempt reached = Attempt.worked(Kind.KUBELET, server.node(), node);
    if (why.isEmpty()) {
      return List.of(reached);
    }
    if (why.contains(NO_CERTIFICATE)) {
      String waits = "kubectl logs and exec fail on " + node + " until its request is approved";
      return List.of(reached, Attempt.failed(Kind.SERVING, node, "", waits));
    }
    return List.of(
        Attempt.failed(
            Kind.KUBELET,
            server.node(),
            node,
            "%s/tcp from %s (%s) to %s: %s"
                .formatted(
                    cluster.api().nodes().kubeletPort(node),
                    server.node(),
                    address,
                    withAddress(node),
                    why)));
  }

  private String withAddress(String node) {
    return node
        + cluster
            .api()
            .nodes()
            .named(node)
            .flatMap(Node::internalIp)
            .map(ip -> " (" + ip + ")")
            .orElse("");
  }

  /// One at a time: a shared pod counts the datagrams of all who send to it.
  @Override
  public String explain(Attempt failure, Pod from, Pod to) {
    String seen = failure.failure().orElseThrow();
    ClosedWay way = new ClosedWay(from, to, this::withAddress);
    try {
      if (failure.kind() == Kind.FULL_SIZE) {
        return way.size(seen);
      }
      synchronized (explaining) {
        return way.direction(seen);
      }
    } catch (RemoteException e) {
      return seen + "; no further diagnosis: " + e.getMessage();
    }
  }

  @Override
  public synchronized void close() {
    opened.ifPresent(it -> it.probes().close());
  }
}
