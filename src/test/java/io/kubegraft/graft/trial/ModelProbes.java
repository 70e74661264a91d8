package io.kubegraft.graft.trial;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.host.UnableHost;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.plan.trial.Attempt.Kind;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A cluster of node1 to nodeN, in which those attempts fail that a test says.
final class ModelProbes implements Probes {
  final Set<Pod> running = ConcurrentHashMap.newKeySet();
  final AtomicInteger started = new AtomicInteger();
  final AtomicInteger attempts = new AtomicInteger();
  final List<String> nodes;

  /// Asked of an attempt that would work.
  volatile Predicate<Attempt> closed = _ -> false;

  List<String> servers = List.of("node1");
  Set<String> down = Set.of();
  Duration starting = Duration.ZERO;
  Duration script = Duration.ZERO;

  /// As `--forks` has it.
  private final Semaphore hosts = new Semaphore(20);

  ModelProbes(int size) {
    nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "node" + i).toList();
  }

  static Party party(String node) {
    return Party.of(node, (UnableHost) () -> node);
  }

  private Attempt attempt(Kind kind, String from, String to) {
    attempts.incrementAndGet();
    Attempt good = Attempt.worked(kind, from, to);
    return closed.test(good) ? Attempt.failed(kind, from, to, "closed") : good;
  }

  private void script() {
    hosts.acquireUninterruptibly();
    try {
      Waiting.pause(script, "interrupted", Next.none());
    } finally {
      hosts.release();
    }
  }

  @Override
  public Pod start(Party party, Optional<String> image, Progress progress) {
    script();
    Waiting.pause(starting, "interrupted", Next.none());
    started.incrementAndGet();
    Pod pod = new ModelPod(party, attempt(Kind.START, party.name(), ""), "", "", "", running);
    running.add(pod);
    return pod;
  }

  private record ModelPod(
      Party party, Attempt start, String uid, String address, String image, Set<Pod> running)
      implements Pod {
    @Override
    public void close() {
      running.remove(this);
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(this);
    }
  }

  @Override
  public List<ApiServer> apiServers() {
    return servers.stream()
        .map(node ->
            new ApiServer(
                node,
                Optional.of(node),
                6443,
                List.of(),
                down.contains(node) ? new Health.Unhealthy("refused") : Health.healthy()))
        .toList();
  }

  @Override
  public Optional<String> nodeBut(Set<String> others) {
    return nodes.stream().filter(node -> !others.contains(node)).findFirst();
  }

  @Override
  public List<Attempt> from(Pod pod, List<ApiServer> apiServers, List<Pod> others) {
    script();
    String from = pod.party().name();
    List<Attempt> all = new ArrayList<>();
    all.add(attempt(Kind.DNS, from, ""));
    all.add(attempt(Kind.API_SERVICE, from, ""));
    apiServers.forEach(server -> all.add(attempt(Kind.API_SERVER, from, server.node())));
    for (Pod other : others) {
      all.add(attempt(Kind.POD, from, other.party().name()));
      if (all.getLast().works()) {
        all.add(attempt(Kind.FULL_SIZE, from, other.party().name()));
      }
    }
    return all;
  }

  @Override
  public List<Attempt> toKubelet(ApiServer server, String node) {
    return List.of(attempt(Kind.KUBELET, server.node(), node));
  }

  @Override
  public String explain(Attempt failure, Pod from, Pod to) {
    return "closed from " + from.party().name() + " to " + to.party().name();
  }

  /// For `bench/figures`: seconds for so many nodes, with these times in milliseconds for the start
  /// of a pod and for one script on a host.
  public static void main(String[] args) {
    ModelProbes cluster = new ModelProbes(Integer.parseInt(args[0]));
    cluster.starting = Duration.ofMillis(Long.parseLong(args[1]));
    cluster.script = Duration.ofMillis(Long.parseLong(args[2]));
    long begin = System.nanoTime();
    ManyTrials.of(
        cluster,
        cluster.nodes.stream().map(ModelProbes::party).toList(),
        Optional.empty(),
        _ -> {});
    System.out.printf(
        "%d nodes: %d s, %d pods, %d attempts%n",
        cluster.nodes.size(),
        Duration.ofNanos(System.nanoTime() - begin).toSeconds(),
        cluster.started.get(),
        cluster.attempts.get());
  }
}
