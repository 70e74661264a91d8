package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Ways that Kubernetes' rules of versions, or kubegraft, do not allow.
record UpgradeLimits(
    ClusterSpec spec, ClusterState state, UpgradeRequest wanted, LiveVersions versions) {
  Optional<Refusal> backwards() {
    Version newest = versions.newestServer();
    boolean older =
        wanted
            .to()
            .exactly()
            .map(version -> version.compareTo(newest) < 0)
            .orElse(wanted.to().minor().compareTo(newest.minor()) < 0);
    return older
        ? Optional.of(
            new Refusal(
                Code.UPGRADE_REFUSED,
                "the cluster runs "
                    + newest
                    + ", and there is no way back to "
                    + wanted.to()
                    + ": an older API server may not understand what a newer one has stored",
                Next.kubegraft("status").as("shows which versions run")))
        : Optional.empty();
  }

  /// @param first minor version on the way
  Optional<Refusal> tooOld(Minor first) {
    return first.compareTo(UpgradePath.FIRST) >= 0
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.NOT_SUPPORTED,
                "kubegraft upgrades to "
                    + UpgradePath.FIRST
                    + " and newer, and the cluster runs "
                    + versions.oldestServer(),
                Next.words(
                    "bring all nodes to 1.30 with Kubespray first, then use --to 1.31 or newer")));
  }

  /// Control planes go first, and together.
  Optional<Refusal> limited(List<Pass> passes) {
    List<String> others =
        Newcomers.liveControlPlanes(spec, state).stream()
            .map(HostSpec::name)
            .filter(host -> !wanted.covers(host))
            .toList();
    return others.isEmpty() || passes.stream().noneMatch(Pass::controlPlanes)
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.UPGRADE_REFUSED,
                "the control planes are upgraded first, all of them, and --limit leaves out "
                    + Many.names(others),
                Next.words("upgrade the control planes: --limit with their group, or all hosts")));
  }

  Optional<Refusal> tooFarBehind(List<HostSpec> going, Version target) {
    Set<String> names = going.stream().map(HostSpec::nodeName).collect(Collectors.toSet());
    List<String> stay =
        state.nodes().stream()
            .map(Node::name)
            .filter(node -> !names.contains(node))
            .filter(node -> target.minor().aheadOf(versions.kubelet(node).minor()) > Minor.SKEW)
            .map(node -> node + " (" + versions.kubelet(node) + ")")
            .toList();
    return stay.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.VERSION_SKEW,
                Many.names(stay)
                    + " would stay behind, and a kubelet may be at most "
                    + Minor.SKEW
                    + " minor versions older than the API servers",
                wanted.limit().isPresent()
                    ? Next.words("upgrade these nodes as well: leave out --limit")
                    : Next.words("see to what keeps them back, or remove nodes that are gone")
                        .then(Next.kubegraft("status"))));
  }
}
