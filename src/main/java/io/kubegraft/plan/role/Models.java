package io.kubegraft.plan.role;

import io.kubegraft.cluster.Prerequisites;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.etcd.EtcdModel;
import io.kubegraft.cluster.host.Comparison;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.OwnedPackage;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.plan.step.Bundle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What newcomers are modelled on, by inventory name of the host that it was read from.
///
/// @param available packages (`name=version`) that a newcomer can get, by its inventory name
/// @param comparisons of newcomers with their siblings, by inventory name
/// @param prerequisites what decides whether the cluster can take them
/// @param troubles why a host could not be read, by inventory name
/// @param bundles for workers whose architecture no node has, by architecture
public record Models(
    Map<String, NodeModel> nodes,
    Map<String, ControlPlaneModel> controlPlanes,
    Map<String, EtcdModel> etcd,
    Map<String, Set<String>> available,
    Map<String, Comparison> comparisons,
    Map<String, String> troubles,
    Prerequisites prerequisites,
    Map<String, Bundle> bundles) {
  /// Where nobody was asked for packages.
  public Models(
      Map<String, NodeModel> nodes,
      Map<String, ControlPlaneModel> controlPlanes,
      Map<String, EtcdModel> etcd,
      Map<String, String> troubles) {
    this(nodes, controlPlanes, etcd, Map.of(), Map.of(), troubles, Prerequisites.NONE, Map.of());
  }

  public Models {
    available = Map.copyOf(available);
    comparisons = Map.copyOf(comparisons);
    nodes = Map.copyOf(nodes);
    controlPlanes = Map.copyOf(controlPlanes);
    etcd = Map.copyOf(etcd);
    troubles = Map.copyOf(troubles);
  }

  public static Models ofNodes(Map<String, NodeModel> nodes) {
    return new Models(nodes, Map.of(), Map.of(), Map.of());
  }

  /// The same, with what newcomers can get.
  public Models having(Map<String, Set<String>> packages) {
    return new Models(
        nodes, controlPlanes, etcd, packages, comparisons, troubles, prerequisites, bundles);
  }

  /// The same, with what newcomers lack.
  public Models compared(Map<String, Comparison> found) {
    return new Models(
        nodes, controlPlanes, etcd, available, found, troubles, prerequisites, bundles);
  }

  public Models with(Prerequisites found) {
    return new Models(nodes, controlPlanes, etcd, available, comparisons, troubles, found, bundles);
  }

  public Models withBundles(Map<String, Bundle> found) {
    return new Models(
        nodes, controlPlanes, etcd, available, comparisons, troubles, prerequisites, found);
  }

  /// Empty for a host that copies its donor's binaries and images.
  public Optional<Bundle> bundleFor(HostFacts host) {
    return Optional.ofNullable(bundles.get(host.architecture()));
  }

  /// A donor as a newcomer is modelled on it: its programs are installed where the newcomer can get
  /// all of their packages in the same versions, else copied.
  public NodeModel as(NodeModel donor, String newcomer) {
    List<OwnedPackage> owned = donor.settings().owned();
    Set<String> there = available.getOrDefault(newcomer, Set.of());
    return !owned.isEmpty() && owned.stream().allMatch(it -> there.contains(it.nameAndVersion()))
        ? donor.installed()
        : donor;
  }

  /// Why a host has not told, for a sentence.
  public String trouble(String host) {
    return troubles.getOrDefault(host, "it was not checked");
  }
}
