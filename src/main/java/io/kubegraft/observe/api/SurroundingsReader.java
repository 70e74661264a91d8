package io.kubegraft.observe.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.cluster.upgrade.Surroundings.StoredAlpha;
import io.kubegraft.observe.call.KubeletConfig;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads what else of a cluster an upgrade concerns.
record SurroundingsReader(KubernetesClient client, CoreDns dns, StaticPods staticPods) {
  /// So long are the certificates valid that an upgrade renews.
  private static final Duration RENEWED = Duration.ofDays(365);

  /// An API server has registered what it serves itself, and nothing else, with this label.
  private static final String BUILT_IN =
      "/apis/apiregistration.k8s.io/v1/apiservices"
          + "?labelSelector=kube-aggregator.kubernetes.io%2Fautomanaged%3Donstart";

  /// API servers write these themselves, and anew at each start.
  private static final String OF_SERVERS = "internal.apiserver.k8s.io";

  Surroundings read(Instant caEnds, Instant now) {
    KubeletConfig kubelets =
        KubeletConfig.of(
            json("/api/v1/namespaces/kube-system/configmaps/kubelet-config")
                .at("/data/kubelet")
                .asText());
    return new Surroundings(
        dns.read(),
        alpha(),
        items("/apis/storage.k8s.io/v1/csidrivers")
            .map(driver -> driver.at("/metadata/name").asText())
            .sorted()
            .toList(),
        kubelets.acceptsCgroup1(),
        Optional.of(caEnds)
            .filter(end -> end.isBefore(now.plus(RENEWED)))
            .map(end -> LocalDate.ofInstant(end, ZoneOffset.UTC)),
        staticPods.falseMembers(),
        new ImagePulls(client).isAlways(ImagePulls.KUBE_PROXY));
  }

  private record Api(String group, String version) {
    boolean isAlpha() {
      return version.contains("alpha");
    }

    String groupVersion() {
      return group + "/" + version;
    }
  }

  private List<StoredAlpha> alpha() {
    List<Api> all =
        items(BUILT_IN)
            .map(it -> new Api(it.at("/spec/group").asText(), it.at("/spec/version").asText()))
            .toList();
    return all.stream()
        .filter(api -> api.isAlpha() && !api.group().equals(OF_SERVERS))
        .flatMap(api -> {
          Set<String> lasting =
              all.stream()
                  .filter(other -> other.group().equals(api.group()) && !other.isAlpha())
                  .flatMap(this::resources)
                  .collect(Collectors.toSet());
          return resources(api)
              .filter(name -> !lasting.contains(name))
              .filter(
                  name -> items("/apis/" + api.groupVersion() + "/" + name).findAny().isPresent())
              .map(name -> new StoredAlpha(api.groupVersion(), name));
        })
        .toList();
  }

  private Stream<String> resources(Api api) {
    return json("/apis/" + api.groupVersion())
        .path("resources")
        .valueStream()
        .filter(it -> it.path("verbs").valueStream().anyMatch(verb -> verb.asText().equals("list")))
        .map(it -> it.path("name").asText());
  }

  private Stream<JsonNode> items(String path) {
    return json(path).path("items").valueStream();
  }

  /// What is not there has no fields.
  private JsonNode json(String path) {
    return Optional.ofNullable(client.raw(path))
        .map(text -> client.getKubernetesSerialization().unmarshal(text, JsonNode.class))
        .orElse(MissingNode.getInstance());
  }
}
