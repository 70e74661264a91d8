package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.KubeProxyPod;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.api.KubeProxy;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Watches the first pods of kube-proxy that have a new image. If they don't run, the old image
/// comes back.
final class KubeProxyTrial {
  static final Next LOOK = Next.kubectl("-n kube-system get pods -l k8s-app=kube-proxy -o wide");

  private static final int TRIED_ON = 2;

  /// kube-proxy has no probe, and is ready even in the moment before it ends. So it is looked at
  /// twice, with this pause.
  private static final Duration PAUSE = Duration.ofMillis(1500);

  private final KubeProxy kubeProxy;
  private final KubeProxy.Trial trial;
  private final Duration limit;

  /// The new pods at the last look.
  private List<KubeProxyPod> seen = List.of();

  KubeProxyTrial(KubeProxy kubeProxy, KubeProxy.Trial trial, Duration limit) {
    this.kubeProxy = kubeProxy;
    this.trial = trial;
    this.limit = limit;
  }

  void end(Progress progress) {
    int needed = Math.min(TRIED_ON, kubeProxy.nodes());
    Optional<String> late = new Waiting(limit, PAUSE, progress).timeout(() -> open(needed), LOOK);
    Optional<KubeProxyPod> stuck = seen.stream().filter(KubeProxyPod::stuck).findFirst();
    if (late.isEmpty() && stuck.isEmpty()) {
      kubeProxy.endTrial();
      return;
    }
    String log = stuck.map(pod -> Rollback.log(() -> kubeProxy.log(pod))).orElse("");
    throw new StepException(
        Code.UPGRADE,
        "kube-proxy %s is not running%s\n%s%s"
            .formatted(
                trial.version(),
                stuck.map(pod -> " on " + pod.node()).orElseGet(() -> ": " + late.orElseThrow()),
                Rollback.to(trial.before(), () -> putBack(progress)),
                log),
        Next.kubectl("-n kube-system edit configmap kube-proxy")
            .as("if the new version rejects a setting")
            .thenApply());
  }

  /// Empty as soon as it is known whether they run.
  private Optional<String> open(int needed) {
    List<KubeProxyPod> last = seen;
    seen = kubeProxy.pods().stream().filter(this::isNew).toList();
    long steady = seen.stream().filter(pod -> pod.ready() && last.contains(pod)).count();
    return steady >= needed || seen.stream().anyMatch(KubeProxyPod::stuck)
        ? Optional.empty()
        : Optional.of("%d new kube-proxy pods are ready (%d needed)".formatted(steady, needed));
  }

  private boolean isNew(KubeProxyPod pod) {
    return pod.version().equals(trial.version());
  }

  private Optional<String> putBack(Progress progress) {
    kubeProxy.setImage(trial.before());
    kubeProxy.endTrial();
    return new Waiting(limit, PAUSE, progress)
        .timeout(
            () -> {
              List<KubeProxyPod> pods = kubeProxy.pods();
              return pods.size() >= kubeProxy.nodes()
                      && pods.stream().allMatch(pod -> pod.ready() && !isNew(pod))
                  ? Optional.empty()
                  : Optional.of("not every kube-proxy is ready with it");
            },
            LOOK);
  }
}
