package io.kubegraft.plan.reconfigure;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.plan.settings.SettingsDiff;
import io.kubegraft.problem.Problem;
import io.kubegraft.settings.Store;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// @param unread why hosts could not be read
/// @param unloaded ConfigMaps that an interrupted run has written
/// @param missingSans by host, the names that its API server's certificate lacks
/// @param rejections what binaries, hosts and DNS servers have said against the edits
/// @param occupancy of the nodes that need a drain
public record ReconfigureFindings(
    ClusterState state,
    SettingsDiff diff,
    HostConfig configMaps,
    Map<String, Problem> unread,
    Set<Store> unloaded,
    Map<String, List<String>> missingSans,
    List<String> rejections,
    Occupancy occupancy) {}
