package io.kubegraft.plan.backup;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.StoreHashes;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.etcd.SickMembers;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The plan of a backup. A cluster that is ill needs one most: it asks only for a quorum, and names
/// the hosts whose files it must do without.
public final class BackupPlan {
  private BackupPlan() {}

  /// @param clusterId the UID of its namespace kube-system: many clusters have the same name
  /// @param unreached of the {@link #hosts}
  /// @param room free in the folder
  /// @param hashes of a store that is too large for its test restore to be compared by hash
  public record Found(
      ClusterState state,
      String clusterId,
      Map<String, Problem> unreached,
      long room,
      boolean nearsQuota,
      Optional<StoreHashes> hashes) {}

  /// Those with a control plane or a member; the coordinator first.
  public static List<String> hosts(ClusterSpec spec, ClusterState state) {
    return Stream.concat(
            Stream.of(state.api().coordinator()),
            Stream.concat(
                    Newcomers.liveControlPlanes(spec, state).stream(),
                    EtcdHosts.ofVoters(spec, state).stream())
                .map(HostSpec::name)
                .sorted())
        .distinct()
        .toList();
  }

  public static Plan of(ClusterSpec spec, Found found, String folder, Optional<Integer> keep) {
    ClusterState state = found.state();
    List<String> hosts =
        hosts(spec, state).stream().filter(host -> !found.unreached().containsKey(host)).toList();
    List<EtcdMember> up =
        state.etcd().voters().stream()
            .filter(EtcdMember::isReadable)
            .sorted(Comparator.comparing(EtcdMember::name))
            .toList();
    Function<EtcdMember, Optional<String>> hostOf =
        member -> EtcdHosts.hostOf(member, spec, state).map(HostSpec::name).filter(hosts::contains);
    // The last: the first has the coordinator's load, and is the leader more often than not.
    Optional<EtcdMember> source =
        up.reversed().stream().filter(member -> hostOf.apply(member).isPresent()).findFirst();
    if (source.isEmpty()
        || !state.etcd().hasQuorum()
        || !hosts.contains(state.api().coordinator())) {
      return Plan.refused(
          new Refusal(
              Code.BACKUP,
              "a backup needs etcd quorum, and a healthy member on a reachable inventory host; etcd is "
                  + state.etcd().health().inWords(),
              Next.kubegraft("status --deep")));
    }
    Optional<Refusal> noRoom = noRoom(folder, source.get().dbSize(), found.room());
    if (noRoom.isPresent()) {
      return Plan.refused(noRoom.get());
    }
    StoreHashes hashes = found.hashes().orElse(StoreHashes.UNKNOWN);
    EtcdMember witness =
        up.stream()
            .filter(member -> member.version().equals(source.get().version()))
            .filter(member -> !hashes.isOdd(member.id(), state.etcd().voters().size()))
            .findFirst()
            .orElse(source.get());
    int alike =
        Collections.frequency(hashes.byMember().values(), hashes.byMember().get(source.get().id()));
    if (hashes.differ() && alike < EtcdState.quorum(state.etcd().voters().size())) {
      return Plan.refused(
          new Refusal(
              Code.BACKUP,
              "etcd members have different data, and no quorum agrees with %s, so its snapshot may be corrupt"
                  .formatted(source.get().name()),
              Next.kubegraft("status --deep").as("shows which member to rebuild")));
    }
    String name = state.settings().clusterName();
    StepList steps = new StepList();
    steps
        .in(Phase.BACKUP)
        .add(
            hostOf.apply(source.get()).orElseThrow(),
            new BackupAction.Take(
                name,
                EtcdHosts.clientUrl(witness).orElse(witness.clientUrls().getFirst()),
                hosts,
                folder,
                series(name, found.clusterId().split("-")[0]),
                Optional.empty(),
                keep.filter(_ -> found.unreached().isEmpty())),
            "the backup is valid only if the restored snapshot matches the data of "
                + witness.name(),
            List.of());
    List<LeftOut> leftOut =
        found.unreached().entrySet().stream()
            .map(host ->
                new LeftOut(
                    host.getKey(),
                    host.getValue().code(),
                    "its keys and configuration are not in the backup"
                        + keep.map(_ -> ", so no older one is deleted").orElse("")
                        + ": "
                        + host.getValue().what(),
                    host.getValue().next()))
            .toList();
    Plan plan =
        new Plan(steps.all(), List.of(), leftOut, notes(state), spec.withJumps(hosts(spec, state)));
    if (found.hashes().isPresent() && alike < 2 && !witness.equals(source.get())) {
      plan =
          plan.with(
              new Note(
                  "only the number of keys is compared with "
                      + witness.name()
                      + ": hashing this much data would block it, and a member has no hash from a recent compaction"));
    } else if (hashes.differ()) {
      plan =
          plan.with(
              new Note(
                  "an etcd member has different data than the quorum",
                  List.of(),
                  Next.kubegraft("status --deep")));
    }
    return found.nearsQuota()
        ? plan.with(
            new Note(
                "etcd is near or at its quota, and a member's database can grow while its snapshot is read",
                List.of(),
                SickMembers.DEFRAG))
        : plan;
  }

  private static List<Note> notes(ClusterState state) {
    return Optional.ofNullable(state.settings().components().get(Component.Name.API_SERVER))
        .stream()
        .flatMap(
            server -> server.flags().getOrDefault("etcd-servers-overrides", List.of()).stream())
        .map(value ->
            new Note(
                "what the API servers store in another etcd is not in the backup: "
                    + Reported.line(value)))
        .toList();
  }

  public static String series(String cluster, String which) {
    return ("kubegraft-" + cluster + "-" + which).replaceAll("[^\\w.-]", "_");
  }

  static Optional<Refusal> noRoom(String folder, long bytes, long room) {
    return room > bytes
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.BACKUP,
                "a backup needs %s in %s on this machine, and %s are free. No older one is deleted to make room"
                    .formatted(Sizes.inWords(bytes), folder, Sizes.inWords(room)),
                Next.words("free space there, or choose another directory with --into")));
  }
}
