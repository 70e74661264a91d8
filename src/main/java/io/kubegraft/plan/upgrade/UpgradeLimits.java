package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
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
    Optional<Version> found = wanted.to().exactly().filter(_ -> !wanted.to().named());
    if (found
        .filter(it -> it.minor().equals(newest.minor()) && it.compareTo(newest) < 0)
        .isPresent()) {
      return Optional.of(
          new Refusal(
              Code.UPGRADE_REFUSED,
              "the cluster runs %s, and the newest %s on the download site is older: %s"
                  .formatted(newest, newest.minor(), found.get()),
              Next.words("name the patch release that you want with --to")));
    }
    return wanted.to().minor().compareTo(newest.minor()) < 0
        ? Optional.of(
            new Refusal(
                Code.UPGRADE_REFUSED,
                "the cluster runs "
                    + newest
                    + ", and can't be downgraded to "
                    + wanted.to()
                    + ": an older API server may not understand what a newer one has stored",
                Next.kubegraft("status").as("shows which versions run")))
        : Optional.empty();
  }

  Optional<Refusal> tooOld() {
    return versions.oldestServer().minor().compareTo(UpgradePath.OLDEST) >= 0
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.NOT_SUPPORTED,
                "kubegraft upgrades clusters from "
                    + UpgradePath.OLDEST
                    + " on, and this one runs "
                    + versions.oldestServer(),
                Next.words(
                    "upgrade all nodes to "
                        + UpgradePath.OLDEST
                        + " with Kubespray or kubeadm first")));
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
                "all control planes must be upgraded first, and --limit excludes "
                    + Many.names(others),
                Next.words("upgrade the control planes: --limit with their group, or all hosts")));
  }

  /// API servers can't go back to an older minor version, so they wait for every node that works.
  /// One that is not Ready may never come back; `--limit` accepts that others stay behind.
  Optional<Refusal> aheadOfKubelets(List<LeftOut> leftOut, Version target) {
    List<String> stay = stayForGood(leftOut, target).stream().map(LeftOut::host).toList();
    if (stay.isEmpty()) {
      return Optional.empty();
    }
    Next mend = Next.words("do what is shown below for each of these hosts");
    String without = stay.stream().map(host -> ",!" + host).collect(Collectors.joining());
    Next accept =
        wanted.limit().isPresent()
            ? Next.words("or exclude them with --limit, if they may stay on the old version")
            : Next.applyWith("--limit " + Shell.quote("all" + without))
                .as("or this, if they may stay on the old version");
    boolean workers =
        Newcomers.liveControlPlanes(spec, state).stream()
            .noneMatch(host -> stay.contains(host.name()));
    return Optional.of(
        new Refusal(
            Code.UPGRADE_REFUSED,
            "the control planes would be upgraded to %s, which can't be rolled back, and the kubelet on %s could not follow"
                .formatted(target.minor(), Many.names(stay)),
            workers ? mend.then(accept) : mend));
  }

  /// The same of nodes that `--limit` leaves for another day.
  Optional<Note> outsideTheLimit(List<LeftOut> unlimited, Version target) {
    List<LeftOut> stay = stayForGood(unlimited, target);
    return stay.stream()
        .findFirst()
        .map(first ->
            new Note(
                "outside of --limit, the kubelet on %s currently could not follow the control planes to %s; %s"
                    .formatted(
                        Many.names(stay.stream().map(LeftOut::host).toList()),
                        target.minor(),
                        Problem.on(first.host(), first.what().replace("\n", "; ")))));
  }

  private List<LeftOut> stayForGood(List<LeftOut> leftOut, Version target) {
    return leftOut.stream()
        .filter(_ -> versions.newestServer().minor().compareTo(target.minor()) < 0)
        .filter(left ->
            spec.host(left.host())
                .flatMap(host -> state.node(host.nodeName()))
                .filter(node -> node.ready().isHealthy())
                .isPresent())
        .toList();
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
                    ? Next.words("upgrade these nodes as well: omit --limit")
                    : Next.words("fix what blocks them, or remove nodes that are gone")
                        .then(Next.kubegraft("status"))));
  }
}
