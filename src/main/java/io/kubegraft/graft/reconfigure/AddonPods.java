package io.kubegraft.graft.reconfigure;

import io.kubegraft.cluster.controlplane.KubeProxyPod;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.Rollout;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.settings.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Makes the pods of kube-proxy or of cluster DNS load their ConfigMap.
///
/// @param canary the preferred node for the first new kube-proxy
record AddonPods(KubeApi api, Store store, String canary, Work.Progress progress) {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofSeconds(2);
  private static final Next LOOK = Next.kubectl("-n kube-system get pods -o wide").thenApply();

  /// @param written when the ConfigMap got its text
  /// @param restored whether that is the old text, which a DNS pod may never have stopped using
  void tryOut(Instant written, boolean restored) {
    if (store == Store.KUBE_PROXY_MAP) {
      restartCanary();
    } else if (store == Store.COREDNS_MAP || store == Store.NODE_CACHE_MAP) {
      List<String> pods = new ArrayList<>(api.settingsApi().readersOf(store.configMap()));
      pods.forEach(pod -> api.settingsApi().refreshVolumes(pod, written));
      int ready = Math.max(pods.size(), store == Store.COREDNS_MAP ? 1 : 0);
      await(
          LIMIT,
          () -> {
            pods.removeIf(pod -> restored || hasReloaded(pod, written));
            return pods.stream()
                .findFirst()
                .map(pod -> "pod " + pod + " has not reloaded its Corefile")
                .or(() ->
                    Optional.of("not all of its pods are ready")
                        .filter(
                            _ -> api.settingsApi().readersOf(store.configMap()).size() < ready));
          });
    }
  }

  /// The reload plugin logs this line at each start, too.
  private boolean hasReloaded(String pod, Instant since) {
    return api.settingsApi()
        .logSince(pod, since)
        .map(log -> {
          log.lines()
              .filter(line ->
                  line.contains("Corefile changed but reload failed")
                      || line.contains("plugin/loop"))
              .findFirst()
              .ifPresent(line -> {
                throw new StepException(Code.RECONFIGURE, "pod " + pod + " logs: " + line, LOOK);
              });
          return log.contains("Running configuration");
        })
        .orElse(true);
  }

  /// kube-proxy has no readiness probe, so its DaemonSet would roll out a configuration that
  /// crashes it.
  private void restartCanary() {
    Set<String> readyNodes =
        api.nodes().all().stream()
            .filter(it -> it.ready().isHealthy())
            .map(Node::name)
            .collect(Collectors.toSet());
    api.kubeProxy().pods().stream()
        .filter(it -> readyNodes.contains(it.node()))
        .max(
            Comparator.comparing((KubeProxyPod it) -> it.node().equals(canary))
                .thenComparing(KubeProxyPod::node))
        .ifPresent(old -> {
          api.settingsApi().deletePod(old.name());
          AtomicInteger readyChecks = new AtomicInteger();
          await(
              LIMIT,
              () -> {
                Optional<KubeProxyPod> pod =
                    api.kubeProxy().pods().stream()
                        .filter(it -> it.node().equals(old.node()) && !it.name().equals(old.name()))
                        .findFirst();
                pod.filter(it -> it.stuck() || it.restarts() > 0)
                    .ifPresent(it -> {
                      throw new StepException(
                          Code.RECONFIGURE,
                          "kube-proxy exits on "
                              + it.node()
                              + Rollback.log(() -> api.kubeProxy().log(it)),
                          LOOK);
                    });
                return pod.filter(KubeProxyPod::ready).isPresent()
                        && readyChecks.getAndIncrement() * PAUSE.toSeconds()
                            >= Components.STABLE_SECONDS
                    ? Optional.empty()
                    : Optional.of("the new kube-proxy on " + old.node() + " has not stayed up yet");
              });
        });
  }

  /// @return notes for the operator
  List<String> rollOut(Instant written) {
    if (store != Store.KUBE_PROXY_MAP || api.kubeProxy().image().isEmpty()) {
      return List.of();
    }
    if (api.kubeProxy().isOnDelete()) {
      return List.of(
          "kube-proxy's update strategy is OnDelete, so its other pods keep the old settings until they are deleted");
    }
    Rollout rollout = api.rolloutOf("kube-system", "kube-proxy");
    String reason = "the settings of " + written;
    rollout.begin(reason);
    await(LIMIT.plusSeconds(30L * rollout.pods()), () -> rollout.missing(reason));
    return List.of();
  }

  private void await(Duration limit, Supplier<Optional<String>> missing) {
    new Waiting(limit, PAUSE, progress).until(missing, Code.RECONFIGURE, LOOK);
  }
}
