package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.observe.host.TiesProbe;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.RemovalAction.CleanMember;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;

/// Stops etcd for good on the host of a member that was removed, and deletes what made it one: its
/// data, its configuration, and its keys, etcd's CA's among them.
///
/// Data are deleted only if they are marked as those of a member, and no member has that ID any
/// more, by a list that a majority confirms. The programs stay, and so do snapshots.
public final class MemberCleaning implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration QUORUM_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(250);

  private final Host host;
  private final boolean nodeStays;

  /// Why the data must stay. If it need not, it is marked for deletion afterwards.
  private final BiFunction<EtcdData, Progress, Optional<String>> objection;

  public MemberCleaning(Host host, EtcdApi etcd, CleanMember action) {
    this(host, action.nodeStays(), (data, progress) -> stillAMember(etcd, data, progress));
  }

  public MemberCleaning(Host host, RemovalAction.DeleteMember action) {
    this(
        host,
        false,
        (data, _) -> {
          if (!TiesProbe.read(host).mayDeleteMember(action.etcdCas())) {
            return Optional.of("no API server of this cluster trusts that member's CA");
          }
          data.markRemoving("reset");
          return Optional.empty();
        });
  }

  private MemberCleaning(
      Host host, boolean nodeStays, BiFunction<EtcdData, Progress, Optional<String>> objection) {
    this.host = host;
    this.nodeStays = nodeStays;
    this.objection = objection;
  }

  @Override
  public boolean check() {
    return host.run(
            "[ ! -e %s ] && [ ! -e %s ] && [ ! -e %s ] && ! systemctl is-active --quiet %s"
                .formatted(EtcdEnv.PATH, EtcdEnv.POD, EtcdEnv.POD_KEPT, EtcdUnit.NAME),
            LIMIT)
        .ok();
  }

  @Override
  public String act(Progress progress) {
    if (host.run("[ -e " + HostFacts.EVENTS_ETCD + " ]", LIMIT).ok()) {
      throw new StepException(
          Code.ETCD_REMOVAL,
          host.name()
              + ": nothing was deleted: a member of the events etcd cluster runs there with the same keys",
          Next.apply().as("shows how to remove that member"));
    }
    EtcdData data = EtcdData.of(host, EtcdPeerList.read(host));
    objection
        .apply(data, progress)
        .ifPresent(why -> {
          throw new StepException(
              Code.ETCD_REMOVAL,
              host.name() + ": " + data.folder() + " was not deleted: " + why,
              Next.kubegraft("status").then(Next.on(host.name(), "ls -la " + data.folder())));
        });
    progress.at("stopping etcd");
    if (host.run("[ ! -e " + EtcdEnv.PATH + " ]", LIMIT).ok()) {
      return cleanedPod(data, progress);
    }
    new EtcdUnit(host).stopAndDisable();
    progress.at("deleting its data and keys");
    data.clearRemoved();
    host.must(
        Script.of("delete the keys of the etcd member", "graft/etcd/delete-keys.sh")
            .with("stays", nodeStays ? 1 : 0),
        LIMIT);
    // Last: without it nobody would know where the data are.
    host.must(
        "rm -f /etc/systemd/system/%s %s; systemctl daemon-reload"
            .formatted(EtcdUnit.NAME, EtcdEnv.PATH),
        LIMIT);
    return "etcd stopped; its data and keys are deleted, snapshots and binaries are kept";
  }

  /// kubeadm's own. Its node leaves, too: a kubelet that went on would start it again, and then
  /// with an empty folder. The keys go with those of the API server beside it.
  private String cleanedPod(EtcdData data, Progress progress) {
    if (nodeStays) {
      host.must("[ ! -e %1$s ] || mv %1$s %2$s".formatted(EtcdEnv.POD, EtcdEnv.POD_KEPT), LIMIT);
    } else {
      Processes.endKubelet(host);
    }
    Processes.end(host, List.of("etcd"));
    progress.at("deleting its data");
    data.clearRemoved();
    if (nodeStays) {
      host.must(
          Script.of("delete the keys of etcd")
              .with("manifest", EtcdEnv.POD_KEPT)
              .then(
                  "ca=$(sed -n 's/^ *- *--trusted-ca-file=//p' \"$manifest\"); case $ca in */etcd/ca.crt) rm -rf \"${ca%/*}\" ;; esac"),
          LIMIT);
    }
    // Last: without it nobody would know where the data are.
    host.must("rm -f " + EtcdEnv.POD + " " + EtcdEnv.POD_KEPT, LIMIT);
    return (nodeStays ? "etcd" : "etcd and the kubelet")
        + " stopped; its data is deleted, snapshots are kept";
  }

  private static Optional<String> stillAMember(EtcdApi etcd, EtcdData data, Progress progress) {
    Optional<String> id = data.removing();
    if (id.isEmpty()) {
      return data.look() instanceof EtcdData.Content.Empty
          ? Optional.empty()
          : Optional.of("it has the data of a member that kubegraft did not remove");
    }
    // The next member's removal runs beside this step, and etcd has no leader during a transfer.
    AtomicReference<List<EtcdMember>> members = new AtomicReference<>(List.of());
    return new Waiting(QUORUM_TIMEOUT, PAUSE, progress)
        .timeout(
            () -> {
              EtcdState state = etcd.state();
              if (!state.hasQuorum()) {
                return Optional.of("etcd is " + state.health().inWords());
              }
              try {
                members.set(etcd.confirmedMembers(state));
                return Optional.empty();
              } catch (EtcdCallException e) {
                return Optional.of("no majority confirms the member list: " + e.getMessage());
              }
            },
            Next.apply())
        .or(() ->
            Objects.requireNonNull(members.get()).stream()
                .filter(member -> member.id().equals(id.get()))
                .map(member -> member.name() + " is still a member")
                .findFirst());
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.ETCD_REMOVAL,
          host.name() + ": etcd was stopped, but is running again: something else starts it",
          Next.on(host.name(), "systemctl status " + EtcdUnit.NAME));
    }
  }
}
