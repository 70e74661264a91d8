package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Models;

/// What is known before hosts are added.
///
/// @param state with the facts of the hosts that {@link HostsToRead} named
/// @param references of hosts in service whose files were looked at
public record GrowthFindings(ClusterState state, Models models, HostReferences references) {
  public GrowthFindings(ClusterState state, Models models) {
    this(state, models, HostReferences.NONE);
  }
}
