package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.etcd.Snapshots;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.release.Version;
import java.util.List;

/// The steps by which the control planes get one version: a snapshot, then one after the other.
///
/// @param upgrade what snapshots call it
record ControlPlaneUpgradeSteps(
    StepList steps,
    ClusterSpec spec,
    ClusterState state,
    LiveHosts hosts,
    LiveVersions versions,
    String upgrade) {
  /// The first one changes what all have in common. Where that is all that a run was cut off
  /// before, the coordinator does it.
  List<Step> upgrade(Version version, Version kubeadm, List<Step> before) {
    List<HostSpec> all = hosts.inTurn(Newcomers.liveControlPlanes(spec, state));
    List<HostSpec> old =
        all.stream().filter(host -> !versions.isControlPlaneAt(host.nodeName(), version)).toList();
    boolean common = versions.isCommonAt(version) && old.size() < all.size();
    List<HostSpec> changed = old.isEmpty() && !common ? List.of(all.getLast()) : old;
    StepList.Section section = steps.in(Phase.CONTROL_PLANE_UPGRADE, version.toString());
    List<Step> last = old.isEmpty() ? before : snapshot(section, version, before);
    for (HostSpec host : changed) {
      last =
          List.of(
              section.add(
                  host.name(),
                  new UpgradeAction.ControlPlane(
                      host.nodeName(),
                      version.toString(),
                      UpgradeAction.kubeadm(version.toString(), kubeadm.toString()),
                      !common && host.equals(changed.getFirst()),
                      !EtcdHosts.isExternal(state)),
                  new Restarts(Restarts.API_SERVER, host.name()),
                  why(
                          all.size(),
                          host.equals(changed.getLast()) && versions.changesKubeProxy(version))
                      + (version.minor().compareTo(UpgradeAction.FIRST_BY_KUBEADM) < 0
                          ? "; a beta scheduler configuration is converted to v1"
                          : ""),
                  last));
    }
    return last;
  }

  List<Step> rollout(Version version, List<Step> before) {
    return List.of(
        steps
            .in(Phase.CONTROL_PLANE_UPGRADE, version.toString())
            .add(
                state.api().coordinator(),
                new UpgradeAction.Rollout(version.toString(), hosts.all().size()),
                "the following steps need Services that work on every node",
                before));
  }

  private List<Step> snapshot(StepList.Section section, Version version, List<Step> before) {
    String why = "a newer API server may store what an older one does not understand";
    boolean begun = versions.newestServer().compareTo(version) >= 0;
    return Snapshots.inUpgrade(section, spec, state, upgrade, begun, why, before)
        .map(List::of)
        .orElse(before);
  }

  private static String why(int servers, boolean kubeProxy) {
    return (servers == 1
            ? "it is the only one: the API is unavailable for about 20 s"
            : "the others keep serving")
        + (kubeProxy ? "; then kube-proxy gets its new image, and is restarted on every node" : "");
  }
}
