package io.kubegraft.cluster;

import io.kubegraft.cluster.controlplane.EndpointUse;
import io.kubegraft.cluster.node.NodeSetup;
import io.kubegraft.cluster.node.PodNetwork;
import io.kubegraft.cluster.value.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What decides whether the cluster can take new nodes, however fit their hosts are.
///
/// @param refused writes of a run that the API refused in a dry run
/// @param falseMembers pods that kubeadm would take for members of etcd
/// @param setups of the hosts that were asked, by inventory name
/// @param unread why a host that was asked did not tell, by inventory name
/// @param endpoint empty where nothing was read of it
/// @param free what pods have not requested on each worker that is to be promoted, by node name
/// @param systemImages of the Deployments in kube-system
public record Prerequisites(
    PodNetwork network,
    List<RefusedWrite> refused,
    List<String> falseMembers,
    Map<String, NodeSetup> setups,
    Map<String, String> unread,
    Optional<EndpointUse> endpoint,
    Map<String, Resources> free,
    List<String> systemImages) {
  public static final Prerequisites NONE =
      new Prerequisites(
          PodNetwork.UNKNOWN,
          List.of(),
          List.of(),
          Map.of(),
          Map.of(),
          Optional.empty(),
          Map.of(),
          List.of());

  public Prerequisites {
    refused = List.copyOf(refused);
    falseMembers = List.copyOf(falseMembers);
    setups = Map.copyOf(setups);
    unread = Map.copyOf(unread);
    free = Map.copyOf(free);
    systemImages = List.copyOf(systemImages);
  }

  public Optional<NodeSetup> setup(String host) {
    return Optional.ofNullable(setups.get(host));
  }

  /// @param what was to be written
  /// @param why the server's answer
  public record RefusedWrite(String what, String why) {}
}
