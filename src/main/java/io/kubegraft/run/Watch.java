package io.kubegraft.run;

import io.kubegraft.cluster.AnsweringServers;
import io.kubegraft.cluster.Availability;
import io.kubegraft.observe.Probed;
import io.kubegraft.observe.ProbedApi;
import io.kubegraft.observe.ProbedEtcd;
import io.kubegraft.observe.ServerProbes;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Step;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Feels what clients feel while a run changes control planes or etcd.
///
/// * One client of the API and one of etcd read and write in turns, four times a second. Each asks
///   one server after the other until one answers, each for {@link #TRY} at most ({@link
///   NextServer}).
/// * Their requests count for the server that got them. An API server or a voting member is asked
///   by itself only when it has got none for a while, and twice a second while it restarts or is
///   silent. Who comes into being joins: an API server when the step that joined it is done, a
///   member when the others say that it votes.
/// * All is counted honestly: a planned restart is a failure of its endpoint. But while the step
///   that restarts it goes on it is no cause for alarm.
/// * It is red while an endpoint that no step restarts has given no answer for longer than {@link
///   #PATIENCE}, or as soon as one of the clients gets none. That a request never got there, for
///   our own connection is down, is as bad: unknown is not healthy.
///
/// What it keeps doesn't grow with time. What it wrote is taken away at its end, also what an
/// earlier one left that was killed.
public final class Watch implements Consumer<Event>, AutoCloseable {
  static final Duration TRY = Duration.ofSeconds(2);
  static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final Duration LOOK = Duration.ofSeconds(1);
  private static final Duration PACE = Duration.ofMillis(500);

  /// Within this the client has been at each of three servers.
  private static final Duration UNASKED = Duration.ofMillis(1700);

  /// The first so many moments last a second each, later ones longer.
  private static final int SHORT_MOMENTS = 120;

  private static final System.Logger LOG = System.getLogger(Watch.class.getName());

  private final ServerProbes probes;
  private final int apiPort;
  private final Membership membership;
  private final long began = System.nanoTime();
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private volatile boolean ended;

  /// When, by `System.nanoTime()`.
  private volatile long end;

  /// Guarded by `this`, like the result. By inventory name, and by client URL.
  private final Map<String, ApiEndpoint> servers = new LinkedHashMap<>();

  private final Map<String, EtcdEndpoint> members = new LinkedHashMap<>();
  private final Watched apiClient = new Watched("API client with failover", PACE);
  private final Watched etcdClient = new Watched("etcd client with failover", PACE);
  private Optional<Watched> endpointClient = Optional.empty();
  private final NextServer nextServer = new NextServer();
  private final NextServer nextMember = new NextServer();
  private long term;
  private int leaderChanges;
  private Consumer<Availability> moments = _ -> {};
  private long momentBegan = began;
  private int leaderChangesBefore;

  private record ApiEndpoint(Watched watched, ProbedApi probed) {}

  private record EtcdEndpoint(String name, Watched watched, ProbedEtcd probed) {}

  private Watch(ServerProbes probes, int apiPort, Set<String> dead) {
    this.probes = probes;
    this.apiPort = apiPort;
    this.membership = new Membership(dead);
  }

  /// An API server and where it is reached.
  ///
  /// @param host inventory name, as steps name it
  public record Server(String host, String address, int port) {}

  /// Begins.
  ///
  /// @param probes closed with it
  /// @param voters of etcd, as far as they are known; the others are found
  /// @param dead client URLs of members that are not watched before they have left and come back
  public static Watch begin(
      ServerProbes probes, List<Server> servers, List<ProbedEtcd.Voter> voters, Set<String> dead) {
    Watch watch =
        new Watch(probes, servers.stream().mapToInt(Server::port).findFirst().orElse(6443), dead);
    servers.forEach(watch::join);
    voters.stream().filter(voter -> !dead.contains(voter.clientUrl())).forEach(watch::join);
    watch.client(watch.apiClient, watch.nextServer);
    watch.client(watch.etcdClient, watch.nextMember);
    watch.threads.add(
        Thread.ofVirtual().name("kubegraft-watch etcd").start(watch::lookAtEtcdNowAndThen));
    return watch;
  }

  /// Adds a client of the control plane endpoint, if that responds now. It is only measured: a gap
  /// there may be announced, and never makes the watch red.
  public void measureEndpoint(String endpoint) {
    Probed probed = probes.controlPlaneEndpoint(endpoint);
    // The first request of a process is slow.
    if (!probed.read(TRY.multipliedBy(3)).answered()) {
      LOG.log(System.Logger.Level.WARNING, "{0} does not respond, so it is not measured", endpoint);
      return;
    }
    Watched watched = new Watched("control plane endpoint", PACE);
    synchronized (this) {
      endpointClient = Optional.of(watched);
    }
    threads.addAll(watched.begin(probed::read, probed::write, TRY, () -> ended));
  }

