package io.kubegraft.cluster.node;

import java.util.Collection;
import java.util.Optional;

/// What ties a host's API server and etcd member to one cluster.
///
/// @param name the cluster's name in admin.conf
/// @param trustedEtcdCa SHA-256 of the CA file by which its API server trusts etcd
/// @param memberCa the same of its etcd member
/// @param hasData whether that member has data that no reset has marked for deletion
public record ClusterTies(
    Optional<String> name,
    Optional<String> trustedEtcdCa,
    Optional<String> memberCa,
    boolean hasData) {
  /// Whether deleting the host's etcd member loses nothing of another cluster.
  ///
  /// @param etcdCas those that this cluster's API servers trust
  public boolean mayDeleteMember(Collection<String> etcdCas) {
    return !hasData || memberCa.filter(etcdCas::contains).isPresent();
  }
}
