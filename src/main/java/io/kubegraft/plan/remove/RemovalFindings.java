package io.kubegraft.plan.remove;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.plan.role.HostReferences;
import java.util.List;
import java.util.Map;

/// What is known before hosts are taken out.
///
/// @param state with the facts of those hosts in it
/// @param references of the hosts that stay, if others than workers leave
/// @param images by host; read only for a demotion
public record RemovalFindings(
    ClusterState state,
    Occupancy occupancy,
    HostReferences references,
    Map<String, List<String>> images) {
  public RemovalFindings(ClusterState state, Occupancy occupancy, HostReferences references) {
    this(state, occupancy, references, Map.of());
  }
}