  private void client(Watched watched, NextServer next) {
    threads.addAll(watched.begin(next::read, next::write, TRY, () -> ended));
  }

  private synchronized void join(Server server) {
    if (ended || servers.containsKey(server.host())) {
      return;
    }
    Watched watched = new Watched("API server of " + server.host(), PACE, UNASKED);
    ProbedApi probed = probes.api(server.address(), server.port());
    servers.put(server.host(), new ApiEndpoint(watched, probed));
    nextServer.add(watched.counting(probed));
    threads.addAll(watched.begin(probed::read, probed::write, TRY, () -> ended));
  }

  private synchronized void join(ProbedEtcd.Voter voter) {
    EtcdEndpoint known = members.get(voter.clientUrl());
    if (known != null && known.watched().hasLeft()) {
      known.watched().comeBack();
      nextMember.add(known.watched().counting(known.probed()));
    }
    if (ended || known != null) {
      return;
    }
    Watched watched = new Watched("etcd member " + voter.name(), PACE, UNASKED);
    ProbedEtcd probed = probes.etcd(voter.clientUrl());
    members.put(voter.clientUrl(), new EtcdEndpoint(voter.name(), watched, probed));
    nextMember.add(watched.counting(probed));
    threads.addAll(watched.begin(probed::read, probed::write, TRY, () -> ended));
  }

  /// An API server that is about to be stopped for good.
  private synchronized void retire(String host) {
    ApiEndpoint endpoint = servers.get(host);
    if (endpoint != null) {
      endpoint.watched().leave();
      nextServer.remove(endpoint.watched().counting(endpoint.probed()));
    }
  }

  private synchronized void leave(String clientUrl) {
    EtcdEndpoint endpoint = members.get(clientUrl);
    if (endpoint != null) {
      endpoint.watched().leave();
      nextMember.remove(endpoint.watched().counting(endpoint.probed()));
    }
  }

