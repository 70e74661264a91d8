package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.KubeProxyPod;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.Many;
import io.kubegraft.problem.Code;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives kube-proxy another image. Its DaemonSet replaces one pod at a time, which takes an hour in
/// a large cluster: so only the first new pods are tried ({@link KubeProxyTrial}), and the others
/// are waited for where another version or a check follows.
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

  /// Before an API server gets the version: a run may have been cut off in a trial, or in the
  /// rollout of the minor version before. That of a patch release may be what is taken back.
  void settle(Progress progress) {
    endTrial(progress);
    api.kubeProxy()
        .image()
        .flatMap(image -> Version.parse(image.substring(image.lastIndexOf(':') + 1)))
        .filter(last -> last.minor().compareTo(version.minor()) < 0 && neverEnds().isEmpty())
        .ifPresent(last ->
            awaitNone(
                () -> notReplaced(last),
                "has not been replaced by " + last,
                Code.NODE_NOT_READY,
                progress));
    awaitNone(
        this::tooOld,
        "is more than %d minor versions older than %s".formatted(Minor.SKEW, version),
        Code.VERSION_SKEW,
        progress);
  }

  /// Until every node has a pod of the version that is ready.
  ///
  /// @return why that can't be waited for
  Optional<String> awaitAll(Progress progress) {
    Optional<String> never = neverEnds();
    if (never.isEmpty()) {
      awaitNone(this::notRunning, "is not running as " + version, Code.NODE_NOT_READY, progress);
    }
    return never;
  }

  /// The limit begins anew whenever they have become fewer.
  private void awaitNone(
      Supplier<List<String>> nodes, String trouble, Code code, Progress progress) {
    AtomicInteger left = new AtomicInteger(Integer.MAX_VALUE);
    while (left.get() > 0) {
      new Waiting(limit, PAUSE, progress)
          .until(
              () -> {
                List<String> now = nodes.get();
                return now.size() < left.getAndAccumulate(now.size(), Math::min)
                    ? Optional.empty()
                    : Optional.of("kube-proxy on " + Many.names(now) + " " + trouble);
              },
              code,
              KubeProxyTrial.LOOK
                  .as("its DaemonSet replaces no pod while another is not ready")
                  .thenApply());
    }
  }

  private List<String> notReplaced(Version by) {
    return api.kubeProxy().pods().stream()
        .filter(pod -> Version.parse(pod.version()).filter(it -> !it.equals(by)).isPresent())
        .map(KubeProxyPod::node)
        .toList();
  }

  private List<String> notRunning() {
    List<KubeProxyPod> pods = api.kubeProxy().pods();
    return Stream.concat(
            pods.stream()
                .filter(pod -> !pod.ready() || !pod.version().equals(version.toString()))
                .map(KubeProxyPod::node),
            Collections.nCopies(
                Math.max(0, api.kubeProxy().nodes() - pods.size()), "a node without a pod")
                .stream())
        .toList();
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
    return neverEnds()
        .or(() -> waitsFor(KubeProxyPod::stuck))
        .map(why -> "kube-proxy was not tested: " + why);
  }

  /// Only the operator can bring its rollout to an end.
  private Optional<String> neverEnds() {
    if (api.kubeProxy().isOnDelete()) {
      return Optional.of("kube-proxy's pods get the new image when you delete them (OnDelete)");
    }
    Set<String> silent =
        api.nodes().all().stream()
            .filter(node -> !node.ready().isHealthy())
            .map(Node::name)
            .collect(Collectors.toSet());
    return waitsFor(pod -> silent.contains(pod.node()));
  }

  private Optional<String> waitsFor(Predicate<KubeProxyPod> which) {
    List<String> nodes =
        api.kubeProxy().pods().stream().filter(which).map(KubeProxyPod::node).toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "DaemonSet kube-proxy waits until the pod on %s is ready".formatted(Many.names(nodes)));
  }
}
