package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.node.BrokenDaemonSets;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.ObsoleteFlag;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.TurnGoal;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The steps of nodes whose kubelets are upgraded: cordon, drain, change, prove, uncordon.
record KubeletSteps(
    StepList steps,
    UpgradeFindings found,
    UpgradeRequest wanted,
    LiveHosts hosts,
    LiveVersions versions,
    CompanionSteps companions,
    Checkpoints checkpoints) {
  /// Nodes that a run has cordoned before it was cut off serve again first; one whose kubelet is
  /// next is gone on with.
  List<Step> unfinished(List<HostSpec> going, List<Pass> passes) {
    Optional<Pass> next = passes.stream().findFirst().filter(pass -> !pass.controlPlanes());
    List<HostSpec> siblings = hosts.siblings();
    return going.stream()
        .filter(host -> hosts.isMarked(host) || hosts.has(host, TurnAction.DRAINED))
        .filter(host ->
            next.filter(
                    pass -> versions.changesKubelet(host.nodeName(), pass.version(), wanted.to()))
                .isEmpty())
        .map(host ->
            uncordon(
                steps.in(Phase.FINISH),
                host,
                versions.kubelet(host.nodeName()),
                trial(siblings, List.of(host)),
                List.of()))
        .toList();
  }

  /// @return the last step of each: the next version waits for all of them
  List<Step> upgrade(Version version, List<HostSpec> going, List<Step> before) {
    List<Step> all = new ArrayList<>(before);
    List<Step> last = before;
    List<List<HostSpec>> waves =
        hosts.waves(
            going.stream()
                .filter(it -> versions.changesKubelet(it.nodeName(), version, wanted.to()))
                .toList(),
            wanted.atOnce());
    List<HostSpec> siblings = hosts.siblings();
    for (List<HostSpec> wave : waves) {
      NodeTrial trial = trial(siblings, wave);
      List<Step> ends = new ArrayList<>();
      for (HostSpec host : wave) {
        ends.add(kubelet(host, version, trial, last));
        versions.kubeletReaches(host.nodeName(), version);
      }
      all.addAll(ends);
      last =
          checkpoints.after(
              version, wave.getLast().name(), wave.stream().map(HostSpec::nodeName).toList(), ends);
      all.addAll(last);
    }
    return all;
  }

  /// Beside a node that is not upgraded at the same time.
  private NodeTrial trial(List<HostSpec> siblings, List<HostSpec> wave) {
    return NodeTrial.of(
        wanted.skipTrial(),
        siblings.stream()
            .filter(host -> !wave.contains(host))
            .findFirst()
            .map(host -> new NodeTrial.Sibling(host.name(), host.nodeName())));
  }

  private Step kubelet(HostSpec host, Version version, NodeTrial trial, List<Step> before) {
    String node = host.nodeName();
    boolean minor = !versions.kubelet(node).minor().equals(version.minor());
    boolean cordoned =
        found
            .state()
            .node(node)
            .filter(it -> it.unschedulable() && !it.labels().containsKey(TurnAction.LABEL))
            .isPresent();
    List<Step> last = before;
    if (minor) {
      if (!cordoned) {
        last =
            List.of(
                steps
                    .in(Phase.NODE_UPGRADE, version.toString())
                    .add(
                        host.name(),
                        new TurnAction.Cordon(node, new TurnGoal.Upgrade(version.toString())),
                        "its pods must not return before it is ready",
                        last));
      }
      List<PodInfo> pods = Evictions.leaving(found.occupancy().on(node));
      last =
          List.of(
              steps
                  .in(Phase.NODE_UPGRADE, version.toString())
                  .add(
                      host.name(),
                      new TurnAction.Drain(
                          node, new TurnGoal.Upgrade(version.toString()), wanted.eviction()),
                      pods.isEmpty()
                          ? Disruption.none()
                          : new Disruption.Evicts(PodInfo.workloads(pods), host.name()),
                      "a kubelet does not adopt running pods from another minor version",
                      last));
      last = companions.runtime(version, host, last);
    }
    Step restarted =
        steps
            .in(Phase.NODE_UPGRADE, version.toString())
            .add(
                host.name(),
                new UpgradeAction.Kubelet(
                    node,
                    version.toString(),
                    List.of(
                        ReleaseFile.KUBELET.fileName(),
                        ReleaseFile.KUBEADM.fileName(),
                        ReleaseFile.KUBECTL.fileName()),
                    obsoleteFlagsIn(host, version)),
                new Restarts(
                    minor && hosts.isControlPlane(host)
                        ? List.of(Restarts.KUBELET, Restarts.CONTROL_PLANE)
                        : List.of(Restarts.KUBELET),
                    host.name()),
                "the API servers are at " + version + " by then",
                last);
    return minor && !cordoned
        ? uncordon(
            steps.in(Phase.NODE_UPGRADE, version.toString()),
            host,
            version,
            trial,
            List.of(restarted))
        : restarted;
  }

  /// The first kubelet that does not know the flag is where it goes.
  private List<String> obsoleteFlagsIn(HostSpec host, Version version) {
    return ObsoleteFlag.lastRejectedBy(version.toString())
        .filter(flag -> !flag.isRejectedBy(versions.kubelet(host.nodeName()).minor()))
        .flatMap(flag ->
            Optional.ofNullable(found.kubelets().get(host.name()))
                .filter(
                    setup -> setup.arguments().stream().anyMatch(it -> it.startsWith(flag.text()))))
        .map(KubeletSetup::obsoleteFlagsIn)
        .orElse(List.of());
  }

  private Step uncordon(
      StepList.Section section, HostSpec host, Version version, NodeTrial trial, List<Step> after) {
    return section.add(
        host.name(),
        new TurnAction.Uncordon(
            host.nodeName(),
            new TurnGoal.Upgrade(version.toString()),
            BrokenDaemonSets.everywhere(found.state()),
            wanted.daemonSets().stream().sorted().toList(),
            trial),
        "the next node is touched only when this one is back in service",
        after);
  }
}
