package io.kubegraft.plan.recovery;

import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.EtcdSurvey;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.RecoveryAction;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The steps of each way, once it is clear where etcd will live.
final class RecoverySteps {
  private final ClusterSpec spec;
  private final EtcdSurvey survey;
  private final String home;
  private final EtcdRemains.Member member;
  private final StepList steps = new StepList();

  /// @param home the host on which etcd will live
  RecoverySteps(ClusterSpec spec, EtcdSurvey survey, String home) {
    this.spec = spec;
    this.survey = survey;
    this.home = home;
    this.member = survey.on(home).flatMap(EtcdRemains::member).orElseThrow();
  }

  List<Step> alone() {
    Step copied =
        steps
            .in(Phase.ETCD)
            .add(
                home,
                new RecoveryAction.CopyData(member.folder()),
                "the copy is never modified",
                List.of());
    List<Step> before = standAside(List.of(copied));
    Step alone =
        steps
            .in(Phase.ETCD)
            .add(
                home,
                new RecoveryAction.BecomeAlone(
                    member.name(),
                    member.peerUrl(),
                    member.clientUrl(),
                    member.folder(),
                    survey
                        .on(home)
                        .flatMap(EtcdRemains::data)
                        .flatMap(EtcdRemains.Data::revision)
                        .orElse(0L)),
                "it has the newest data of all reachable members; a single member is its own quorum",
                before);
    return follow(List.of(alone), false);
  }

  List<Step> restored(EtcdRemains.Snapshot snapshot) {
    return restored(
        snapshot.path(),
        snapshot.revision().orElse(0L),
        "it is the newest valid snapshot",
        List.of());
  }

  List<Step> restored(BackupContents backup) {
    Step sent =
        steps
            .in(Phase.ETCD)
            .add(
                home,
                new BackupAction.Send(
                    backup.file(), backup.manifest().id(), backup.snapshotBytes()),
                "requested with --backup",
                List.of());
    return restored(
        BackupAction.SNAPSHOT, backup.manifest().revision(), "it is the backup's", List.of(sent));
  }

  private List<Step> restored(String path, long revision, String why, List<Step> after) {
    Step restored =
        steps
            .in(Phase.ETCD)
            .add(
                home,
                new RecoveryAction.RestoreSnapshot(
                    member.name(),
                    member.peerUrl(),
                    member.clientUrl(),
                    member.folder(),
                    path,
                    revision),
                "no member has usable data, and " + why,
                standAside(after));
    return follow(List.of(restored), true);
  }

  /// The others of the old cluster that can be reached. They join again later, as new members.
  private List<Step> standAside(List<Step> after) {
    List<Step> all = new ArrayList<>(after);
    survey
        .read()
        .forEach((host, remains) -> {
          if (!host.equals(home) && remains.member().isPresent()) {
            all.add(
                steps
                    .in(Phase.ETCD)
                    .add(
                        host,
                        new RecoveryAction.StandAside(remains.member().orElseThrow().folder()),
                        "members of the old cluster must not find each other again",
                        after));
          }
        });
    return all;
  }

  /// Every API server that can be reached and asks others, too.
  ///
  /// @param after empty where only those follow that ask others
  /// @param anew whether controllers start anew, too: the data may be older than what they remember
  List<Step> follow(List<Step> after, boolean anew) {
    for (Map.Entry<String, EtcdRemains> entry : survey.read().entrySet()) {
      List<String> asks = entry.getValue().apiServerAsks();
      if (entry.getValue().isStacked()) {
        if (entry.getKey().equals(home) && !after.isEmpty()) {
          steps
              .in(Phase.API_SERVERS)
              .add(
                  home,
                  new RecoveryAction.Follow(nodeName(home), asks, anew),
                  new Restarts(Restarts.API_SERVER, home),
                  "it must serve again before anything else is done",
                  after);
        }
      } else if (!asks.isEmpty() && (!after.isEmpty() || !isSame(asks))) {
        steps
            .in(Phase.API_SERVERS)
            .add(
                entry.getKey(),
                new RecoveryAction.Follow(
                    nodeName(entry.getKey()), List.of(member.clientUrl()), anew),
                new Restarts(Restarts.API_SERVER, entry.getKey()),
                "it still uses members of the old cluster",
                after);
      }
    }
    return steps.all();
  }

  private String nodeName(String host) {
    return spec.host(host).map(HostSpec::nodeName).orElse(host);
  }

  private boolean isSame(List<String> asks) {
    return Set.copyOf(asks).equals(Set.of(member.clientUrl()));
  }

  static Refusal noRoom(String host, String folder, long needed, long free) {
    return new Refusal(
        Code.RECOVERY,
        host
            + ": there is no space for a copy of "
            + folder
            + ": it needs "
            + Sizes.inWords(needed)
            + ", and "
            + Sizes.inWords(free)
            + " is available. A surviving member's data is never changed without a copy",
        Next.on(host, "df -h " + folder.substring(0, Math.max(1, folder.lastIndexOf('/'))))
            .then(Next.kubegraft("recover").as("when there is space")));
  }
}
