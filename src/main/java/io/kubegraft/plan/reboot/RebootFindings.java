package io.kubegraft.plan.reboot;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.EndpointUse;
import io.kubegraft.cluster.host.BootFacts;
import io.kubegraft.cluster.host.RebootMark;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.upgrade.ApiUse;
import io.kubegraft.cluster.value.HostAnswers;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a reboot is planned from. Hosts go by their inventory names.
///
/// @param ownBootId of the machine on which kubegraft runs
public record RebootFindings(
    ClusterState state,
    Occupancy occupancy,
    List<ApiUse.Webhook> webhooks,
    HostAnswers<BootFacts> hosts,
    Map<String, RebootMark> marks,
    String ownBootId,
    Optional<EndpointUse> endpoint) {}
