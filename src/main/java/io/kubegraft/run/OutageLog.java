package io.kubegraft.run;

import io.kubegraft.cluster.rolling.Downtime;
import io.kubegraft.cluster.rolling.Downtime.Interval;
import io.kubegraft.cluster.rolling.EndpointSlice;
import io.kubegraft.cluster.rolling.EndpointSlice.Endpoint;
import io.kubegraft.observe.EndpointFeed;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.WorkloadTerms;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Turns changes of EndpointSlices, results of probes and the run's events into a {@link Downtime}.
/// A Service is down from the moment that it loses its last endpoint: one that had none when the
/// run began is not the run's concern.
final class OutageLog implements EndpointFeed.Listener, Consumer<Event> {
  /// An endpoint that moves from one slice to another is in neither for a moment.
  private static final Duration SHORTEST = Duration.ofMillis(200);

  /// A step's effect on endpoints may show this long after it has ended.
  private static final Duration AFTERMATH = Duration.ofSeconds(10);

  private static final int NAMED_STEPS = 3;

  private final InstantSource clock;
  private final WorkloadTerms terms;
  private final Function<String, String> nodeNames;

  /// By Service, then by name.
  private final Map<String, Map<String, EndpointSlice>> slices = new HashMap<>();

  private final Set<String> watched = new HashSet<>();
  private final Map<String, Open> open = new TreeMap<>();
  private final List<Interval> outages = new ArrayList<>();
  private final List<Interval> unmeasured = new ArrayList<>();
  private final Map<String, Step> running = new LinkedHashMap<>();

  /// By node, its latest step that disturbs it, and when that ended.
  private final Map<String, Map.Entry<Step, Instant>> disturbed = new HashMap<>();

  private Instant confirmed;
  private Optional<Open> gap;

  /// @param nodes that the run was working on, and that had the last endpoints
  private record Open(
      Instant from, boolean exact, boolean announced, List<String> steps, Set<String> nodes) {
    Interval until(String name, Instant end, boolean over, boolean exactEnd) {
      return new Interval(
          name, from, end.isBefore(from) ? from : end, over, exact && exactEnd, announced, steps);
    }
  }

  /// @param nodeNames by inventory name
  OutageLog(InstantSource clock, WorkloadTerms terms, Function<String, String> nodeNames) {
    this.clock = clock;
    this.terms = terms;
    this.nodeNames = nodeNames;
    this.confirmed = clock.instant();
    this.gap = Optional.of(unattributed(confirmed));
  }

  @Override
  public synchronized void accept(Event event) {
    switch (event) {
      case Event.RunStarted started -> {
        // The wait for the first list is no part of the run.
        unmeasured.clear();
        gap = gap.map(_ -> unattributed(started.at()));
      }
      case Event.StepStarted(_, Step step) -> {
        running.put(step.id(), step);
        mark(step, Instant.MAX);
      }
      case Event.StepDone done -> ended(done.step());
      case Event.StepFailed failed -> ended(failed.step());
      case Event.StepSkipped skipped -> ended(skipped.step());
      case Event.StepProgress _, Event.RunFinished _ -> {}
    }
  }

  private void ended(Step step) {
    if (running.remove(step.id()) != null) {
      mark(step, clock.instant());
    }
  }

  private void mark(Step step, Instant end) {
    if (step.drains() || step.restartsComponents()) {
      disturbed.put(nodeNames.apply(step.host()), Map.entry(step, end));
    }
  }

  @Override
  public synchronized void listed(List<EndpointSlice> all) {
    Map<String, List<Endpoint>> before = new HashMap<>();
    slices.keySet().forEach(service -> before.put(service, serving(service)));
    slices.clear();
    all.forEach(this::put);
    slices.keySet().forEach(service -> before.putIfAbsent(service, List.of()));
    before.forEach((service, endpoints) -> compare(service, endpoints, false));
    gap.ifPresent(it -> unmeasured.add(it.until("", clock.instant(), true, true)));
    gap = Optional.empty();
    confirmed();
  }

