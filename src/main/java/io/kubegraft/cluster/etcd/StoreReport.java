package io.kubegraft.cluster.etcd;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How the data of etcd are. Members go by their IDs.
///
/// @param kinds the largest first; read only where a member nears its quota
/// @param hashes if they were asked for
/// @param onHosts of the members whose hosts were looked at
public record StoreReport(
    Map<String, StoreSize> sizes,
    List<Kind> kinds,
    Optional<StoreHashes> hashes,
    Map<String, MemberData> onHosts) {
  public static final StoreReport NONE =
      new StoreReport(Map.of(), List.of(), Optional.empty(), Map.of());

  /// @param bytes estimated from some of its objects
  public record Kind(String name, long objects, long bytes) {}

  /// Why only the data of the others can bring this member back. Empty for one that is only
  /// stopped.
  public Optional<String> broken(EtcdMember member, EtcdState etcd) {
    Optional<MemberData> data = Optional.ofNullable(onHosts.get(member.id()));
    boolean ill = !member.health().isHealthy() && !member.learner() && !member.name().isEmpty();
    return data.flatMap(MemberData::rebuilt)
        .map(_ -> "its rebuild has not finished")
        .or(() -> data.filter(_ -> ill).flatMap(MemberData::damage))
        .or(() ->
            data.filter(it -> ill && it.listed().size() == 1 && etcd.voters().size() > 1)
                .map(_ ->
                    "its data is lost: it started a new cluster of its own. Kubelets stop their pods if"
                        + " their API server reads from it"))
        .or(() ->
            hashes
                .filter(it -> it.isOdd(member.id(), etcd.voters().size()))
                .map(_ -> "its data differs from the other members'"));
  }
}
