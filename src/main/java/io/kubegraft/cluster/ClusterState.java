package io.kubegraft.cluster;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.HostState;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// What is true of a live cluster at one moment.
///
/// @param api who answered for the API, and how it is
/// @param settings what kubeadm's ClusterConfiguration in the cluster says
/// @param etcd the members, as etcd itself tells
/// @param nodes every Node object, by name
/// @param daemonSets every DaemonSet of the cluster
/// @param hosts what was found on the hosts that were looked at, by inventory name; hosts that are
///   not in here were not opened
public record ClusterState(
    Api api,
    ClusterSettings settings,
    EtcdState etcd,
    List<Node> nodes,
    List<DaemonSet> daemonSets,
    SequencedMap<String, HostState> hosts) {

  public ClusterState {
    nodes = nodes.stream().sorted(java.util.Comparator.comparing(Node::name)).toList();
    daemonSets = List.copyOf(daemonSets);
    hosts = java.util.Collections.unmodifiableSequencedMap(new LinkedHashMap<>(hosts));
  }

  /// Planning asks this for each host of a large inventory: the order of the nodes is the index.
  /// The same with what was found on these hosts.
  public ClusterState with(SequencedMap<String, HostState> seen) {
    return new ClusterState(api, settings, etcd, nodes, daemonSets, seen);
  }

  public Optional<Node> node(String name) {
    int low = 0;
    int high = nodes.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (nodes.get(middle).name().compareTo(name) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low < nodes.size() && nodes.get(low).name().equals(name)
        ? Optional.of(nodes.get(low))
        : Optional.empty();
  }

  public Optional<HostState> host(String inventoryName) {
    return Optional.ofNullable(hosts.get(inventoryName));
  }

  public Optional<HostFacts> facts(String inventoryName) {
    return host(inventoryName)
        .flatMap(state ->
            switch (state) {
              case HostState.Seen(HostFacts facts) -> Optional.of(facts);
              case HostState.Unreachable _ -> Optional.empty();
            });
  }

  /// The API as seen through one control plane.
  ///
  /// @param coordinator inventory name of the control plane through which the cluster was read
  /// @param version the server's `gitVersion`, such as `v1.35.4`
  /// @param ready its `/readyz`
  /// @param silent control planes that did not answer before this one did, and why
  /// @param servers every API server that the cluster knows of, by node
  /// @param virtualIpHolder the node that has the address of the control plane endpoint, if known
  public record Api(
      String coordinator,
      String version,
      Health ready,
      Map<String, String> silent,
      List<ApiServer> servers,
      Optional<String> virtualIpHolder) {
    public Api {
      servers = List.copyOf(servers);
      silent = Map.copyOf(silent);
    }

    public Api(
        String coordinator,
        String version,
        Health ready,
        Map<String, String> silent,
        List<ApiServer> servers) {
      this(coordinator, version, ready, silent, servers, Optional.empty());
    }

    public Api withServers(List<ApiServer> others) {
      return new Api(coordinator, version, ready, silent, others, virtualIpHolder);
    }

    /// That node restarts last, so the address moves only once.
    public boolean holdsVirtualIp(String node) {
      return virtualIpHolder.filter(node::equals).isPresent();
    }
  }
}
