package io.kubegraft.operation.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Gets binaries and images for new workers whose architecture no node has.
///
/// @param source only asked if there is such a worker
public record WorkerBundles(Inventory inventory, Supplier<ArtifactSource> source) {
  /// By architecture.
  Map<String, Bundle> collect(ClusterSpec spec, Scope scope, ClusterState state, Models models) {
    Map<String, Bundle> bundles = new TreeMap<>();
    List<HostSpec> workers =
        Newcomers.workers(spec, state, scope).stream()
            .filter(host ->
                state
                    .facts(host.name())
                    .filter(facts -> Donors.needsOwnBinaries(facts, state))
                    .isPresent())
            .toList();
    boolean staticContainerd =
        workers.stream()
            .flatMap(host -> state.facts(host.name()).stream())
            .anyMatch(ArtifactCollector::needsStaticContainerd);
    for (HostSpec host : workers) {
      Donors.ofWorker(host, spec, state, scope).stream()
          .filter(donor -> models.nodes().containsKey(donor.name()))
          .findFirst()
          .ifPresent(donor -> {
            NodeModel model = Objects.requireNonNull(models.nodes().get(donor.name()));
            blueprint(state.node(donor.nodeName()).orElseThrow())
                .filter(_ -> model.binDir().equals("/usr/local/bin") && model.packages().isEmpty())
                .ifPresent(blueprint ->
                    bundles.computeIfAbsent(
                        state.facts(host.name()).orElseThrow().architecture(),
                        name ->
                            new ArtifactCollector(source.get(), blueprint)
                                .forWorker(
                                    Architecture.parse(name).orElseThrow(),
                                    staticContainerd,
                                    model.images())));
          });
    }
    return bundles;
  }

  /// With the donor's versions; empty if they are not releases.
  private Optional<Blueprint> blueprint(Node donor) {
    return Version.parse(donor.kubeletVersion())
        .filter(_ -> !LiveRoles.areNeeded(inventory))
        .flatMap(kubernetes ->
            Version.parse(donor.containerRuntime().replaceFirst(".*//", ""))
                .map(containerd ->
                    Blueprint.of(inventory, kubernetes, Optional.empty())
                        .running(kubernetes, containerd)));
  }
}
