package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kubegraft.problem.Next;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/// ConfigMaps in kube-system in which kubegraft keeps how far something is.
///
/// @param label that new ones get
record OwnMaps(KubernetesClient client, KubernetesClient once, Writes writes, String label) {
  /// Empty if there is none.
  Map<String, String> data(String name) {
    return Optional.ofNullable(named(client, name).get())
        .map(map -> FromApi.orEmpty(map.getData()))
        .orElse(Map.of());
  }

  void delete(String name) {
    writes.to("ConfigMap kube-system/" + name, look(name), () -> named(once, name).delete());
  }

  void change(String name, Consumer<Map<String, String>> change) {
    writes.to(
        "ConfigMap kube-system/" + name,
        look(name),
        () -> {
          ConfigMap found = named(client, name).get();
          ConfigMap map =
              found != null
                  ? found
                  : new ConfigMapBuilder()
                      .withNewMetadata()
                      .withName(name)
                      .addToLabels(label, "")
                      .endMetadata()
                      .build();
          Map<String, String> data = new TreeMap<>(FromApi.orEmpty(map.getData()));
          change.accept(data);
          map.setData(data);
          Resource<ConfigMap> resource = once.configMaps().inNamespace("kube-system").resource(map);
          if (found == null) {
            resource.create();
          } else {
            resource.lockResourceVersion(found.getMetadata().getResourceVersion()).update();
          }
        });
  }

  private static Resource<ConfigMap> named(KubernetesClient client, String name) {
    return client.configMaps().inNamespace("kube-system").withName(name);
  }

  static Next look(String name) {
    return Next.kubectl("-n kube-system get configmap " + name + " -o yaml");
  }
}
