package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Version;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/// What must hold right before a kubelet is replaced. The plan has seen to it, but a drain may have
/// taken an hour since.
///
/// @param running read afresh
/// @param limit how long it is waited for
public record KubeletGate(ControlPlanes planes, Supplier<RunningVersions> running, Duration limit) {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(500);

  public KubeletGate(ControlPlanes planes, Supplier<RunningVersions> running) {
    this(planes, running, PATIENCE);
  }

  public void pass(UpgradeAction.Kubelet kubelet, Progress progress) {
    Version version = Version.parse(kubelet.version()).orElseThrow();
    new Waiting(limit, PAUSE, progress)
        .until(
            () -> older(running.get(), version),
            Code.VERSION_SKEW,
            Next.kubectl("-n kube-system get pods -l tier=control-plane -o wide").thenApply());
    // The new kubelet of a control plane restarts its API server, so the others must serve.
    if (running.get().controlPlanes().containsKey(kubelet.nodeName())) {
      new HealthGate(planes, limit, progress)
          .pass(
              planes.apiServers().stream()
                  .filter(server -> !server.node().equals(kubelet.nodeName()))
                  .toList(),
              "before " + kubelet.nodeName() + "'s kubelet is changed");
    }
  }

  private static Optional<String> older(RunningVersions running, Version kubelet) {
    if (running.controlPlanes().isEmpty()) {
      return Optional.of("the API shows no control plane, so their versions are not known");
    }
    return new TreeMap<>(running.controlPlanes())
        .entrySet().stream()
            .flatMap(plane ->
                plane.getValue().stream()
                    .filter(runs -> !allows(runs, kubelet))
                    .map(runs ->
                        "the control plane on %s runs %s, and kubelet %s must not be newer"
                            .formatted(plane.getKey(), runs, kubelet)))
            .findFirst();
  }

  private static boolean allows(String server, Version kubelet) {
    return Version.parse(server)
        .filter(it -> it.minor().compareTo(kubelet.minor()) >= 0)
        .isPresent();
  }
}
