package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Why pods that are evicted or deleted are still there.
///
/// The API sets `deletionTimestamp` to the end of the grace period. When the containers have ended,
/// the kubelet sets the grace period to 0; from then on only finalizers keep the pod.
public final class EndingPods {
  private final KubernetesClient client;
  private final InstantSource time;

  EndingPods(KubernetesClient client, InstantSource time) {
    this.client = client;
    this.time = time;
  }

  /// @param next what fits this cause
  public record Cause(String why, Next next) {}

  /// By `namespace/name`.
  public Map<String, Cause> on(String node) {
    Optional<String> notReady =
        Optional.ofNullable(client.nodes().withName(node).get())
            .map(FromApi::node)
            .filter(found -> !found.ready().isHealthy())
            .map(found -> found.readiness());
    Map<String, Cause> causes = new HashMap<>();
    for (Pod pod :
        client.pods().inAnyNamespace().withField("spec.nodeName", node).list().getItems()) {
      ObjectMeta meta = pod.getMetadata();
      if (meta.getDeletionTimestamp() != null) {
        causes.put(meta.getNamespace() + "/" + meta.getName(), cause(meta, node, notReady));
      }
    }
    return causes;
  }

  private Cause cause(ObjectMeta pod, String node, Optional<String> notReady) {
    String named = "-n " + Shell.word(pod.getNamespace()) + " %s pod " + Shell.word(pod.getName());
    List<String> finalizers = FromApi.orEmpty(pod.getFinalizers());
    long grace = Objects.requireNonNullElse(pod.getDeletionGracePeriodSeconds(), 0L);
    String finalizer = "finalizer " + String.join(", ", finalizers);
    if (grace == 0 && !finalizers.isEmpty()) {
      return new Cause(
          "it has terminated, and is held by " + finalizer,
          Next.kubectl(
                  named.formatted("patch")
                      + " --type=merge -p "
                      + Shell.quote("{\"metadata\":{\"finalizers\":null}}"))
              .as("only if the controller that set the finalizer will not remove it"));
    }
    String also = finalizers.isEmpty() ? "" : "; it also has " + finalizer;
    if (notReady.isPresent()) {
      return new Cause(
          "no kubelet can terminate it, the node is " + notReady.get() + also,
          Next.kubectl("describe node " + Shell.word(node))
              .then(
                  Next.words("start its kubelet; if the host is dead, remove it with --offline")));
    }
    if (Instant.parse(pod.getDeletionTimestamp()).isAfter(time.instant())) {
      return new Cause(
          "its grace period of " + grace + " s lasts until " + pod.getDeletionTimestamp() + also,
          Next.words("resume after that; --drain-timeout " + (grace + 60) + " waits that long"));
    }
    return new Cause(
        "its grace period is over, and the kubelet has not terminated it" + also,
        Next.kubectl(named.formatted("describe"))
            .as("its events name the volume or network plugin that blocks it"));
  }
}
