package io.kubegraft.plan.remove;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.plan.role.HostReferences;

/// What is known before hosts are taken out.
///
/// @param state with the facts of those hosts in it
/// @param references of the hosts that stay, if others than workers leave
public record RemovalFindings(ClusterState state, Occupancy occupancy, HostReferences references) {}
