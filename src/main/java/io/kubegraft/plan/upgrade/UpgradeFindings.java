package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ApiUse;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.ControlPlaneModel;
import io.kubegraft.cluster.KubeletSetup;
import io.kubegraft.cluster.Occupancy;
import io.kubegraft.cluster.RunningVersions;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Release;
import java.util.List;
import java.util.Map;

/// What an upgrade is planned from.
///
/// @param occupancy the pods of all nodes
/// @param kubelets by inventory name
/// @param controlPlanes by inventory name, how their components are started
/// @param silent why a host could not be looked at, by inventory name
/// @param releases that lie in the folder
public record UpgradeFindings(
    ClusterState state,
    RunningVersions running,
    Occupancy occupancy,
    Map<String, KubeletSetup> kubelets,
    Map<String, ControlPlaneModel> controlPlanes,
    Map<String, Problem> silent,
    Verdicts verdicts,
    ApiUse use,
    List<Release> releases) {
  public UpgradeFindings {
    kubelets = Map.copyOf(kubelets);
    controlPlanes = Map.copyOf(controlPlanes);
    silent = Map.copyOf(silent);
    releases = List.copyOf(releases);
  }
}
