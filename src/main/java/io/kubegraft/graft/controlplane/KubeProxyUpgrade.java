package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.KubeProxyPod;
import io.kubegraft.cluster.Node;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.Many;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Gives kube-proxy another image. Its DaemonSet replaces one pod at a time, which takes an hour in
/// a large cluster: so only the first new pods are waited for. If they don't run, the old image
/// comes back.
final class KubeProxyUpgrade {
  private static final int TRIED_ON = 2;
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /// kube-proxy has no probe, and is ready even in the moment before it ends. So it is looked at
  /// twice, with this pause.
  private static final Duration PAUSE = Duration.ofMillis(1500);

  private static final Next LOOK =
      Next.kubectl("-n kube-system get pods -l k8s-app=kube-proxy -o wide");

  private final KubeApi api;
  private final Version version;
  private final Duration limit;
  private List<KubeProxyPod> seen = List.of();

  KubeProxyUpgrade(KubeApi api, Version version) {
    this(api, version, LIMIT);
  }

  /// @param limit how long one pod is waited for
  KubeProxyUpgrade(KubeApi api, Version version, Duration limit) {
    this.api = api;
    this.version = version;
    this.limit = limit;
  }

  /// Before an API server gets the version: earlier rollouts may still be under way.
  void awaitNoneTooOld(Progress progress) {
    List<String> old = tooOld();
    while (!old.isEmpty()) {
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
              LOOK.as("its DaemonSet replaces no pod while another is not ready").thenApply());
      old = tooOld();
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
    String old = api.kubeProxy().image().orElseThrow();
    List<KubeProxyPod> before = api.kubeProxy().pods();
    Optional<String> held = held(before);
    api.kubeProxy().setImage(image);
    if (held.isPresent()) {
      return held;
    }
    Optional<String> late =
        new Waiting(limit, PAUSE, progress)
            .inVain(() -> untried(Math.min(TRIED_ON, before.size())), LOOK);
    Optional<KubeProxyPod> stuck = newOnes().stream().filter(KubeProxyPod::stuck).findFirst();
    if (late.isEmpty() && stuck.isEmpty()) {
      return Optional.empty();
    }
    String log = stuck.map(pod -> Rollback.log(() -> api.kubeProxy().log(pod))).orElse("");
    throw new StepException(
        Code.UPGRADE,
        "kube-proxy %s does not run%s\n%s%s"
            .formatted(
                version,
                stuck.map(pod -> " on " + pod.node()).orElseGet(() -> ": " + late.orElseThrow()),
                Rollback.to(old, () -> putBack(old, progress)),
                log),
        Next.kubectl("-n kube-system edit configmap kube-proxy")
            .as("if the new one refuses a setting")
            .thenApply());
  }

  /// What keeps the DaemonSet from replacing pods, whatever their image.
  private Optional<String> held(List<KubeProxyPod> pods) {
    if (api.kubeProxy().isOnDelete()) {
      return Optional.of("kube-proxy's pods get it when you delete them (OnDelete)");
    }
    Set<String> silent =
        api.nodes().all().stream()
            .filter(node -> !node.ready().isHealthy())
            .map(Node::name)
            .collect(Collectors.toSet());
    List<String> nodes =
        pods.stream()
            .filter(pod -> pod.stuck() || silent.contains(pod.node()))
            .map(KubeProxyPod::node)
            .toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "kube-proxy was not tried: its DaemonSet waits until the pod on %s is ready"
                .formatted(Many.names(nodes)));
  }

  /// Empty as soon as it is known whether they run.
  private Optional<String> untried(int needed) {
    List<KubeProxyPod> last = seen;
    seen = api.kubeProxy().pods();
    long steady = newOnes().stream().filter(pod -> pod.ready() && last.contains(pod)).count();
    return steady >= needed || newOnes().stream().anyMatch(KubeProxyPod::stuck)
        ? Optional.empty()
        : Optional.of("%d new pods of kube-proxy are ready (%d needed)".formatted(steady, needed));
  }

  private List<KubeProxyPod> newOnes() {
    return seen.stream().filter(pod -> pod.version().equals(version.toString())).toList();
  }

  private Optional<String> putBack(String old, Progress progress) {
    api.kubeProxy().setImage(old);
    return new Waiting(limit, PAUSE, progress)
        .inVain(
            () -> {
              seen = api.kubeProxy().pods();
              return newOnes().isEmpty() && seen.stream().allMatch(KubeProxyPod::ready)
                  ? Optional.empty()
                  : Optional.of("not every kube-proxy is ready with it");
            },
            LOOK);
  }
}
