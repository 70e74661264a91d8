package io.kubegraft.observe.api;

import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.function.Function;

/// The cluster's pods, of which there may be a hundred thousand, as JSON with few fields.
final class PodPages {
  /// What {@link PodReader} and {@link Budgets} ask of a pod.
  private static final TokenFilter KEPT =
      JsonPages.fields(
          "metadata/name",
          "metadata/namespace",
          "metadata/uid",
          "metadata/labels",
          "metadata/annotations/" + PodReader.MIRROR.replace("/", "~1"),
          "metadata/ownerReferences",
          "spec/nodeName",
          "spec/nodeSelector",
          "spec/affinity/nodeAffinity",
          "spec/tolerations",
          "spec/volumes/name",
          "spec/volumes/emptyDir",
          "spec/volumes/persistentVolumeClaim",
          "spec/volumes/ephemeral",
          "spec/securityContext/sysctls",
          "spec/overhead",
          "spec/resources",
          "spec/initContainers/name",
          "spec/initContainers/resources",
          "spec/initContainers/restartPolicy",
          "spec/containers/name",
          "spec/containers/resources",
          "status/phase");

  private PodPages() {}

  /// @param kept what is kept of a pod, which comes as JSON with the fields above
  static <R> List<R> of(KubernetesClient client, Function<JsonNode, R> kept) {
    return new JsonPages(client, "/api/v1/pods", KEPT).all(kept);
  }

  /// Those on one node, for a plan, which may be a moment behind.
  static <R> List<R> on(KubernetesClient client, String node, Function<JsonNode, R> kept) {
    return new JsonPages(client, "/api/v1/pods", KEPT).cached("spec.nodeName=" + node, kept);
  }
}
