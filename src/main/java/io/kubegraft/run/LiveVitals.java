package io.kubegraft.run;

import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.ProbedApi;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The vitals of a live cluster: as its servers and members say when they are asked, and as the
/// watch, where there is one, has felt.
public final class LiveVitals implements Guard.Vitals {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final LiveCluster cluster;
  private final Optional<Watch> watch;
  private final Set<String> dead;

  /// @param dead IDs of members of etcd whose hosts are dead, and which this run removes
  public LiveVitals(LiveCluster cluster, Optional<Watch> watch, Set<String> dead) {
    this.cluster = cluster;
    this.watch = watch;
    this.dead = Set.copyOf(dead);
  }

  @Override
  public List<Guard.Trouble> troubles(boolean all) {
    List<Guard.Trouble> troubles = new ArrayList<>();
    EtcdState state = cluster.etcd().state().without(dead);
    // Without a watch the run changes workers alone.
    boolean whole = all && watch.isPresent();
    etcd(state, whole)
        .ifPresent(what ->
            troubles.add(
                new Guard.Trouble(
                    "etcd is " + what,
                    Next.kubegraft("status").as("and check etcd's log on the member's host"))));
    if (!whole) {
      api(cluster.coordinator().name(), cluster.api().ready()).ifPresent(troubles::add);
      return troubles;
    }
    for (Map.Entry<String, ProbedApi> server : watch.get().apiServers().entrySet()) {
      api(server.getKey(), server.getValue().ready(LIMIT)).ifPresent(troubles::add);
    }
    watch
        .get()
        .red()
        .forEach(what -> troubles.add(new Guard.Trouble(what, Next.kubegraft("status"))));
    return troubles;
  }

  /// What is wrong with etcd. Workers need no more than that it serves.
  public static Optional<String> etcd(EtcdState state, boolean whole) {
    if (!whole) {
      return QuorumRule.mayRelyOn(state).map(why -> "not healthy enough: " + why);
    }
    return state.health().isHealthy() ? Optional.empty() : Optional.of(state.health().inWords());
  }

  private static Optional<Guard.Trouble> api(String host, Health ready) {
    return ready.isHealthy()
        ? Optional.empty()
        : Optional.of(
            new Guard.Trouble(
                "the API server of " + host + " is " + ready.inWords(),
                Next.on(host, "crictl ps -a --name kube-apiserver; journalctl -u kubelet -n 50")));
  }
}
