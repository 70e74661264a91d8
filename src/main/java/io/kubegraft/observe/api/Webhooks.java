package io.kubegraft.observe.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.upgrade.ApiUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Admission webhooks that run in the cluster itself, and whose silence is a no.

public final class Webhooks {
  private final KubernetesClient client;

  Webhooks(KubernetesClient client) {
    this.client = client;
  }

  /// Those that are asked when a pod is created or evicted.
  public List<ApiUse.Webhook> ofPods() {
    List<ApiUse.Webhook> all = new ArrayList<>();
    for (String kind : List.of("mutatingwebhookconfiguration", "validatingwebhookconfiguration")) {
      for (JsonNode configuration :
          read("/apis/admissionregistration.k8s.io/v1/" + kind + "s").path("items")) {
        for (JsonNode hook : configuration.path("webhooks")) {
          if (!hook.path("failurePolicy").asText().equals("Ignore")
              && hook.path("rules").valueStream().anyMatch(Webhooks::isOfPods)) {
            inCluster(kind + "/" + configuration.at("/metadata/name").asText(), hook)
                .ifPresent(all::add);
          }
        }
      }
    }
    return all.stream().distinct().toList();
  }

  private static boolean isOfPods(JsonNode rule) {
    return has(rule, "apiGroups", Set.of("", "*"))
        && has(rule, "operations", Set.of("CREATE", "*"))
        && has(rule, "resources", Set.of("pods", "pods/eviction", "pods/*", "*", "*/*"))
        && !rule.path("scope").asText().equals("Cluster");
  }

  private static boolean has(JsonNode rule, String field, Set<String> values) {
    return rule.path(field).valueStream().map(JsonNode::asText).anyMatch(values::contains);
  }

  private Optional<ApiUse.Webhook> inCluster(String configuration, JsonNode hook) {
    String namespace = hook.at("/clientConfig/service/namespace").asText();
    String name = hook.at("/clientConfig/service/name").asText();
    if (name.isEmpty()) {
      return Optional.empty();
    }
    Optional<ServiceSpec> service =
        Optional.ofNullable(client.services().inNamespace(namespace).withName(name).get())
            .map(Service::getSpec);
    if (service.filter(spec -> "ExternalName".equals(spec.getType())).isPresent()) {
      return Optional.empty();
    }
    Set<String> nodes =
        client
            .discovery()
            .v1()
            .endpointSlices()
            .inNamespace(namespace)
            .withLabel("kubernetes.io/service-name", name)
            .list()
            .getItems()
            .stream()
            .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()).flatMap(List::stream))
            .filter(end ->
                end.getConditions() == null
                    || Objects.requireNonNullElse(end.getConditions().getReady(), true))
            .map(end -> FromApi.text(end.getNodeName()))
            .collect(Collectors.toSet());
    return Optional.of(
        new ApiUse.Webhook(
            configuration,
            namespace + "/" + name,
            judgesItself(hook, namespace, service.map(ServiceSpec::getSelector).orElse(Map.of())),
            nodes));
  }

  /// @param own the labels by which its Service finds its pods
  private boolean judgesItself(JsonNode hook, String namespace, Map<String, String> own) {
    return hook.path("matchConditions").isEmpty()
        && hook.path("rules")
            .valueStream()
            .anyMatch(rule -> isOfPods(rule) && has(rule, "resources", Set.of("pods", "*", "*/*")))
        && selects(
            hook.path("namespaceSelector"),
            () -> Stream.ofNullable(client.namespaces().withName(namespace).get()))
        && selects(
            hook.path("objectSelector"),
            () ->
                own.isEmpty()
                    ? Stream.empty()
                    : client
                        .pods()
                        .inNamespace(namespace)
                        .withLabels(own)
                        .list()
                        .getItems()
                        .stream());
  }

  private boolean selects(JsonNode selector, Supplier<Stream<? extends HasMetadata>> objects) {
    if (selector.isEmpty()) {
      return true;
    }
    LabelSelector labels =
        client.getKubernetesSerialization().convertValue(selector, LabelSelector.class);
    return objects
        .get()
        .anyMatch(object -> Budgets.matches(labels, object.getMetadata().getLabels()));
  }

  /// As a tree: the two kinds have the same fields, and no type in common.
  private JsonNode read(String path) {
    return client.getKubernetesSerialization().unmarshal(client.raw(path), JsonNode.class);
  }
}
