package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.controlplane.ApiSoundness;
import io.kubegraft.plan.controlplane.ComponentDifferences;
import io.kubegraft.plan.controlplane.Drift;
import io.kubegraft.plan.controlplane.Drifts;
import io.kubegraft.plan.etcd.EtcdSoundness;
import io.kubegraft.plan.node.BrokenDaemonSets;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companion;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// May this cluster be upgraded, and whose kubelet stays behind? Unknown is not healthy.
final class UpgradeAdmission {
  /// From this minor version on a kubelet asks the runtime for what containerd 1 does not know.
  private static final int ENDS_WITH_CONTAINERD_1 = 38;

  private static final String CGROUP_1 =
      "the host uses cgroup v1 (needs v2 from " + UpgradePath.ENDS_ON_CGROUP_1 + " on)";

  private static final int KIB_IN_MIB = 1024;

  /// Programs and archives of one release, and the programs that they replace.
  private static final long MIB_NEEDED = 1024;

  private final ClusterSpec spec;
  private final UpgradeFindings found;
  private final UpgradeRequest wanted;
  private final ClusterState state;

  UpgradeAdmission(ClusterSpec spec, UpgradeFindings found, UpgradeRequest wanted) {
    this.spec = spec;
    this.found = found;
    this.wanted = wanted;
    this.state = found.state();
  }

  /// Whatever the way is.
  List<Refusal> refusals(LiveVersions versions) {
    List<Refusal> refusals = new ArrayList<>();
    ApiSoundness api = new ApiSoundness(spec, state, List.of());
    api.always().ifPresent(refusals::add);
    refusals.addAll(api.beforeGrowing());
    new EtcdSoundness(spec, state, List.of()).always().ifPresent(refusals::add);
    unfinished().ifPresent(refusals::add);
    versions
        .unknown()
        .forEach((who, version) ->
            refusals.add(
                new Refusal(
                    Code.VERSION_SKEW,
                    who + " runs " + version + ", which is not a released Kubernetes version",
                    Next.kubectl("get nodes -o wide"))));
    refusals.addAll(controlPlanes());
    BrokenDaemonSets.unknown(
            state,
            new Scope(
                Optional.empty(),
                Optional.empty(),
                new Scope.Accepted(false, false, wanted.daemonSets())))
        .ifPresent(refusals::add);
    return refusals;
  }

  /// Settings of static pods that kubeadm does not know of, unless they have to go anyway.
  List<Refusal> lostSettings() {
    return new TreeMap<>(found.controlPlanes())
        .values().stream()
            .flatMap(running ->
                Stream.concat(
                    ComponentDifferences.lost(running, state.settings(), found.verdicts()::refuse)
                        .stream(),
                    ComponentDifferences.lostByHand(running, state.settings()).stream()))
            .toList();
  }

  /// Each new API server gets its `--etcd-servers` from there.
  Optional<Refusal> staleEndpoints() {
    return Drifts.etcdEndpoints(state).stream()
        .map(Drift::what)
        .reduce((one, other) -> one + "\n" + other)
        .map(what ->
            new Refusal(
                Code.COMPONENTS_DIFFER,
                "an upgrade regenerates the API servers from ConfigMap kubeadm-config, which is out"
                    + " of date:\n"
                    + what,
                Next.planWithoutLimit().as("shows how apply fixes that")));
  }

