package io.kubegraft.inventory;

import java.util.Map;
import java.util.Optional;

/// What the inventory wants the cluster to know of one node.
///
/// @param providerId from its kubelet's flags or configuration; an empty text means none, on
///   purpose
/// @param peering variables for which Kubespray sets up BGP for this very node, and where they are
public record NodeWishes(Optional<String> providerId, Map<String, WantedSetting> peering) {
  static final NodeWishes NONE = new NodeWishes(Optional.empty(), Map.of());

  public NodeWishes {
    peering = Map.copyOf(peering);
  }
}
