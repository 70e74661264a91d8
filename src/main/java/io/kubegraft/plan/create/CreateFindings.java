package io.kubegraft.plan.create;

import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.plan.host.Addresses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The hosts of a new cluster, before its first control plane is up.
///
/// @param blueprint with the hosts' addresses, and adapted to the first control plane
/// @param reaches for each host, what came of connecting to each host:port
public record CreateFindings(
    Blueprint blueprint, HostAnswers<Found> hosts, Map<String, Map<String, Reach>> reaches) {
  /// @param pods only read if a cluster is rebuilt
  public record Found(HostFacts facts, CreationState state, Optional<HostPods> pods) {}

  /// Completes a blueprint with what the hosts say about themselves.
  public static CreateFindings of(Blueprint wanted, HostAnswers<Found> hosts) {
    Map<String, String> addresses = new HashMap<>();
    for (HostSpec host : wanted.spec().hosts()) {
      hosts
          .on(host.name())
          .filter(_ -> host.ip().isEmpty())
          .flatMap(found -> address(host, found.facts()))
          .ifPresent(address -> addresses.put(host.name(), address));
    }
    Blueprint addressed = wanted.with(wanted.spec().withAddresses(addresses));
    return new CreateFindings(
        hosts
            .on(wanted.first())
            .map(it ->
                addressed.adaptedTo(
                    it.facts().cgroupVersion(),
                    it.state().container(),
                    it.state().mayLowerOomScore()))
            .orElse(addressed),
        hosts,
        Map.of());
  }

  /// The address that SSH uses if the host has it, or else that of its default route.
  private static Optional<String> address(HostSpec host, HostFacts facts) {
    return Stream.concat(
            Stream.of(host.connectAddress()).filter(facts.addresses()::contains),
            facts.network().byDefault().stream().sorted())
        .filter(address -> !address.contains(":") && Addresses.isOwn(address))
        .findFirst();
  }

  public Found on(HostSpec host) {
    return hosts.on(host.name()).orElseThrow();
  }

  public Found first() {
    return hosts.on(blueprint.first()).orElseThrow();
  }

  /// Whether an earlier run has claimed the host for this cluster, and written files there.
  boolean isResumed(HostSpec host) {
    Found found = on(host);
    return found.state().stage() == CreationState.Stage.BOOTSTRAP
        && !found.facts().cluster().none()
        && found.state().identity().equals(blueprint.identity());
  }

  /// Whether it is a worker that has outlived the control planes of the backup's cluster.
  boolean isSurvivor(HostSpec host) {
    HostFacts.Leftovers leftovers = on(host).facts().cluster();
    return host.roles().equals(Set.of(Role.WORKER))
        && !leftovers.etcdData()
        && !leftovers.manifests().contains("kube-apiserver.yaml")
        && blueprint
            .backup()
            .flatMap(backup -> leftovers.kubeletCa().filter(backup::hasCa))
            .isPresent();
  }

  List<HostSpec> survivors() {
    return blueprint.hosts().stream().filter(this::isSurvivor).toList();
  }

  /// The hosts that get binaries, starting with the first control plane and etcd.
  public List<HostSpec> newHosts() {
    return blueprint.hosts().stream().filter(host -> !isSurvivor(host)).toList();
  }
}
