package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// The API calls of `reconfigure`.
public final class SettingsApi {
  private static final String NAMESPACE = "kube-system";
  private static final String RECORD = "kubegraft-settings";
  private final KubernetesClient client;
  private final KubernetesClient brief;
  private final OwnMaps own;
  private final Patches patches;

  /// @param brief for one short try
  SettingsApi(
      KubernetesClient client,
      KubernetesClient once,
      KubernetesClient brief,
      Writes writes,
      Patches patches) {
    this.client = client;
    this.brief = brief;
    this.own = new OwnMaps(client, once, writes, "kubegraft.io/settings");
    this.patches = patches;
  }

  /// An entry of a ConfigMap in kube-system.
  public Optional<String> entry(String configMap, String key) {
    return Optional.ofNullable(own.data(configMap).get(key));
  }

  /// The data of kubegraft's own ConfigMap.
  public Map<String, String> record() {
    return own.data(RECORD);
  }

  public void changeRecord(Consumer<Map<String, String>> change) {
    own.change(RECORD, change);
  }

  /// A kubelet's effective configuration, as JSON.
  public String configz(String node) {
    return Objects.requireNonNullElse(brief.raw("/api/v1/nodes/" + node + "/proxy/configz"), "{}");
  }

  /// A kubelet's `/stats/summary`, as JSON.
  public String stats(String node) {
    return Objects.requireNonNullElse(
        client.raw("/api/v1/nodes/" + node + "/proxy/stats/summary"), "{}");
  }

  /// Passes authentication, authorization and admission, and stores nothing.
  public void tryWrite() {
    brief
        .configMaps()
        .inNamespace(NAMESPACE)
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withGenerateName("kubegraft-")
                .endMetadata()
                .build())
        .dryRun()
        .create();
  }

  /// When a Lease was last renewed; empty unless its holder had held it for 8 s by then.
  public Optional<Instant> steadyRenewal(String lease) {
    return Optional.ofNullable(brief.leases().inNamespace(NAMESPACE).withName(lease).get())
        .map(it -> it.getSpec())
        .filter(it ->
            it.getAcquireTime() != null
                && it.getRenewTime() != null
                && it.getRenewTime().isAfter(it.getAcquireTime().plusSeconds(8)))
        .map(it -> it.getRenewTime().toInstant());
  }

  public void deletePod(String name) {
    client.pods().inNamespace(NAMESPACE).withName(name).delete();
  }

  /// The ready pods that mount the entry `Corefile` of a ConfigMap.
  public List<String> readersOf(String configMap) {
    return Pages.of(
            client.pods().inNamespace(NAMESPACE),
            (Pod pod) ->
                Optional.of(pod.getMetadata().getName())
                    .filter(_ ->
                        FromApi.isReady(pod)
                            && pod.getMetadata().getDeletionTimestamp() == null
                            && pod.getSpec().getVolumes().stream()
                                .anyMatch(it ->
                                    it.getConfigMap() != null
                                        && configMap.equals(it.getConfigMap().getName())
                                        && (it.getConfigMap().getItems().isEmpty()
                                            || it.getConfigMap().getItems().stream()
                                                .anyMatch(
                                                    item -> item.getKey().equals("Corefile"))))))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /// A changed annotation makes the kubelet refresh the pod's volumes now, not within a minute.
  public void refreshVolumes(String pod, Instant now) {
    patches.annotate(
        client.pods().inNamespace(NAMESPACE).withName(pod),
        Map.of("kubegraft.io/refreshed", now.toString()));
  }

  /// Empty if the pod is gone.
  public Optional<String> logSince(String pod, Instant since) {
    return Optional.ofNullable(
        client.raw(
            "/api/v1/namespaces/%s/pods/%s/log?sinceTime=%s"
                .formatted(NAMESPACE, pod, since.truncatedTo(ChronoUnit.SECONDS))));
  }
}
