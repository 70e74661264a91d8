package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.etcd.StoreHashes;
import io.kubegraft.cluster.etcd.StoreReport;
import io.kubegraft.cluster.etcd.StoreSize;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.observe.etcd.EtcdStore;
import io.kubegraft.observe.etcd.StoreComparison;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.plan.role.EtcdHosts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/// Reads how the data of etcd are.
public final class StoreSurvey {
  private StoreSurvey() {}

  /// @param deep whether members are compared, and their hosts looked at
  public static StoreReport of(Session session, ClusterState state, boolean deep) {
    return of(session, state, deep, (comparison, sizes) -> comparison.hashes(state.etcd(), sizes));
  }

  /// Deleting a member's data needs a current comparison, even if that blocks each member for a
  /// while.
  public static StoreReport forRebuild(Session session, ClusterState state) {
    return of(session, state, true, (comparison, _) -> comparison.hashesOnDemand(state.etcd()));
  }

  private static StoreReport of(
      Session session,
      ClusterState state,
      boolean deep,
      BiFunction<StoreComparison, Map<String, StoreSize>, StoreHashes> hashes) {
    EtcdStore store = new EtcdStore(session.cluster().etcd());
    Map<String, StoreSize> sizes = store.sizes(state.etcd());
    Map<String, MemberData> onHosts = new TreeMap<>();
    if (deep) {
      Map<String, String> hosts = EtcdHosts.byMember(session.spec(), state);
      HostAnswers<MemberData> read =
          MemberDataProbe.survey(session.fleet(), List.copyOf(hosts.values()), session.forks());
      hosts.forEach((id, host) -> read.on(host).ifPresent(data -> onHosts.put(id, data)));
    }
    return new StoreReport(
        sizes,
        sizes.values().stream().anyMatch(StoreSize::nearsQuota)
            ? store.kinds(state.etcd())
            : List.of(),
        deep && state.etcd().voters().size() > 1
            ? Optional.of(hashes.apply(new StoreComparison(store.etcd()), sizes))
            : Optional.empty(),
        onHosts);
  }
}
