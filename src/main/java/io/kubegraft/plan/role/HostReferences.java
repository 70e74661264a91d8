package io.kubegraft.plan.role;

import io.kubegraft.cluster.controlplane.Derived.OnHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What says where API servers and members of etcd are, beyond what a `ClusterState` holds of it.
///
/// @param clusterInfo URL in ConfigMap kube-public/cluster-info
/// @param kubeProxy URL by which kube-proxy asks for the API on every node
/// @param hosts what was found on the hosts that stay, by inventory name; only those that were
///   looked at
/// @param endpoint addresses to which the name of the cluster's endpoint leads; none if it is no
///   name, or if nobody knows the name
public record HostReferences(
    Optional<String> clusterInfo,
    Optional<String> kubeProxy,
    Map<String, OnHost> hosts,
    List<String> endpoint) {
  public static final HostReferences NONE =
      new HostReferences(Optional.empty(), Optional.empty(), Map.of(), List.of());

  public HostReferences {
    hosts = Map.copyOf(hosts);
    endpoint = List.copyOf(endpoint);
  }
}
