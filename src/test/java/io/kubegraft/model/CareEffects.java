package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.etcd.MemberData.Stage;
import io.kubegraft.cluster.host.RebootMark;
import io.kubegraft.plan.certificates.Surveys;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.plan.step.StoreAction;
import java.util.List;
import java.util.Optional;

/// The {@link Effects} of backups, restores, defragmentation and reboots.
record CareEffects(ModelCluster cluster, Machine host, Runnable healthGate) {
  List<Runnable> of(BackupAction action) {
    return switch (action) {
      case BackupAction.Take _ ->
          List.of(() -> {
            demand(cluster.hasQuorum());
            cluster.backups.add(host.history);
          });
      case BackupAction.Send _ -> List.of(() -> host.hasSnapshot = true);
      case BackupAction.Stage stage ->
          List.of(
              () -> host.restore = Optional.empty(),
              () -> {
                assertThat(host.hasSnapshot).isTrue();
                host.hasSnapshot = false;
                host.restore = Optional.of(stage.mark());
              });
      case BackupAction.Stop _ ->
          List.of(() -> {
            assertThat(cluster.members)
                .as("all have their new data before anything stops")
                .allMatch(member -> member.host.restore.isPresent());
            assertThat(cluster.backups).as("the present is saved").contains("present");
            host.serverRuns = host.kubeletRuns = false;
          });
      case BackupAction.StopPods _ ->
          List.of(() -> {
            assertThat(cluster.machines(it -> it.serverRuns)).as("API servers that run").isEmpty();
            host.stoppedForRestore = !host.manifests;
            host.kubeletRuns = false;
          });
      case BackupAction.Swap swap ->
          List.of(
              () -> reach(Stage.SWAPPING),
              () -> host.etcdRuns = false,
              () -> {
                assertThat(cluster.machines(it -> it.serverRuns))
                    .as("API servers that run")
                    .isEmpty();
                assertThat(host.restore.orElseThrow().token()).isEqualTo(swap.token());
                if (!host.history.equals(swap.token())) {
                  host.aside.add(host.history);
                  host.history = swap.token();
                }
              },
              () -> reach(Stage.SWAPPED));
      case BackupAction.Start _ ->
          List.of(() -> {
            assertThat(cluster.members)
                .as("all have the same history")
                .allMatch(member -> member.host.history.equals(host.history));
            host.etcdRuns = true;
          });
      case BackupAction.Settle _ ->
          List.of(() -> demand(cluster.members.stream().allMatch(ModelCluster.Member::isUp)));
      case BackupAction.Serve _ ->
          List.of(
              () -> {
                host.serverRuns = host.kubeletRuns = true;
              },
              () -> demand(cluster.serves(host)));
      case BackupAction.RestartNode _ ->
          List.of(
              () -> host.kubeletRuns = true,
              () -> host.stoppedForRestore = false,
              () -> host.remembers = cluster.members.getFirst().host.history);
      case BackupAction.AwaitPods _ -> List.of(() -> assertThat(host.kubeletRuns).isTrue());
      case BackupAction.End _ -> List.of(() -> host.restore = Optional.empty());
    };
  }

  private void reach(Stage stage) {
    host.restore =
        host.restore.map(it ->
            new MemberData.RestoreMark(
                it.backup(), it.token(), it.peers(), it.revision(), it.undo(), stage));
  }

  private static void demand(boolean well) {
    Effects.refuse(Optional.of("it does not serve").filter(_ -> !well));
  }

  List<Runnable> of(StoreAction action) {
    return List.of(
        switch (action) {
          case StoreAction.Compact _ -> () -> demand(cluster.hasQuorum());
          case StoreAction.Defrag defrag ->
              () -> {
                Effects.refuse(QuorumRule.mayRestart(Looks.etcd(cluster), defrag.id()));
                assertThat(cluster.snapshots).as("snapshots").isPositive();
                host.etcdRuns = !defrag.stopped();
                assertThat(cluster.hasQuorum()).as("a quorum meanwhile").isTrue();
                host.etcdRuns = true;
                host.fragmented = false;
              };
          case StoreAction.DefragFull _ -> () -> host.fragmented = false;
          case StoreAction.Disarm _ ->
              () -> {
                assertThat(cluster.machines(it -> it.fragmented).size())
                    .as("members that are still full")
                    .isLessThan(EtcdState.quorum(cluster.members.size()));
                cluster.full = false;
              };
          case StoreAction.SetAside aside ->
              () -> {
                Effects.refuse(QuorumRule.mayRebuild(Looks.etcd(cluster), aside.id()));
                host.rebuilt = Optional.of(aside.id());
                host.etcdRuns = host.etcdData = false;
                host.history = "present";
              };
          case StoreAction.PodLearner _ ->
              throw new IllegalArgumentException("it joins as any member does");
          case StoreAction.Rebuilt _ -> () -> host.rebuilt = Optional.empty();
        });
  }

  List<Runnable> of(RebootAction action) {
    return switch (action) {
      case RebootAction.Run _ ->
          List.of(() -> {
            assertDrained();
            host.patched = true;
          });
      case RebootAction.Reboot reboot when reboot.ifRequired() && !host.rebootRequired ->
          List.of(() -> mark(reboot, true));
      case RebootAction.Reboot reboot ->
          List.of(() -> mark(reboot, false), this::goDown, this::comeBack);
      case RebootAction.Return _ -> List.of(this::comeBack);
    };
  }

  private void assertDrained() {
    assertThat(!host.registered || host.drained).as("it is drained").isTrue();
  }

  private void mark(RebootAction.Reboot reboot, boolean back) {
    cluster.reboots.put(
        host.name, new RebootMark(reboot.round(), host.name + host.boots, Surveys.NOW, back));
  }

  /// An outage that the operator has accepted is over at once here.
  private void goDown() {
    healthGate.run();
    assertDrained();
    host.boots++;
    host.rebootRequired = false;
    if (cluster.voters().size() > 2 && cluster.machines(Machine::isControlPlane).size() > 1) {
      host.etcdRuns = host.serverRuns = false;
    }
  }

  private void comeBack() {
    RebootMark mark = cluster.reboots.get(host.name);
    demand(!mark.bootId().equals(host.name + host.boots));
    host.etcdRuns = host.etcdData;
    host.serverRuns = host.manifests;
    cluster.reboots.put(host.name, new RebootMark(mark.round(), mark.bootId(), mark.at(), true));
  }
}
