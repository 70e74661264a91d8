package io.kubegraft.run;

import io.kubegraft.cluster.rolling.Downtime;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.observe.EndpointFeed;
import io.kubegraft.plan.step.WorkloadTerms;
import io.kubegraft.problem.Next;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/// Measures the applications during a run: every Service by its EndpointSlices, and the URLs of
/// `--probe`.
public final class ApplicationWatch implements Consumer<Event>, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(ApplicationWatch.class.getName());
  private static final Duration FIRST_LIST = Duration.ofSeconds(20);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final OutageLog log;
  private final List<URI> urls;
  private final Optional<HttpProbes> probes;
  private final List<Thread> threads = new ArrayList<>();

  /// Returns when the Services are known, or every server has failed to list them.
  ///
  /// @param feeds one for each API server: the next takes over when one breaks
  /// @param nodeNames by inventory name
  public ApplicationWatch(
      List<EndpointFeed> feeds,
      List<URI> urls,
      WorkloadTerms terms,
      Function<String, String> nodeNames) {
    this.log = new OutageLog(InstantSource.system(), terms, nodeNames);
    this.urls = List.copyOf(urls);
    this.probes = urls.isEmpty() ? Optional.empty() : Optional.of(new HttpProbes());
    probes.ifPresent(http ->
        urls.forEach(url -> threads.add(Thread.startVirtualThread(() -> probe(http, url)))));
    if (feeds.isEmpty()) {
      return;
    }
    AtomicInteger failures = new AtomicInteger();
    threads.add(Thread.startVirtualThread(() -> follow(feeds, failures)));
    new Waiting(FIRST_LIST, Duration.ofMillis(20), (_, _, _) -> {})
        .stillMissing(
            () ->
                Optional.of("the Services")
                    .filter(_ -> !log.isMeasuring() && failures.get() < feeds.size()),
            Next.apply());
  }

  private void follow(List<EndpointFeed> feeds, AtomicInteger failures) {
    try {
      while (true) {
        try {
          feeds.get(failures.get() % feeds.size()).follow(log);
        } catch (IOException | RuntimeException e) {
          if (log.isMeasuring() || failures.get() == 0) {
            LOG.log(System.Logger.Level.INFO, "the Services are not watched: {0}", e.toString());
          }
          log.lost();
        }
        if (failures.incrementAndGet() % feeds.size() == 0) {
          Thread.sleep(PAUSE);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void probe(HttpProbes http, URI url) {
    try {
      while (true) {
        Instant asked = Instant.now();
        log.probed(url.toString(), http.failure(url).isEmpty(), asked);
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void accept(Event event) {
    log.accept(event);
  }

  /// The Services that are down unannounced since the run disturbed a node other than this one.
  public List<String> holding(String node) {
    return log.holding(node);
  }

  /// Until now.
  public Downtime downtime() {
    return log.downtime(urls.stream().map(URI::toString).toList());
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    probes.ifPresent(HttpProbes::close);
  }
}
