package io.kubegraft.session;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.graft.rolling.RollingEngine;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.DerivedReader;
import io.kubegraft.observe.EndpointFeed;
import io.kubegraft.observe.ServerProbes;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.plan.step.WorkloadTerms;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.run.ApplicationWatch;
import io.kubegraft.run.HttpProbes;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Looks after the applications for the length of a run: measures them, and gives the steps the
/// engine that protects them.
final class Applications implements AutoCloseable {
  private final KubeApi api;
  private final WorkloadTerms terms;
  private final Optional<ServerProbes> servers;
  private final Optional<ApplicationWatch> watch;
  private final RollingEngine engine;

  Applications(
      Session session, Plan plan, ClusterState state, WorkloadPolicy policy, List<URI> probes) {
    api = session.cluster().api();
    terms = WorkloadTerms.of(policy, plan.impacts(), plan.steps());
    Function<String, String> nodeNames = nodeNames(session.spec());
    boolean disruptive =
        plan.steps().stream()
            .anyMatch(step -> step.disruptsSomething() || step.drains() || step.restartsKubelet());
    servers =
        disruptive || !probes.isEmpty()
            ? Optional.of(session.cluster().probes())
            : Optional.empty();
    watch = servers.map(it -> new ApplicationWatch(feeds(it, state), probes, terms, nodeNames));
    engine =
        new RollingEngine(
            api, terms, nodeNames, node -> watch.map(it -> it.holding(node)).orElse(List.of()));
  }

  static Function<String, String> nodeNames(ClusterSpec spec) {
    Map<String, String> names = spec.nodeNames();
    return host -> names.getOrDefault(host, host);
  }

  /// The coordinator's own API server first: it is the one that stays when others are removed.
  private static List<EndpointFeed> feeds(ServerProbes probes, ClusterState state) {
    return state.api().servers().stream()
        .sorted(Comparator.comparing(server -> !server.node().equals(state.api().coordinator())))
        .flatMap(server ->
            DerivedReader.address(server, state).stream()
                .map(address -> probes.endpoints(address, server.port())))
        .toList();
  }

  /// A probe that fails beforehand would measure nothing.
  static void checkProbes(List<URI> urls) {
    if (urls.isEmpty()) {
      return;
    }
    try (HttpProbes probes = new HttpProbes()) {
      for (URI url : urls) {
        // The first request also sets up the client, which may take most of its time.
        Optional<String> failure =
            probes.failure(url).isEmpty() ? Optional.empty() : probes.failure(url);
        if (failure.isPresent()) {
          throw new InputException(
              "--probe %s fails before the run: %s".formatted(url, failure.get()),
              Next.here("curl -i --noproxy '*' " + Shell.word(url.toString())));
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  RollingEngine engine() {
    return engine;
  }

  Optional<ApplicationWatch> watch() {
    return watch;
  }

  /// Ends the surges of steps that failed or were interrupted.
  @Override
  public void close() {
    watch.ifPresent(ApplicationWatch::close);
    servers.ifPresent(ServerProbes::close);
    try {
      if (!terms.surged().isEmpty()) {
        api.surges().endAll();
      }
    } catch (KubernetesClientException | ObserveException e) {
      System.err.println(
          "Note: a Deployment may still have the second replica of --surge; the next run removes it: "
              + ApiWords.of(e));
    }
  }
}
