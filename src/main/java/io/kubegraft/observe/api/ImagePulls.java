package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.Stream;

/// How kube-proxy and CoreDNS get their images. A pod tells, not a template: admission and service
/// accounts add to it.
record ImagePulls(KubernetesClient client) {
  static final String KUBE_PROXY = "kube-proxy";
  static final String DNS = "kube-dns";

  boolean isAlways(String app) {
    return onePod(app)
        .flatMap(pod -> pod.getContainers().stream().limit(1))
        .anyMatch(container -> "Always".equals(container.getImagePullPolicy()));
  }

  List<LocalObjectReference> secrets() {
    return Stream.of(KUBE_PROXY, DNS)
        .flatMap(this::onePod)
        .flatMap(pod -> pod.getImagePullSecrets().stream())
        .distinct()
        .toList();
  }

  private Stream<PodSpec> onePod(String app) {
    return client
        .pods()
        .inNamespace("kube-system")
        .withLabel("k8s-app", app)
        .list(new ListOptionsBuilder().withLimit(1L).build())
        .getItems()
        .stream()
        .flatMap(pod -> Stream.ofNullable(pod.getSpec()));
  }
}
