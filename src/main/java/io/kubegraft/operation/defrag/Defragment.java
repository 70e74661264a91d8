package io.kubegraft.operation.defrag;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.observe.etcd.EtcdStore;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.store.DefragPlan;
import io.kubegraft.remote.Fleet;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.DownException;
import io.kubegraft.session.HostOperation;
import io.kubegraft.session.Session;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Defragments the etcd of a cluster whose API answers.
public record Defragment() implements ClusterOperation<Defragment.Found> {
  public record Found(ClusterState state, DefragPlan.Found store) {}

  @Override
  public Found survey(Session session) {
    LiveCluster cluster = session.cluster();
    // A run that was killed leaves its lock, and a member that systemd will start again.
    ClusterState state =
        session
            .settling()
            .look(
                cluster::read,
                seen ->
                    seen.etcd().isFull()
                        || cluster.api().runAtWork().isEmpty()
                        || (seen.etcd().health().isHealthy()
                            && seen.api().servers().stream()
                                .allMatch(server -> server.ready().isHealthy())));
    List<String> planes =
        Stream.concat(
                Stream.of(state.api().coordinator()),
                Newcomers.liveControlPlanes(session.spec(), state).stream().map(HostSpec::name))
            .distinct()
            .toList();
    return new Found(
        state,
        store(
            session.fleet(),
            session.forks(),
            cluster.etcd(),
            state.etcd(),
            EtcdHosts.byMember(session.spec(), state),
            planes));
  }

  static DefragPlan.Found store(
      Fleet fleet,
      int forks,
      EtcdApi etcd,
      EtcdState state,
      Map<String, String> hosts,
      List<String> planes) {
    return new DefragPlan.Found(
        state,
        hosts,
        new EtcdStore(etcd).sizes(state),
        MemberDataProbe.survey(fleet, List.copyOf(hosts.values()), forks),
        planes);
  }

  @Override
  public Plan plan(ClusterSpec spec, Found found) {
    return DefragPlan.of(spec, found.state(), found.store());
  }

  @Override
  public ClusterState state(Found found) {
    return found.state();
  }

  @Override
  public boolean goesOnDuringARotation() {
    return true;
  }

  @Override
  public Optional<HostOperation<?, ?>> instead(DownException down) {
    return down.outage().etcd().isFull() ? Optional.of(new FullOutage(down)) : Optional.empty();
  }
}
