package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.KubeProxyPod;
import io.kubegraft.cluster.Node;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.Many;
import io.kubegraft.problem.Code;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Gives kube-proxy another image. Its DaemonSet replaces one pod at a time, which takes an hour in
/// a large cluster: so only the first new pods are waited for ({@link KubeProxyTrial}).
final class KubeProxyUpgrade {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final KubeApi api;
  private final Version version;
  private final Duration limit;

  KubeProxyUpgrade(KubeApi api, Version version) {
    this(api, version, LIMIT);
  }

  /// @param limit how long one pod is waited for
  KubeProxyUpgrade(KubeApi api, Version version, Duration limit) {
    this.api = api;
    this.version = version;
    this.limit = limit;
  }

  /// Before an API server gets the version: a run may have been cut off in a trial, and earlier
  /// rollouts may still be under way.
  void settle(Progress progress) {
    endTrial(progress);
    awaitNoneTooOld(progress);
  }

  private void awaitNoneTooOld(Progress progress) {
    for (List<String> old = tooOld(); !old.isEmpty(); old = tooOld()) {
      int before = old.size();
      new Waiting(limit, PAUSE, progress)
          .until(
              () ->
                  Optional.of(tooOld())
                      .filter(nodes -> nodes.size() >= before)
                      .map(nodes ->
                          "kube-proxy on %s is more than %d minor versions older than %s"
                              .formatted(Many.names(nodes), Minor.SKEW, version)),
              Code.VERSION_SKEW,
              KubeProxyTrial.LOOK
                  .as("its DaemonSet replaces no pod while another is not ready")
                  .thenApply());
    }
  }

  private List<String> tooOld() {
    return api.kubeProxy().pods().stream()
        .filter(pod ->
            Version.parse(pod.version())
                .filter(it -> version.minor().aheadOf(it.minor()) > Minor.SKEW)
                .isPresent())
        .map(KubeProxyPod::node)
        .toList();
  }

  /// @return why it could not be tried
  Optional<String> roll(String image, Progress progress) {
    Optional<String> held = held();
    if (held.isPresent()) {
      api.kubeProxy().setImage(image);
    } else {
      api.kubeProxy().beginTrial(image);
      endTrial(progress);
    }
    return held;
  }

  private void endTrial(Progress progress) {
    api.kubeProxy()
        .trial()
        .ifPresent(trial -> new KubeProxyTrial(api.kubeProxy(), trial, limit).end(progress));
  }

  /// What keeps the DaemonSet from replacing pods, whatever their image.
  private Optional<String> held() {
    if (api.kubeProxy().isOnDelete()) {
      return Optional.of("kube-proxy's pods get it when you delete them (OnDelete)");
    }
    Set<String> silent =
        api.nodes().all().stream()
            .filter(node -> !node.ready().isHealthy())
            .map(Node::name)
            .collect(Collectors.toSet());
    List<String> nodes =
        api.kubeProxy().pods().stream()
            .filter(pod -> pod.stuck() || silent.contains(pod.node()))
            .map(KubeProxyPod::node)
            .toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "kube-proxy was not tried: its DaemonSet waits until the pod on %s is ready"
                .formatted(Many.names(nodes)));
  }
}
