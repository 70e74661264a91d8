package io.kubegraft.graft.reboot;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.host.RebootMark;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Waits until a host has booted anew and does its duties. A Node and its pods stay Ready in the
/// API through a quick boot, so only what is newer than the boot counts.
public final class HostReturn {
  /// On a host whose systemd has refused to reboot.
  static final String REFUSED = "/run/kubegraft-not-rebooting";

  private static final Duration LOOK = Duration.ofSeconds(15);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// A host that boots lets nobody in yet, and fail2ban counts each try.
  private static final Duration AFTER_A_REFUSAL = Duration.ofSeconds(30);

  private final LiveCluster cluster;
  private final Host host;
  private final RebootAction.Duties duties;
  private boolean booted;

  public HostReturn(LiveCluster cluster, Host host, RebootAction.Duties duties) {
    this.cluster = cluster;
    this.host = host;
    this.duties = duties;
  }

  /// @param round for which its reboot counts
  public String await(String round, Progress progress) {
    return await(
        Optional.ofNullable(cluster.api().reboots().all().get(host.name()))
            .map(mark -> new RebootMark(round, mark.bootId(), mark.at(), false))
            .orElseThrow(() ->
                failure(
                    "its entry in ConfigMap kube-system/kubegraft-reboot is gone", Next.none())),
        progress);
  }

  String await(RebootMark mark, Progress progress) {
    // Nothing is required: a late boot script may still fix the kubelet, for example with swapoff.
    Diagnosis diagnosis = Diagnosis.of(host, Scope.NODE).onlyWhile(() -> booted);
    Waiting.exactly(Duration.ofSeconds(duties.seconds()), PAUSE, progress)
        .diagnosing(diagnosis)
        .stillMissing(() -> missing(mark), Next.apply())
        .ifPresent(what -> {
          throw failure(
              "it is not back after " + duties.seconds() + " s (--boot-timeout): " + what,
              diagnosis.explanation(),
              Next.on(host.name(), "systemctl --failed; journalctl -b -p err -n 30")
                  .as("or check its console"));
        });
    cluster
        .api()
        .reboots()
        .save(host.name(), new RebootMark(mark.round(), mark.bootId(), mark.at(), true));
    return "back, with a new boot ID";
  }

  private Optional<String> missing(RebootMark mark) {
    booted = false;
    List<String> said;
    try {
      said =
          host.must(
                  """
                  # read the boot ID
                  cat /proc/sys/kernel/random/boot_id
                  [ ! -e %s ] || echo refused
                  case $(systemctl is-system-running):$(systemctl is-active kubelet.service) in
                    running:inactive | degraded:inactive | degraded:failed) echo no-kubelet ;;
                  esac
                  """
                      .formatted(REFUSED),
                  LOOK)
              .lines()
              .toList();
    } catch (RemoteException e) {
      return Optional.of(away(e));
    }
    if (said.contains("refused")) {
      throw failure(
          "systemd refused to reboot it",
          Next.on(host.name(), "journalctl -u kubegraft-reboot -n 20; systemd-inhibit --list"));
    }
    if (said.isEmpty() || said.getFirst().equals(mark.bootId())) {
      return Optional.of("it has not gone down yet");
    }
    booted = true;
    if (said.contains("no-kubelet") && duties.node().isPresent()) {
      throw failure(
          "it has booted, but its kubelet has not started",
          Next.on(host.name(), "systemctl start kubelet; journalctl -u kubelet -b -n 30"));
    }
    return duties
        .member()
        .flatMap(_ -> ill("etcd", cluster.etcd().state().health()))
        .or(() ->
            duties
                .node()
                .flatMap(node -> ofNode(node, said.getFirst(), Instant.ofEpochSecond(mark.at()))));
  }

  private String away(RemoteException why) {
    if (why.kind() == RemoteException.Kind.HOST_KEY_CHANGED
        || why.kind() == RemoteException.Kind.INTERRUPTED) {
      throw why;
    }
    if (why.kind() == RemoteException.Kind.AUTHENTICATION) {
      Waiting.pause(AFTER_A_REFUSAL, host.name() + ": interrupted while it booted", Next.apply());
    }
    host.hangUp();
    return "it is unreachable: " + why.getMessage();
  }

  private Optional<String> ofNode(String node, String bootId, Instant since) {
    KubeApi api = cluster.api();
    if (!api.nodes().bootId(node).equals(Optional.of(bootId))) {
      return Optional.of("its kubelet has not reported the new boot");
    }
    return api.nodes()
        .named(node)
        .flatMap(it -> ill("its node", it.ready()))
        .or(() ->
            duties.apiServer()
                ? ill(
                    "its API server",
                    cluster.apiServers().stream()
                        .filter(server -> server.node().equals(node))
                        .findFirst()
                        .map(ApiServer::ready)
                        .orElse(new Health.Unknown("not listed")))
                : Optional.empty())
        .or(() ->
            api.pods().daemonsOn(node).stream()
                .filter(daemon ->
                    !daemon.isReadySince(since)
                        && !duties.spared().contains(daemon.pod().workload()))
                .findFirst()
                .map(daemon ->
                    "the pod of DaemonSet %s is not ready again (--accept-daemonset continues without it)"
                        .formatted(daemon.pod().workload())));
  }

  private static Optional<String> ill(String what, Health health) {
    return health.isHealthy() ? Optional.empty() : Optional.of(what + " is " + health.inWords());
  }

  private StepException failure(String what, Next next) {
    return failure(what, "", next);
  }

  private StepException failure(String what, String cause, Next next) {
    return new StepException(
        Code.REBOOT,
        host.name() + ": " + what + ". No further wave is started" + cause,
        next.thenApply());
  }
}
