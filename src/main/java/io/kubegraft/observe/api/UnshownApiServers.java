package io.kubegraft.observe.api;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// API servers that the API doesn't show. After the restart of one, its kubelet may take the pod's
/// mirror away together with the old one's, and shows it again only with its next round, up to 90 s
/// later. A control plane is still one meanwhile: it is listed, and asked by itself. The other way
/// round the pod of a node that was deleted is shown for a minute, and is no server any more.
public final class UnshownApiServers {
  private static final int KUBEADMS_PORT = 6443;

  private UnshownApiServers() {}

  /// @param shown as the API shows them
  /// @param controlPlanes the nodes that are marked as such; the others are not needed
  /// @param isNode whether there is a node of that name; asked where a server is shown on one that
  ///   is not marked
  /// @param etcdServers what is known of a node's `--etcd-servers` without the API
  public static List<ApiServer> corrected(
      List<ApiServer> shown,
      List<Node> controlPlanes,
      Predicate<String> isNode,
      Function<String, List<String>> etcdServers) {
    Set<String> there = shown.stream().map(ApiServer::node).collect(Collectors.toSet());
    int port = shown.stream().map(ApiServer::port).findFirst().orElse(KUBEADMS_PORT);
    Set<String> names = controlPlanes.stream().map(Node::name).collect(Collectors.toSet());
    List<ApiServer> all = new ArrayList<>(shown);
    all.removeIf(server -> !names.contains(server.node()) && !isNode.test(server.node()));
    for (Node node : controlPlanes) {
      if (node.controlPlane() && !there.contains(node.name())) {
        all.add(
            new ApiServer(
                node.name(),
                node.internalIp(),
                port,
                etcdServers.apply(node.name()),
                new Health.Unknown("its kubelet does not show its pod in the API")));
      }
    }
    return all;
  }
}
