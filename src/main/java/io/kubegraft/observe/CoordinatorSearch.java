package io.kubegraft.observe;

import io.kubegraft.cluster.Outage;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// The way to a live cluster: the first control plane, by name, on which an API server answers;
/// those that are to leave come last. It alone is opened, unless nothing comes from it for a while;
/// then the others are tried side by side, and none is waited for twice.
///
/// An API server *answers* once it has read something from etcd: one that lost etcd still tells its
/// version. Where none does, what is left to be seen is put together: who can be logged in to, what
/// each API server says, and etcd as its members tell through whichever host can be reached.
final class CoordinatorSearch implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(25);

  /// An API server that is well has answered by then, and etcd need not be asked why not.
  private static final Duration WELL = Duration.ofSeconds(1);

  private final Fleet fleet;
  private final Timeouts timeouts;
  private final List<String> controlPlanes;
  private final List<String> etcdAlone;
  private final long began = System.nanoTime();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final SequencedMap<String, Future<End>> tries = new LinkedHashMap<>();
  private final Comparator<String> order;
  private final Map<String, End> ends;

  /// How a try ended.
  private sealed interface End {
    record Found(LiveCluster cluster) implements End {}

    /// We got in, and the API can't be read there.
    ///
    /// @param api empty where no control plane is wanted
    /// @param etcd if it could be asked from there
    record Sick(Optional<Health> api, Optional<EtcdState> etcd) implements End {}

    /// The host is there, and no control plane yet.
    record New() implements End {}

    /// @param toLogIn where the host answers and refuses the login
    record Out(String why, Next toLogIn) implements End {
      Out(String why) {
        this(why, Next.none());
      }
    }
  }

  /// @param etcdHosts inventory names of those that are to run etcd
  /// @param last of the control planes those that are taken only if no other one answers
  CoordinatorSearch(
      Fleet fleet,
      Timeouts timeouts,
      Collection<String> controlPlanes,
      Collection<String> etcdHosts,
      Set<String> last) {
    this.fleet = fleet;
    this.timeouts = timeouts;
    this.order =
        Comparator.comparing((String name) -> last.contains(name))
            .thenComparing(Comparator.naturalOrder());
    this.ends = new TreeMap<>(order);
    this.controlPlanes = controlPlanes.stream().distinct().sorted(order).toList();
    this.etcdAlone =
        etcdHosts.stream()
            .filter(name -> !controlPlanes.contains(name))
            .distinct()
            .sorted()
            .toList();
  }

  /// @throws OutageException if no API server can be read
  LiveCluster find() {
    for (String name : controlPlanes) {
      begin(name);
      awaitSign(name);
      if (!ended(name)) {
        break;
      }
      if (found().isPresent()) {
        return chosen(found().get());
      }
    }
    controlPlanes.forEach(this::begin);
    Optional<LiveCluster> found = awaitAll();
    if (found.isPresent()) {
      return chosen(found.get());
    }
    throw new OutageException(outage());
  }

  private void begin(String name) {
    tries.computeIfAbsent(
        name,
        _ ->
            threads.submit(() ->
                etcdAlone.contains(name)
                    ? etcdThrough(fleet.host(name))
                    : attempt(fleet.host(name))));
  }

  /// Until it has ended, or the others should be on their way.
  private void awaitSign(String name) {
    long since = System.nanoTime();
    while (!ended(name)
        && !fleet.silent(name, timeouts.others())
        && System.nanoTime() - since < timeouts.slow().toNanos()) {
      pause();
    }
  }

  /// Until one is found and those before it have had their chance, or nobody is left.
  private Optional<LiveCluster> awaitAll() {
    long foundAt = Long.MAX_VALUE;
    while (true) {
      List<String> left = tries.keySet().stream().filter(name -> !ended(name)).toList();
      Optional<LiveCluster> found = found();
      if (found.isPresent()) {
        foundAt = Math.min(foundAt, System.nanoTime());
        String name = found.get().coordinator().name();
        boolean before = left.stream().anyMatch(other -> order.compare(other, name) < 0);
        if (!before || System.nanoTime() - foundAt > WELL.toNanos()) {
          return found;
        }
      } else if (!ends.isEmpty()) {
        etcdAlone.forEach(this::begin);
      }
      // By the look above: after a try that has ended since then, etcd's hosts are still to be
      // asked.
      if (ends.keySet().containsAll(tries.keySet()) || over()) {
        return found();
      }
      pause();
    }
  }

  private boolean over() {
    return timeouts
        .whole()
        .filter(whole -> System.nanoTime() - began > TimeLimits.stretched(whole).toNanos())
        .isPresent();
  }

  /// The first by name of those that are found.
  private Optional<LiveCluster> found() {
    return clusters().findFirst();
  }

  private Stream<LiveCluster> clusters() {
    return ends.values().stream()
        .flatMap(end -> end instanceof End.Found(var cluster) ? Stream.of(cluster) : Stream.of());
  }

  private LiveCluster chosen(LiveCluster cluster) {
    clusters().filter(other -> other != cluster).forEach(LiveCluster::close);
    Map<String, String> silent = new LinkedHashMap<>();
    ends.forEach((name, end) -> {
      switch (end) {
        case End.Found _, End.New _ -> {}
        case End.Sick(var api, _) ->
            silent.put(name, "its API server is " + api.map(Health::inWords).orElse("unknown"));
        case End.Out(var why, _) -> silent.put(name, why);
      }
    });
    return cluster.asCoordinator(silent);
  }

  private boolean ended(String name) {
    if (ends.containsKey(name)) {
      return true;
    }
    Future<End> running = Objects.requireNonNull(tries.get(name));
    if (running.isDone()) {
      ends.put(name, Calls.get(running));
      return true;
    }
    Duration silent = TimeLimits.stretched(timeouts.silent());
    if (fleet.silent(name, silent)) {
      running.cancel(true);
      ends.put(name, new End.Out("no response within " + said(silent) + ": is it powered off?"));
      return true;
    }
    return false;
  }

  private static String said(Duration limit) {
    return limit.toMillis() % 1000 == 0
        ? limit.toSeconds() + " s"
        : limit.toMillis() / 1000.0 + " s";
  }

  private static void pause() {
    try {
      Thread.sleep(LOOK);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ObserveException(
          Code.INTERRUPTED, "interrupted while connecting", Next.kubegraft("status"), e);
    }
  }

  private End attempt(Host host) {
    LiveCluster cluster;
    try {
      Map<String, String> credentials = LiveCluster.credentials(host);
      if (credentials.isEmpty()) {
        return new End.New();
      }
      cluster = LiveCluster.open(host, credentials, timeouts);
    } catch (RemoteException e) {
      return e.kind() == RemoteException.Kind.COMMAND
          ? new End.Sick(Optional.of(new Health.Unhealthy(why(e, host))), Optional.empty())
          : out(e, host);
    } catch (ObserveException e) {
      return new End.Sick(Optional.of(new Health.Unhealthy(ApiWords.of(e))), Optional.empty());
    }
    End end = new End.Out("the check failed");
    try {
      end = asked(cluster);
      return end;
    } finally {
      if (!(end instanceof End.Found)) {
        cluster.close();
      }
    }
  }

  private End asked(LiveCluster cluster) {
    Future<Health> asking = threads.submit(() -> cluster.api().readable(timeouts.answer()));
    Optional<Health> soon = within(asking, WELL);
    if (soon.filter(Health::isHealthy).isPresent()) {
      return new End.Found(cluster);
    }
    EtcdState etcd = cluster.etcd().state();
    // Without a quorum the answer would be the same, only later.
    Optional<Health> api =
        within(
            asking,
            etcd.hasQuorum() ? TimeLimits.stretched(timeouts.answer()).plus(WELL) : Duration.ZERO);
    if (api.filter(Health::isHealthy).isPresent()) {
      return new End.Found(cluster);
    }
    return new End.Sick(
        api.or(() -> Optional.of(new Health.Unknown("no response yet"))), Optional.of(etcd));
  }

  private static Optional<Health> within(Future<Health> asking, Duration limit) {
    try {
      return Optional.of(asking.get(limit.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      return Optional.of(new Health.Unknown(ApiWords.of(e)));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private End etcdThrough(Host host) {
    try (EtcdApi etcd = LiveCluster.etcdOf(host, timeouts)) {
      return new End.Sick(Optional.empty(), Optional.of(etcd.state()));
    } catch (RemoteException e) {
      return e.kind() == RemoteException.Kind.COMMAND
          ? new End.Sick(Optional.empty(), Optional.empty())
          : out(e, host);
    } catch (ObserveException e) {
      return new End.Sick(Optional.empty(), Optional.empty());
    }
  }

  private static End out(RemoteException e, Host host) {
    return new End.Out(
        why(e, host),
        switch (e.kind()) {
          // A host that refuses is on: to switch it on is no advice.
          case UNREACHABLE, HOST_KEY_UNKNOWN, HOST_KEY_CHANGED, AUTHENTICATION, BECOME -> e.next();
          case SILENT, NO_WAY_ON, DEADLINE, COMMAND, LOST, INTERRUPTED -> Next.none();
        });
  }

  /// Without the host's name, by which the answer is kept. Of a command it is what the command
  /// said.
  private static String why(RemoteException e, Host host) {
    List<String> lines = String.valueOf(e.getMessage()).lines().toList();
    String text = e.kind() == RemoteException.Kind.COMMAND ? lines.getLast() : lines.getFirst();
    String lead = host.name() + ": ";
    return text.startsWith(lead) ? text.substring(lead.length()) : text;
  }

  private Outage outage() {
    SequencedMap<String, Outage.Seen> hosts = new LinkedHashMap<>();
    for (String name : tries.keySet()) {
      boolean controlPlane = controlPlanes.contains(name);
      hosts.put(
          name,
          switch (ends.get(name)) {
            // Whoever has shown a sign of life and said nothing yet may be slow; that is not off.
            case null ->
                new Outage.Seen(
                    new Health.Unknown("no response yet; it may be slow"), Optional.empty());
            case End.Found _ -> throw new IllegalStateException(name + " was found");
            case End.Sick(var api, _) -> new Outage.Seen(Health.healthy(), api);
            case End.New() -> Outage.Seen.BLANK;
            case End.Out(var why, var toLogIn) ->
                new Outage.Seen(
                    new Health.Unhealthy(why),
                    controlPlane
                        ? Optional.of(new Health.Unknown("its host can't be reached"))
                        : Optional.empty(),
                    toLogIn);
          });
    }
    Optional<Map.Entry<String, End>> best =
        ends.entrySet().stream().max(Comparator.comparingInt(entry -> answering(entry.getValue())));
    return new Outage(
        hosts,
        best.flatMap(entry -> etcd(entry.getValue()))
            .orElseGet(() ->
                new EtcdState(
                    Set.of(), List.of(), new Health.Unknown("no host with access to it responds"))),
        best.filter(entry -> etcd(entry.getValue()).isPresent()).map(Map.Entry::getKey));
  }

  private static Optional<EtcdState> etcd(End end) {
    return end instanceof End.Sick(var _, var etcd) ? etcd : Optional.empty();
  }

  private static int answering(End end) {
    return etcd(end)
        .map(state ->
            1
                + state.members().size()
                + (int) state.members().stream().filter(EtcdMember::answers).count())
        .orElse(0);
  }

  /// Whoever is still at it is broken off.
  @Override
  public void close() {
    threads.shutdownNow();
  }
}