  @Override
  public synchronized void changed(EndpointSlice slice) {
    List<Endpoint> before = serving(slice.service());
    put(slice);
    compare(slice.service(), before, true);
    confirmed();
  }

  @Override
  public synchronized void deleted(EndpointSlice slice) {
    List<Endpoint> before = serving(slice.service());
    slices.computeIfPresent(
        slice.service(),
        (_, own) -> {
          own.remove(slice.name());
          return own.isEmpty() ? null : own;
        });
    compare(slice.service(), before, true);
    confirmed();
  }

  @Override
  public synchronized void confirmed() {
    confirmed = clock.instant();
  }

  /// The feed has broken, some time after its last confirmation.
  synchronized void lost() {
    gap = gap.or(() -> Optional.of(unattributed(confirmed)));
  }

  synchronized boolean isMeasuring() {
    return gap.isEmpty();
  }

  /// @param asked when the request was sent
  synchronized void probed(String url, boolean ok, Instant asked) {
    if (ok) {
      close(url, asked, true);
    } else {
      open.computeIfAbsent(url, _ -> unattributed(asked));
    }
  }

  private void put(EndpointSlice slice) {
    slices.computeIfAbsent(slice.service(), _ -> new HashMap<>(2)).put(slice.name(), slice);
  }

  private List<Endpoint> serving(String service) {
    return slices.getOrDefault(service, Map.of()).values().stream()
        .flatMap(slice -> slice.serving().stream())
        .toList();
  }

  /// A Service without any slice was deleted: its controller keeps an empty one otherwise.
  private void compare(String service, List<Endpoint> before, boolean exact) {
    boolean up = !serving(service).isEmpty();
    if (up) {
      watched.add(service);
    }
    if (up || !slices.containsKey(service)) {
      close(service, exact ? clock.instant() : confirmed, exact);
    } else if (!before.isEmpty()) {
      Instant now = clock.instant();
      Map<String, String> steps = new TreeMap<>();
      for (Endpoint endpoint : before) {
        Optional.ofNullable(disturbed.get(endpoint.node()))
            .filter(it -> it.getValue().isAfter((exact ? now : confirmed).minus(AFTERMATH)))
            .ifPresent(it -> steps.put(endpoint.node(), it.getKey().id()));
      }
      open.put(
          service,
          new Open(
              now,
              exact,
              terms.expects(service, before.stream().map(Endpoint::pod).toList()),
              steps.isEmpty() ? runningSteps() : List.copyOf(steps.values()),
              steps.keySet()));
    }
  }

  private void close(String name, Instant end, boolean exact) {
    Optional.ofNullable(open.remove(name))
        .map(it -> it.until(name, end, true, exact))
        .filter(it -> !it.exact() || it.length().compareTo(SHORTEST) >= 0)
        .ifPresent(outages::add);
  }

  private Open unattributed(Instant from) {
    return new Open(from, true, false, runningSteps(), Set.of());
  }

  private List<String> runningSteps() {
    return running.values().stream()
        .sorted(Comparator.comparing(step -> !step.disruptsSomething()))
        .limit(NAMED_STEPS)
        .map(Step::id)
        .toList();
  }

  /// The Services that are down unannounced since the run disturbed a node other than this one.
  synchronized List<String> holding(String node) {
    return open.entrySet().stream()
        .filter(it -> !it.getValue().announced())
        .filter(it -> !it.getValue().nodes().isEmpty() && !it.getValue().nodes().contains(node))
        .map(Map.Entry::getKey)
        .toList();
  }

  synchronized Downtime downtime(List<String> probes) {
    Instant now = clock.instant();
    List<Interval> all = new ArrayList<>(outages);
    open.forEach((name, it) -> {
      boolean seen = gap.isEmpty() || probes.contains(name);
      all.add(it.until(name, seen ? now : confirmed, false, seen));
    });
    all.sort(Comparator.comparing(Interval::from));
    return new Downtime(
        watched.size(),
        probes,
        all,
        Stream.concat(unmeasured.stream(), gap.map(it -> it.until("", now, false, true)).stream())
            .toList());
  }
}
