package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.layout.Blueprints;
import io.kubegraft.operation.backup.BackUp;
import io.kubegraft.operation.defrag.Defragment;
import io.kubegraft.operation.reboot.Reboot;
import io.kubegraft.operation.reconfigure.ReconfigureCluster;
import io.kubegraft.operation.replace.Replace;
import io.kubegraft.operation.replace.ReplaceInPlace;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.backup.RestorePlan;
import io.kubegraft.plan.backup.RestoreRequest;
import io.kubegraft.plan.etcd.BackupFit;
import io.kubegraft.plan.reboot.RebootRequest;
import io.kubegraft.plan.reconfigure.SimulatedSettings;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.settings.SettingsScope;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.session.Stops;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/// The {@link Task}s of backups, restores, defragmentation and reboots.
final class CareTasks {
  private CareTasks() {}

  private static ModelCluster cluster(Random random) {
    return ModelCluster.of(random, random.nextInt(3) == 0);
  }

  /// For a command that would do the same again: the operator stops when it is done.
  private static Task until(BooleanSupplier done, Task task) {
    return new Task(
        task.cluster(),
        task.leaving(),
        () ->
            done.getAsBoolean()
                ? Optional.of(new Task.Planned(Plan.refused(List.of()), Optional.empty()))
                : task.planner().get(),
        task.reached());
  }

  static Task backup(Random random) {
    ModelCluster cluster = cluster(random);
    return until(
        () -> !cluster.backups.isEmpty(),
        Task.of(
            cluster,
            new BackUp(Path.of("backups"), Optional.of(3), () -> BackupKey.ofPassword("x")),
            new CareLooks(cluster)::backup,
            () -> assertThat(cluster.backups).containsExactly("present")));
  }

  static RestoreRequest restoring(BackupContents backup, String stamp, Rotated... accepted) {
    return new RestoreRequest(
        new BackupFit(backup, Set.of(accepted)),
        stamp,
        Optional.of(new RestoreRequest.Undo("backups", "before", "backups/before-" + stamp)));
  }

  static Task restore(Random random) {
    ModelCluster cluster = cluster(random);
    ClusterSpec spec = cluster.spec();
    CareLooks looks = new CareLooks(cluster);
    AtomicInteger runs = new AtomicInteger();
    return until(
        () ->
            cluster.members.stream()
                .allMatch(member -> member.host.restore.isEmpty() && !member.host.aside.isEmpty()),
        new Task(
            cluster,
            Set.of(),
            () ->
                Optional.of(
                    new Task.Planned(
                        new RestorePlan(
                                spec,
                                looks.restore(),
                                restoring(
                                    CareLooks.backup(looks.now), "t" + runs.incrementAndGet()))
                            .plan(),
                        Optional.empty())),
            () -> {
              String history = cluster.members.getFirst().host.history;
              assertThat(cluster.members)
                  .as("restored once, and the old data are kept")
                  .allMatch(member ->
                      member.host.history.equals(history)
                          && member.host.aside.equals(List.of("present")));
              assertThat(cluster.machines(host -> host.registered))
                  .allMatch(host -> host.remembers.equals(history));
              Laws.allAgrees(cluster);
            }));
  }

  static Task defrag(Random random) {
    ModelCluster cluster = cluster(random);
    cluster.full = random.nextInt(3) == 0;
    cluster.storeBytes = random.nextBoolean() ? 1_000_000 : 1_000_000_000;
    cluster.members.forEach(member -> member.host.fragmented = true);
    return until(
        () -> !cluster.full && cluster.machines(host -> host.fragmented).isEmpty(),
        Task.of(cluster, new Defragment(), new CareLooks(cluster)::defrag, () -> {}));
  }

  static Task rebuild(Random random) {
    ModelCluster cluster = cluster(random);
    Machine host = cluster.members.get(random.nextInt(cluster.members.size())).host;
    if (random.nextBoolean() && cluster.members.size() > 1) {
      host.history = "odd";
    } else {
      host.etcdRuns = host.etcdData = false;
    }
    String id = cluster.memberOn(host).orElseThrow().id;
    ClusterSpec spec = cluster.spec();
    RemovalRequest old =
        new RemovalRequest(
            List.of(host.name),
            RemovalRequest.Part.ALL,
            Task.EVICTION,
            RemovalRequest.Accepted.NOTHING,
            false);
    return Task.of(
        cluster,
        new ReplaceInPlace(new Replace(old, host.name, Scope.Accepted.NOTHING)),
        looks -> new ReplaceInPlace.OfMember(new CareLooks(cluster).rebuild(looks, spec, host)),
        () -> {
          assertThat(cluster.memberOn(host).orElseThrow().id).isNotEqualTo(id);
          assertThat(host.history).isEqualTo("present");
        });
  }

  static RebootRequest rebooting(boolean ifRequired, boolean patch, int atOnce, boolean outage) {
    return new RebootRequest(
        Optional.empty(),
        ifRequired,
        Optional.of(new RebootAction.Run("patch", 60)).filter(_ -> patch),
        60,
        atOnce,
        Optional.empty(),
        Task.EVICTION,
        true,
        outage,
        Set.of(),
        false);
  }

  static Task reboot(Random random) {
    ModelCluster cluster = cluster(random);
    RebootRequest wanted =
        rebooting(random.nextInt(3) == 0, random.nextBoolean(), 1 + random.nextInt(3), true);
    cluster.machines.values().forEach(host -> host.rebootRequired = random.nextBoolean());
    List<Machine> due = cluster.machines(host -> host.rebootRequired || !wanted.ifRequired());
    return Task.of(
        cluster,
        new Reboot(wanted, Stops.NONE),
        looks -> new CareLooks(cluster).reboot(looks, "desk"),
        () ->
            assertThat(cluster.machines.values())
                .as("each that was due has booted once, and no other")
                .allMatch(host ->
                    host.boots == (due.contains(host) ? 1 : 0)
                        && host.patched == wanted.command().isPresent()));
  }

  static Task reconfigure(Random random) {
    ModelCluster cluster = cluster(random);
    ClusterSpec spec = cluster.spec();
    ReconfigureCluster operation =
        SimulatedSettings.operation(
            Blueprints.read(
                "[kube_control_plane]\n" + String.join("\n", spec.namesWithRole()),
                "event_ttl_duration: 2h, etcd_compaction_retention: 1, kubelet_max_pods: 50"
                    + (random.nextInt(3) == 0 ? ", kubelet_cpu_manager_policy: static" : "")),
            SettingsScope.ALL);
    return Task.of(
        cluster,
        operation,
        looks -> cluster.settings.survey(operation, spec, looks.state()),
        () ->
            assertThat(cluster.machines(host -> host.registered))
                .allMatch(host ->
                    !host.cordoned
                        && cluster
                            .settings
                            .text(host.name, "kubelet/config.yaml")
                            .contains("maxPods: 50")));
  }
}