  private void lookAtEtcdNowAndThen() {
    try {
      boolean agreed = false;
      for (int turn = 0; !ended; turn++) {
        agreed = lookAtEtcd(agreed, turn);
        Thread.sleep(LOOK);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// While all have the same list, one member after the other is asked for news.
  ///
  /// @return whether every list names just those that are watched
  private boolean lookAtEtcd(boolean agreed, int turn) {
    Map<String, ProbedEtcd> known = new LinkedHashMap<>();
    synchronized (this) {
      members.forEach((url, member) -> {
        if (!member.watched().hasLeft()) {
          known.put(url, member.probed());
        }
      });
    }
    Predicate<List<ProbedEtcd.Voter>> asWatched =
        list ->
            list.stream()
                .map(ProbedEtcd.Voter::clientUrl)
                .collect(Collectors.toSet())
                .equals(known.keySet());
    if (agreed) {
      ProbedEtcd one = List.copyOf(known.values()).get(turn % known.size());
      one.leader(TRY).ifPresent(this::seen);
      if (one.voters(TRY).filter(asWatched).isPresent()) {
        return true;
      }
    }
    Map<String, List<ProbedEtcd.Voter>> lists = new LinkedHashMap<>();
    known.forEach((url, member) -> {
      member.leader(TRY).ifPresent(this::seen);
      member.voters(TRY).ifPresent(list -> lists.put(url, list));
    });
    Membership.News news = membership.heard(lists, known.keySet());
    news.joined().forEach(this::join);
    news.left().forEach(this::leave);
    return !known.isEmpty()
        && lists.size() == known.size()
        && lists.values().stream().allMatch(asWatched);
  }

  /// A leader is chosen once in a term; who still speaks of an older one has not heard yet.
  private synchronized void seen(ProbedEtcd.Leader leader) {
    if (leader.term() > term) {
      if (term > 0) {
        leaderChanges++;
      }
      term = leader.term();
    }
  }

  @Override
  public void accept(Event event) {
    switch (event) {
      case Event.StepStarted started -> {
        if (started.step().disrupts() instanceof Disruption.Stops(String _, String host)) {
          retire(host);
        }
        restarting(started.step(), true);
      }
      case Event.StepDone done -> {
        restarting(done.step(), false);
        if (done.changed()) {
          restarts(done.step()).ifPresent(Watched::restarted);
        }
        done.step()
            .action()
            .effect(Effect.JoinsControlPlane.class)
            .ifPresent(action -> join(new Server(done.step().host(), action.address(), apiPort)));
      }
      case Event.StepFailed failed -> {
        restarts(failed.step()).ifPresent(Watched::restartedIfFelt);
        restarting(failed.step(), false);
      }
      case Event.StepSkipped skipped -> restarting(skipped.step(), false);
      case Event.RunStarted _, Event.StepProgress _, Event.RunFinished _ -> {}
    }
  }

  private void restarting(Step step, boolean now) {
    restarts(step).ifPresent(watched -> watched.restarting(now));
  }

  /// What of the watched a step restarts.
  private synchronized Optional<Watched> restarts(Step step) {
    return step.disrupts() instanceof Disruption.Restarts restarts
            && (restarts.includesApiServer()
                || restarts.components().contains(Disruption.Restarts.ETCD))
        ? Optional.ofNullable(servers.get(restarts.host())).map(ApiEndpoint::watched)
        : Optional.empty();
  }

  /// Every API server that is to be there, by inventory name.
  public synchronized Map<String, ProbedApi> apiServers() {
    Map<String, ProbedApi> probed = new LinkedHashMap<>();
    servers.forEach((host, endpoint) -> {
      if (!endpoint.watched().hasLeft()) {
        probed.put(host, endpoint.probed());
      }
    });
    return probed;
  }

  /// Whatever makes it red now; empty if nothing does.
  public synchronized List<String> red() {
    return Stream.concat(
            Stream.of(apiClient, etcdClient).flatMap(w -> w.silentFor(Duration.ZERO).stream()),
            endpoints()
                .flatMap(watched -> watched.silentFor(TimeLimits.stretched(PATIENCE)).stream()))
        .toList();
  }

  private Stream<Watched> endpoints() {
    return Stream.concat(
        servers.values().stream().map(ApiEndpoint::watched),
        members.values().stream().map(EtcdEndpoint::watched));
  }

  /// Who answers now.
  public synchronized AnsweringServers answering() {
    List<AnsweringServers.Server> apiServers = new ArrayList<>();
    servers.forEach((host, endpoint) -> add(apiServers, host, endpoint.watched()));
    List<AnsweringServers.Server> voters = new ArrayList<>();
    members.values().forEach(member -> add(voters, member.name(), member.watched()));
    return new AnsweringServers(apiServers, voters);
  }

  private static void add(List<AnsweringServers.Server> servers, String name, Watched watched) {
    watched.state().ifPresent(state -> servers.add(new AnsweringServers.Server(name, state)));
  }

  /// What was felt until now, or until it was closed.
  public synchronized Availability felt() {
    long now = now();
    return new Availability(
        Duration.ofNanos(now - began),
        endpoints().map(watched -> watched.felt(now)).toList(),
        List.of(apiClient.felt(now), etcdClient.felt(now)),
        leaderChanges,
        endpointClient.map(watched -> watched.felt(now)));
  }

  private long now() {
    return ended ? end : System.nanoTime();
  }

  /// From now on tells what was felt, moment by moment, until it is closed. A moment lasts a
  /// second, and longer the longer the watch goes on: an hour has some 500 of them, a day some 900.
  ///
  /// @param listener given the figures of one moment at a time
  public void tell(Consumer<Availability> listener) {
    synchronized (this) {
      moments = listener;
    }
    threads.add(Thread.ofVirtual().name("kubegraft-watch moments").start(this::tellNowAndThen));
  }

  private void tellNowAndThen() {
    try {
      while (!ended) {
        long sofar = (System.nanoTime() - began) / SHORT_MOMENTS;
        Thread.sleep(Duration.ofNanos(Math.max(LOOK.toNanos(), sofar)));
        tellMoment();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void tellMoment() {
    Availability moment;
    Consumer<Availability> listener;
    synchronized (this) {
      long now = now();
      moment =
          new Availability(
              Duration.ofNanos(now - momentBegan),
              endpoints().flatMap(watched -> watched.recent(now).stream()).toList(),
              Stream.of(apiClient, etcdClient).flatMap(each -> each.recent(now).stream()).toList(),
              leaderChanges - leaderChangesBefore,
              endpointClient.flatMap(watched -> watched.recent(now)));
      momentBegan = now;
      leaderChangesBefore = leaderChanges;
      listener = moments;
    }
    listener.accept(moment);
  }

  /// Ends all of it, and takes away what it wrote. Twice is once.
  @Override
  public void close() {
    synchronized (this) {
      if (ended) {
        return;
      }
      end = System.nanoTime();
      ended = true;
    }
    threads.forEach(Thread::interrupt);
    try {
      for (Thread thread : threads) {
        thread.join();
      }
      // Nothing is counted any more, so that the moments add up to the whole.
      tellMoment();
      clean(nextServer, "ConfigMap kube-system/kubegraft-probe");
      clean(nextMember, "the key /kubegraft/probe in etcd");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      probes.close();
    }
  }

  private static void clean(NextServer servers, String what) {
    if (!servers.clean(TRY).answered()) {
      LOG.log(
          System.Logger.Level.WARNING,
          what
              + " could not be deleted; the next run that changes control planes or"
              + " etcd deletes it");
    }
  }
}
