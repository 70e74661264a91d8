package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The images that must come from a registry: a pod with `imagePullPolicy: Always` does not start
/// with one that was only loaded. That would show when the control planes can't go back. Static
/// pods pass no admission.
///
/// @param isTried false with `--skip-smoke-test`
record NeededPulls(List<String> images, boolean isTried) {
  private static final String WHY =
      "pods with imagePullPolicy Always (AlwaysPullImages) can't use preloaded images";

  static NeededPulls of(
      UpgradeFindings found, UpgradeRequest wanted, List<Pass> passes, CompanionWay way) {
    boolean all = admitsOnlyAlways(found);
    Surroundings around = found.surroundings();
    LiveVersions versions = new LiveVersions(found);
    List<String> images = new ArrayList<>();
    for (Pass pass : passes) {
      Version version = pass.version();
      if ((all || around.isKubeProxyAlwaysPulled())
          && pass.controlPlanes()
          && versions.changesKubeProxy(version)) {
        images.add(found.running().repository() + "/kube-proxy:" + version);
      }
      if (all || around.dns().filter(Surroundings.Dns::isAlwaysPulled).isPresent()) {
        way.dns(version).ifPresent(dns -> images.add(way.image(version, dns.file())));
      }
    }
    return new NeededPulls(List.copyOf(images), !wanted.skipTrial());
  }

  /// Now, or as kubeadm will write the API servers. Pods that run may be older than that setting.
  private static boolean admitsOnlyAlways(UpgradeFindings found) {
    return Stream.concat(
            Stream.of(found.state().settings().components()),
            found.controlPlanes().values().stream().map(ControlPlaneModel::components))
        .flatMap(all -> Stream.ofNullable(all.get(Component.Name.API_SERVER)))
        .flatMap(it -> it.flags().getOrDefault("enable-admission-plugins", List.of()).stream())
        .anyMatch(plugins -> plugins.contains("AlwaysPullImages"));
  }

  /// @return the steps that the next ones must wait for
  List<Step> tryOn(String host, String node, Version target, StepList steps, List<Step> before) {
    return images.isEmpty() || !isTried
        ? before
        : List.of(
            steps
                .in(Phase.CHECK, "")
                .add(host, new UpgradeAction.Pull(node, target.toString(), images), WHY, before));
  }

  Optional<Note> untried() {
    return images.isEmpty() || isTried
        ? Optional.empty()
        : Optional.of(
            new Note(
                WHY
                    + ". With --skip-smoke-test, kubegraft does not test whether nodes can pull these:",
                images));
  }
}
