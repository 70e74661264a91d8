package io.kubegraft.graft.controlplane;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The live cluster's. Each API server is asked on its own address, by way of the coordinator's
/// host: that works also while the coordinator's own API server restarts.
public final class LiveControlPlanes implements ControlPlanes {
  private final LiveCluster cluster;
  private final Set<String> down;

  /// @param down nodes whose API servers are not counted: they need not come back
  public LiveControlPlanes(LiveCluster cluster, Set<String> down) {
    this.cluster = cluster;
    this.down = Set.copyOf(down);
  }

  @Override
  public List<ApiServer> apiServers() {
    try {
      return cluster.allApiServers().stream()
          .filter(server -> !down.contains(server.node()))
          .map(this::withAddress)
          .toList();
    } catch (KubernetesClientException | RemoteException e) {
      throw new StepException(
          Code.CLUSTER_UNREADABLE,
          "the list of API servers can't be read through %s: %s"
              .formatted(cluster.coordinator().name(), e.getMessage()),
          Next.kubegraft("status"),
          e);
    }
  }

  /// Without `--advertise-address` an API server is found where its node is.
  private ApiServer withAddress(ApiServer server) {
    if (server.address().isPresent()) {
      return server;
    }
    Optional<String> address = cluster.api().nodes().named(server.node()).flatMap(Node::internalIp);
    return new ApiServer(
        server.node(), address, server.port(), server.etcdServers(), server.ready());
  }

  @Override
  public Health ready(ApiServer server) {
    return server
        .address()
        .map(address -> cluster.readyAt(cluster.coordinator(), address, server.port()))
        .orElseGet(() -> new Health.Unknown("its address is not known"));
  }

  @Override
  public Health readyOn(Host host, int port) {
    return cluster.readyAt(host, "127.0.0.1", port);
  }

  @Override
  public Health etcd() {
    return cluster.etcd().state().health();
  }
}
