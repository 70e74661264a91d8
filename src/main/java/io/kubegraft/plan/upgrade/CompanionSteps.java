package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.etcd.Snapshots;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.Version;
import java.util.List;

/// The steps by which etcd, containerd, runc and CoreDNS go along with Kubernetes. Each method gets
/// the steps that its own wait for, and returns those that the next ones must wait for.
///
/// @param upgrade what snapshots call it
record CompanionSteps(
    StepList steps,
    ClusterSpec spec,
    ClusterState state,
    LiveHosts hosts,
    CompanionWay way,
    String upgrade) {
  List<Step> etcd(Version pass, List<Step> before) {
    List<Step> last = before;
    for (CompanionWay.EtcdRound round : way.etcd(pass)) {
      StepList.Section section = steps.in(Phase.ETCD_UPGRADE, round.file().version().toString());
      boolean begun = round.members().size() < state.etcd().members().size();
      String why = "no rollback is possible once all members are upgraded";
      last =
          Snapshots.inUpgrade(section, spec, state, upgrade, begun, why, last)
              .map(List::of)
              .orElse(last);
      for (EtcdMember member : round.servingV2()) {
        String host = hosts.of(member).orElseThrow().name();
        last =
            List.of(
                section.add(
                    host,
                    new UpgradeAction.EndV2(pass.toString(), member.id(), member.name()),
                    new Restarts(Restarts.ETCD, host),
                    "etcd 3.6 exits when any member gets a request for that API; " + meanwhile(),
                    last));
      }
      for (EtcdMember member : round.members()) {
        last = List.of(member(pass, round.file(), member, last));
      }
    }
    return last;
  }

  private Step member(Version pass, CompanionFile file, EtcdMember member, List<Step> before) {
    String host = hosts.of(member).orElseThrow().name();
    return steps
        .in(Phase.ETCD_UPGRADE, file.version().toString())
        .add(
            host,
            new CompanionAction.Member(
                pass.toString(),
                member.id(),
                member.name(),
                file.version().toString(),
                source(pass, file),
                file.isImage()),
            new Restarts(
                file.isImage()
                    ? List.of(Restarts.ETCD, Restarts.API_SERVER, Restarts.KUBELET)
                    : List.of(Restarts.ETCD),
                host),
            meanwhile(),
            before);
  }

  /// A member that is told to end waits some 15 s for the watches of the API servers.
  private String meanwhile() {
    return state.etcd().quorum() == state.etcd().voters().size()
        ? "etcd has no quorum without it: the API is unavailable for about 20 s, longer with a"
            + " large database"
        : "the other members keep quorum in the meantime";
  }

  private String source(Version pass, CompanionFile file) {
    return file.isImage()
        ? way.image(pass, file)
        : UpgradeAction.folder(pass.toString()) + "/" + file.fileName();
  }

  List<Step> dns(Version pass, List<Step> before) {
    return way.dns(pass)
        .map(change ->
            List.of(
                steps
                    .in(Phase.DNS_UPGRADE, change.file().version().toString())
                    .add(
                        state.api().coordinator(),
                        new CompanionAction.Dns(
                            pass.toString(),
                            change.file().version().toString(),
                            source(pass, change.file()),
                            change.before()),
                        new Restarts("the CoreDNS pods", "their nodes"),
                        "old pods keep serving until new ones are ready"
                            + (change.isDual() ? "; Deployment coredns-secondary follows" : ""),
                        before)))
        .orElse(before);
  }

  /// Of a drained node.
  List<Step> runtime(Version pass, HostSpec host, List<Step> before) {
    List<Step> last = before;
    for (CompanionFile file : way.runtime(pass, host)) {
      String to = file.version().toString();
      String why = "the node is already drained";
      last =
          List.of(
              file.companion() == Companion.RUNC
                  ? steps
                      .in(Phase.NODE_UPGRADE, pass.toString())
                      .add(
                          host.name(),
                          new CompanionAction.Runc(pass.toString(), to, source(pass, file)),
                          why,
                          last)
                  : steps
                      .in(Phase.NODE_UPGRADE, pass.toString())
                      .add(
                          host.name(),
                          new CompanionAction.Containerd(pass.toString(), to, source(pass, file)),
                          new Restarts("containerd", host.name()),
                          why,
                          last));
    }
    return last;
  }
}
