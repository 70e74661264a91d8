package io.kubegraft.operation.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.inventory.LiveRoles;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.operation.fetch.ArtifactCollector;
import io.kubegraft.operation.fetch.ArtifactSource;
import io.kubegraft.plan.role.Donors;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Version;
import io.kubegraft.session.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Gets binaries and images for new workers whose architecture no node has.
///
/// @param source only asked if there is such a worker
public record WorkerBundles(Inventory inventory, Supplier<ArtifactSource> source) {
  /// By architecture. A worker without a bundle is skipped, and the other hosts continue.
  Map<String, Bundle> collect(ClusterSpec spec, Scope scope, ClusterState state, Models models) {
    Map<String, List<HostSpec>> workers =
        Newcomers.workers(spec, state, scope).stream()
            .filter(host ->
                state
                    .facts(host.name())
                    .filter(facts -> Donors.needsOwnBinaries(facts, state))
                    .isPresent())
            .collect(
                Collectors.groupingBy(
                    host -> state.facts(host.name()).orElseThrow().architecture()));
    Map<String, Bundle> bundles = new TreeMap<>();
    workers.forEach((architecture, hosts) -> {
      boolean staticContainerd =
          hosts.stream()
              .flatMap(host -> state.facts(host.name()).stream())
              .anyMatch(ArtifactCollector::needsStaticContainerd);
      Donors.ofWorker(hosts.getFirst(), spec, state, scope).stream()
          .filter(donor -> models.nodes().containsKey(donor.name()))
          .findFirst()
          .flatMap(donor ->
              bundle(
                  architecture,
                  staticContainerd,
                  state.node(donor.nodeName()).orElseThrow(),
                  Objects.requireNonNull(models.nodes().get(donor.name()))))
          .ifPresent(bundle -> bundles.put(architecture, bundle));
    });
    return bundles;
  }

  /// Empty unless the donor runs releases, in Kubespray's layout.
  private Optional<Bundle> bundle(
      String architecture, boolean staticContainerd, Node donor, NodeModel model) {
    Optional<Version> kubelet = Version.parse(donor.kubeletVersion());
    Optional<Version> containerd = Version.parse(donor.containerRuntime().replaceFirst(".*//", ""));
    if (kubelet.isEmpty()
        || containerd.isEmpty()
        || LiveRoles.areNeeded(inventory)
        || !model.binDir().equals("/usr/local/bin")
        || !model.packages().isEmpty()) {
      return Optional.empty();
    }
    try {
      Blueprint blueprint =
          Blueprint.of(inventory, kubelet.get(), Optional.empty())
              .running(kubelet.get(), containerd.get());
      return Optional.of(
          new ArtifactCollector(source.get(), blueprint)
              .forWorker(
                  Architecture.parse(architecture).orElseThrow(),
                  staticContainerd,
                  model.images()));
    } catch (RefusedException | InventoryException e) {
      System.err.printf(
          "Note: there are no binaries for %s workers: %s%nTo fill a directory for --artifacts: kubegraft fetch -i INVENTORY --arch %1$s -e kube_version=%s -e containerd_version=%s%n",
          architecture, e.getMessage(), kubelet.get().numbers(), containerd.get().numbers());
      return Optional.empty();
    }
  }
}