  private Optional<Refusal> unfinished() {
    List<String> unfinished = Grafting.unfinished(state, Map.of());
    return unfinished.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.UPGRADE_REFUSED,
                "the last change to this cluster is not finished: " + String.join("; ", unfinished),
                Next.planWithoutLimit().as("shows how apply finishes it")));
  }

  private static Refusal otherRuntime(Node node) {
    return new Refusal(
        Code.NOT_SUPPORTED,
        node.name() + " runs " + node.containerRuntime() + ", and kubegraft needs containerd",
        Next.words("upgrade this node with the tool that set it up"));
  }

  /// Each must be there: kubeadm changes them one by one, and two must not be far apart.
  private List<Refusal> controlPlanes() {
    Map<String, HostSpec> hosts =
        Newcomers.liveControlPlanes(spec, state).stream()
            .collect(Collectors.toMap(HostSpec::nodeName, host -> host, (first, _) -> first));
    List<Refusal> refusals = new ArrayList<>();
    if (state.nodes().stream().noneMatch(Node::controlPlane)) {
      refusals.add(
          new Refusal(
              Code.UPGRADE_REFUSED,
              "no node has the control plane label",
              Next.kubectl("get nodes --show-labels")));
    }
    for (Node node : state.nodes().stream().filter(Node::controlPlane).toList()) {
      HostSpec host = hosts.get(node.name());
      if (host == null) {
        refusals.add(
            new Refusal(
                Code.UPGRADE_REFUSED,
                "control plane "
                    + node.name()
                    + " is not in the inventory, and all must be upgraded",
                Next.edit("the inventory", "add " + node.name() + " to kube_control_plane")));
      } else if (!node.ready().isHealthy()) {
        refusals.add(
            new Refusal(
                Code.UPGRADE_REFUSED,
                "control plane " + host.name() + " is " + node.readiness(),
                Next.kubectl("describe node " + node.name())));
      } else if (!LiveHosts.hasContainerd(node)) {
        refusals.add(otherRuntime(node));
      } else if (!found.running().controlPlanes().containsKey(node.name())) {
        refusals.add(
            new Refusal(
                Code.UPGRADE_REFUSED,
                host.name() + ": the API shows no static pods for its control plane",
                Next.kubectl("-n kube-system get pods -l tier=control-plane -o wide")
                    .as("a kubelet shows them a minute after a restart")));
      } else if (hasNoRoom(host)) {
        refusals.add(noRoom(host));
      } else {
        Optional.ofNullable(found.silent().get(host.name()))
            .ifPresent(why ->
                refusals.add(
                    new Refusal(why.code(), Problem.on(host.name(), why.what()), why.next())));
      }
    }
    return refusals;
  }

  private boolean hasNoRoom(HostSpec host) {
    return hasDiskPressure(host)
        || Optional.ofNullable(found.kubelets().get(host.name()))
            .filter(kubelet -> kubelet.freeKib() / KIB_IN_MIB < MIB_NEEDED)
            .isPresent();
  }

  /// Its kubelet would delete the new images before they are used.
  private boolean hasDiskPressure(HostSpec host) {
    return state.node(host.nodeName()).stream()
        .flatMap(node -> node.taints().stream())
        .anyMatch(taint -> taint.startsWith("node.kubernetes.io/disk-pressure"));
  }

  private Refusal noRoom(HostSpec host) {
    return new Refusal(
        Code.HOST_DISK,
        hasDiskPressure(host)
            ? "the kubelet on %s finds too little free disk space (DiskPressure)"
                .formatted(host.name())
            : "less than %d MB are free in /var/lib on %s".formatted(MIB_NEEDED, host.name()),
        Next.on(host.name(), "df -h /var/lib").thenApply());
  }

  /// Nodes of the inventory whose kubelets can't go along, each with the reason; the others do.
  List<LeftOut> leftBehind(List<Pass> passes, LiveVersions versions) {
    List<LeftOut> all = new ArrayList<>();
    for (HostSpec host : spec.hosts()) {
      state
          .node(host.nodeName())
          .filter(_ -> wanted.covers(host.name()) && Newcomers.isLiveNode(host, state))
          .filter(node ->
              passes.stream()
                  .anyMatch(pass ->
                      pass.kubelets()
                          && versions.changesKubelet(node.name(), pass.version(), wanted.to())))
          .flatMap(node -> leftBehind(host, node, passes, versions.kubelet(node.name())))
          .ifPresent(all::add);
    }
    return all;
  }

  private Optional<LeftOut> leftBehind(
      HostSpec host, Node node, List<Pass> passes, Version kubelet) {
    return silent(host)
        .or(() -> notReady(host, node))
        .or(() ->
            Optional.ofNullable(found.kubelets().get(host.name()))
                .flatMap(setup -> unfit(host, node, setup, passes)))
        .or(() ->
            isDrained(kubelet, passes)
                ? Evictions.heldBack(
                    host.name(), found.occupancy().on(node.name()), wanted.eviction())
                : Optional.empty());
  }

  /// A patch release needs no drain.
  private static boolean isDrained(Version kubelet, List<Pass> passes) {
    return passes.stream()
        .anyMatch(pass -> pass.kubelets() && !pass.version().minor().equals(kubelet.minor()));
  }

  private Optional<LeftOut> silent(HostSpec host) {
    return Optional.ofNullable(found.silent().get(host.name()))
        .map(why -> new LeftOut(host.name(), why.code(), why.what(), why.next()));
  }

  private static Optional<LeftOut> notReady(HostSpec host, Node node) {
    return node.ready().isHealthy()
        ? Optional.empty()
        : Optional.of(
            new LeftOut(
                host.name(),
                Code.UPGRADE_REFUSED,
                "its node is " + node.readiness(),
                Next.kubectl("describe node " + node.name()).thenApply()));
  }

  private Optional<LeftOut> unfit(
      HostSpec host, Node node, KubeletSetup kubelet, List<Pass> passes) {
    if (!LiveHosts.hasContainerd(node)) {
      Refusal why = otherRuntime(node);
      return Optional.of(new LeftOut(host.name(), why.code(), why.what(), why.next()));
    }
    List<String> refused =
        passes.stream()
            .filter(Pass::kubelets)
            .flatMap(pass -> refused(host, node, kubelet, pass.version()))
            .distinct()
            .toList();
    if (!refused.isEmpty()) {
      return Optional.of(
          new LeftOut(
              host.name(),
              Code.HOST_KUBELET,
              "a newer kubelet would not start with its settings: " + String.join("; ", refused),
              mend(host, kubelet, refused).thenApply()));
    }
    if (hasNoRoom(host)) {
      Refusal why = noRoom(host);
      return Optional.of(new LeftOut(host.name(), why.code(), why.what(), why.next()));
    }
    return Optional.empty();
  }

  private Next mend(HostSpec host, KubeletSetup kubelet, List<String> refused) {
    Optional<String> config = kubelet.config();
    Next flags =
        Next.on(host.name(), "systemctl cat kubelet")
            .as("shows where its settings come from; restart it after a change")
            .then(
                kubelet.isOfKubeadm() && found.controlPlanes().containsKey(host.name())
                    ? Next.kubectl("-n kube-system edit configmap kubelet-config")
                        .as("a feature gate must be removed there, too")
                    : Next.none());
    return refused.contains(CGROUP_1) && config.isPresent()
        ? Next.on(
                host.name(),
                "echo 'failCgroupV1: false' >>"
                    + Shell.word(config.get())
                    + " && systemctl restart kubelet")
            .as("accepts cgroup v1 for now; moving to cgroup v2 is better")
            .then(refused.size() > 1 ? flags : Next.none())
        : flags;
  }

  private Stream<String> refused(HostSpec host, Node node, KubeletSetup kubelet, Version version) {
    List<String> reasons = new ArrayList<>();
    found
        .verdicts()
        .kubelets()
        .getOrDefault(version, Map.of())
        .getOrDefault(host.name(), List.of())
        .forEach(why -> reasons.add(why + " (" + version + ")"));
    int minor = version.minor().minor();
    found.releases().stream()
        .filter(it -> it.version().equals(version))
        .filter(it -> it.architecture().toString().equals(node.architecture()))
        .flatMap(it ->
            found
                .verdicts()
                .lacksGlibc(it.file(ReleaseFile.KUBELET).shown(), kubelet.glibc())
                .stream())
        .forEach(glibc ->
            reasons.add(
                "it needs glibc %s, and the host has %s".formatted(glibc, kubelet.glibc())));
    if (version.minor().compareTo(UpgradePath.ENDS_ON_CGROUP_1) >= 0
        && kubelet.cgroupVersion() == 1
        && !kubelet.acceptsCgroup1()) {
      reasons.add(CGROUP_1);
    }
    if (minor >= ENDS_WITH_CONTAINERD_1
        && node.containerRuntime().startsWith("containerd://1.")
        && !getsContainerd(host, node, kubelet, version)) {
      reasons.add(
          node.containerRuntime().replace("://", " ")
              + " is too old (needs 2.0 from 1."
              + ENDS_WITH_CONTAINERD_1
              + " on)");
    }
    return reasons.stream();
  }

  private boolean getsContainerd(HostSpec host, Node node, KubeletSetup kubelet, Version version) {
    return kubelet
        .containerd()
        .filter(it -> it.owner().isEmpty())
        .flatMap(it -> Version.parse(it.version()))
        .flatMap(runs ->
            wanted.companions().way(Companion.CONTAINERD, runs, version.minor()).stream()
                .findFirst())
        .filter(to ->
            Architecture.parse(node.architecture())
                .flatMap(it ->
                    new CompanionChoice(found).obstacle(Companion.CONTAINERD, to, it, kubelet))
                .isEmpty())
        .filter(to -> found.losses().againstContainerd(host.name(), to).isEmpty())
        .isPresent();
  }
}
