package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Static pods that somebody has put on a control plane: a new one doesn't get them, for their
/// manifests may name the host.
public final class OtherPods {
  /// kubeadm's own, and Kubespray's local proxies, which are dealt with, and backups of them.
  private static final Pattern KNOWN =
      Pattern.compile(
          "((etcd|kube-(apiserver|controller-manager|scheduler)|nginx-proxy)\\.|haproxy\\.yml).*");

  private OtherPods() {}

  /// @param shared names of those that new control planes get a part of
  public static Optional<Note> note(
      List<Graft> grafts, ClusterState state, Collection<String> shared) {
    List<Graft> controlPlanes = grafts.stream().filter(Graft::becomesControlPlane).toList();
    List<String> donors =
        controlPlanes.stream()
            .map(graft -> graft.node().orElseThrow().donor().name())
            .distinct()
            .sorted()
            .toList();
    String others =
        donors.stream()
            .flatMap(donor -> manifests(donor, state))
            .filter(name -> !shared.contains(name.replaceFirst("\\.ya?ml$", "")))
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                Many.names(donors)
                    + " also runs static pods that are not kubeadm's ("
                    + others
                    + "): "
                    + Many.names(controlPlanes.stream().map(Graft::name).sorted().toList())
                    + " won't get them. If they are needed there, copy them from /etc/kubernetes/manifests"
                    + " afterwards, and adjust host-specific values"));
  }

  private static Stream<String> manifests(String donor, ClusterState state) {
    return state.facts(donor).map(HostFacts::cluster).stream()
        .flatMap(found -> found.manifests().stream())
        .filter(name -> !KNOWN.matcher(name).matches());
  }
}
