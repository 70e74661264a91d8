package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.upgrade.ApiUse;
import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.Release;
import io.kubegraft.release.StoredCompanion;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What an upgrade is planned from.
///
/// @param occupancy the pods of all nodes
/// @param kubelets by inventory name
/// @param controlPlanes by inventory name, how their components are started
/// @param members by inventory name, where etcd runs as a service
/// @param silent why a host could not be looked at, by inventory name
/// @param releases that lie in the folder
/// @param companions the same, of those that some way to the wanted version needs
public record UpgradeFindings(
    ClusterState state,
    RunningVersions running,
    Occupancy occupancy,
    Map<String, KubeletSetup> kubelets,
    Map<String, ControlPlaneModel> controlPlanes,
    Map<String, MemberSetup> members,
    Map<String, Problem> silent,
    Verdicts verdicts,
    Losses losses,
    ApiUse use,
    Surroundings surroundings,
    List<Release> releases,
    List<StoredCompanion> companions) {
  public UpgradeFindings {
    kubelets = Map.copyOf(kubelets);
    controlPlanes = Map.copyOf(controlPlanes);
    silent = Map.copyOf(silent);
    members = Map.copyOf(members);
    releases = List.copyOf(releases);
    companions = List.copyOf(companions);
  }

  Optional<StoredCompanion> stored(CompanionFile file, Architecture machine) {
    return companions.stream()
        .filter(it -> it.file().equals(file) && it.architecture() == machine)
        .findFirst();
  }
}
