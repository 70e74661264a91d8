package io.kubegraft.plan.host;

import io.kubegraft.cluster.host.HostFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What a host is in a cluster already, as its own files and services tell.
///
/// @param as such as `a control plane and a member of etcd`
/// @param atRest those of its services that don't run, each with its state; empty if it is in
///   service
/// @param ca SHA-256 of its cluster's CA certificate; empty where only etcd runs
/// @param api where its kubelet asks for the API
public record ExistingRole(
    String as, List<String> atRest, Optional<String> ca, Optional<String> api) {
  private static final Set<String> AT_REST = Set.of("inactive", "failed", "not-found");

  public ExistingRole {
    atRest = List.copyOf(atRest);
  }

  /// Empty if it is neither a node nor a member.
  public static Optional<ExistingRole> of(HostFacts facts) {
    HostFacts.Leftovers found = facts.cluster();
    boolean node = found.kubeletCa().isPresent();
    boolean controlPlane =
        node && found.manifests().stream().anyMatch(name -> name.startsWith("kube-apiserver."));
    boolean member = found.etcdData() && !found.hasRemovedMember();
    if (!node && !member) {
      return Optional.empty();
    }
    List<String> as = new ArrayList<>();
    List<String> units = new ArrayList<>();
    if (node) {
      as.add(controlPlane ? "a control plane" : "a node");
      units.add("kubelet");
    }
    if (member) {
      as.add("an etcd member");
      // kubeadm's own runs in a static pod, and has no unit.
      if (!found.manifests().contains("etcd.yaml")) {
        units.add("etcd");
      }
    }
    return Optional.of(
        new ExistingRole(
            String.join(" and ", as),
            units.stream()
                .filter(unit -> isAtRest(facts, unit))
                .map(unit -> unit + " is " + facts.units().getOrDefault(unit, "not-found"))
                .toList(),
            found.kubeletCa(),
            found.kubeletServer()));
  }

  /// Only what is certainly at rest is not at work: a unit that starts again and again is
  /// `activating`, and what it has may be all that a sick member needs.
  static boolean isAtRest(HostFacts facts, String unit) {
    return AT_REST.contains(facts.units().getOrDefault(unit, "not-found"));
  }

  public boolean inService() {
    return atRest.isEmpty();
  }

  /// Their names alone.
  public List<String> unitsAtRest() {
    return atRest.stream().map(state -> state.substring(0, state.indexOf(' '))).toList();
  }

  /// How its cluster is told from others.
  public String cluster() {
    return Stream.concat(
            ca.map(ExistingRole::shortened).stream().map(it -> "CA " + it),
            api.stream().map(it -> "API " + it))
        .reduce((one, other) -> one + ", " + other)
        .map(text -> " (" + text + ")")
        .orElse("");
  }

  static String shortened(String fingerprint) {
    return fingerprint.substring(0, Math.min(16, fingerprint.length())) + "…";
  }
}
