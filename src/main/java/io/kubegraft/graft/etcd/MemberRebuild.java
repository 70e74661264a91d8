package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.StoreHashes;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.SoleManifests;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.observe.etcd.StoreComparison;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.etcd.SickMembers;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StoreAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The steps of a member that is built anew, as far as they are not those of any new member.
public record MemberRebuild(Host host, EtcdApi etcd) {
  private static final String MARK = "/var/lib/kubegraft/etcd-rebuild";
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration CATCHING_UP = Duration.ofMinutes(15);

  private static void await(Duration limit, Progress progress, Supplier<Optional<String>> missing) {
    new Waiting(limit, Duration.ofMillis(500), progress)
        .until(
            () -> {
              try {
                return missing.get();
              } catch (EtcdCallException e) {
                // A refusal, or no answer: what is read next tells.
                return Optional.of(String.valueOf(e.getMessage()));
              }
            },
            Code.ETCD_REBUILD,
            SickMembers.DEEP.thenApply());
  }

  public String setAside(StoreAction.SetAside action, Progress progress) {
    host.readText(EtcdEnv.POD)
        .ifPresent(manifest -> {
          SoleManifests.demand(host, List.of("etcd"));
          joining(manifest, List.of());
        });
    await(
        PATIENCE,
        progress,
        () -> {
          EtcdState state = etcd.state();
          return QuorumRule.mayRebuild(state, action.id())
              .or(() ->
                  new MemberRestart(etcd, action.id(), action.name(), _ -> {}).leading(state));
        });
    return new OwnEtcd(host, Code.ETCD_REBUILD)
        .must(
            Script.of("stop etcd and move its data aside", "graft/etcd/rebuild.sh")
                .with("id", action.id())
                .with("mark", MARK),
            OwnEtcd.LIMIT)
        .strip();
  }

  private String joining(String manifest, List<String> peers) {
    return EtcdEnv.joining(manifest, peers)
        .orElseThrow(() ->
            new StepException(
                Code.ETCD_REBUILD,
                host.name()
                    + ": etcd's manifest does not have --initial-cluster=… on one line of its own",
                Next.words("format it that way, as kubeadm does").thenApply()));
  }

  public String learn(StoreAction.PodLearner action, Progress progress) {
    Predicate<EtcdMember> isOurs = member -> member.peerUrls().contains(action.peerUrl());
    List<EtcdMember> members = new ArrayList<>();
    await(
        PATIENCE,
        progress,
        () -> {
          EtcdState state = etcd.state();
          boolean listed = state.members().stream().anyMatch(isOurs);
          Optional<String> refusal =
              listed
                  ? Optional.empty()
                  : QuorumRule.mayAddLearner(state, action.name(), action.peerUrl());
          if (refusal.isEmpty()) {
            members.addAll(
                listed ? state.members() : etcd.addLearner(state, action.peerUrl()).members());
          }
          return refusal;
        });
    String id = members.stream().filter(isOurs).findFirst().orElseThrow().id();
    if (host.read(EtcdEnv.POD).isEmpty()) {
      ManagedFile kept = new ManagedFile(host, EtcdEnv.POD_KEPT, Code.ETCD_REBUILD);
      kept.replace(joining(kept.text(), LearnerJoin.peers(id, action.name(), members)));
    }
    host.must(
        Script.of("start etcd's pod", "observe/host/etcd-kind.sh")
            .then("etcd_start && systemctl start kubelet.service"),
        OwnEtcd.LIMIT);
    await(
        CATCHING_UP,
        progress,
        () ->
            Optional.of(CatchUp.look(etcd, id))
                .filter(seen -> !seen.isCaughtUp())
                .map(CatchUp.Seen::inWords));
    return "member " + id + " has caught up";
  }

  public String end(Progress progress) {
    EtcdState state = etcd.state();
    boolean comparable =
        state.voters().stream()
                .filter(EtcdMember::answers)
                .map(EtcdMember::version)
                .distinct()
                .count()
            <= 1;
    await(
        PATIENCE,
        progress,
        () -> {
          EtcdState now = etcd.state();
          StoreHashes hashes = new StoreComparison(etcd).hashesOnDemand(now);
          return now.health().isHealthy()
                  && (!comparable
                      || (!hashes.differ() && hashes.byMember().size() == now.members().size()))
              ? Optional.empty()
              : Optional.of("not all members have the same data");
        });
    host.must("rm -f " + MARK, OwnEtcd.LIMIT);
    return comparable
        ? "all members have the same data"
        : "all members are healthy."
            + Step.NOTE
            + "their data can't be compared while their versions differ";
  }
}
