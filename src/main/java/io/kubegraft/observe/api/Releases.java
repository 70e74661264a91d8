package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.upgrade.RunningVersions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Which releases of Kubernetes' own images a cluster runs.
public final class Releases {
  private static final List<String> COMPONENTS =
      List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

  private final KubernetesClient client;
  private final KubeProxy kubeProxy;
  private final ConfigMaps configMaps;

  Releases(KubernetesClient client, KubeProxy kubeProxy, ConfigMaps configMaps) {
    this.client = client;
    this.kubeProxy = kubeProxy;
    this.configMaps = configMaps;
  }

  public RunningVersions read() {
    Map<String, Set<String>> controlPlanes = new TreeMap<>();
    for (Pod pod :
        StaticPods.mirrors(
            client
                .pods()
                .inNamespace("kube-system")
                .withLabelIn("component", COMPONENTS.toArray(String[]::new))
                .list())) {
      versions(pod)
          .forEach(version ->
              controlPlanes
                  .computeIfAbsent(FromApi.text(pod.getSpec().getNodeName()), _ -> new TreeSet<>())
                  .add(version));
    }
    String configuration = configMaps.clusterConfiguration();
    return new RunningVersions(
        controlPlanes,
        kubeProxy.image().map(Releases::version),
        KubeadmConfig.imageRepository(configuration),
        KubeadmConfig.etcdRepository(configuration),
        KubeadmConfig.etcdTag(configuration));
  }

  /// A container that somebody has added, such as a KMS plugin, has versions of its own.
  private static Stream<String> versions(Pod pod) {
    List<Container> all = pod.getSpec().getContainers();
    return all.stream()
        .filter(it -> all.size() == 1 || COMPONENTS.contains(FromApi.text(it.getName())))
        .map(container -> version(FromApi.text(container.getImage())));
  }

  /// `registry.k8s.io:443/kube-proxy:v1.35.4@sha256:…` is `v1.35.4`.
  static String version(String image) {
    String name = image.replaceFirst("@.*", "");
    int colon = name.lastIndexOf(':');
    return colon > name.lastIndexOf('/') ? name.substring(colon + 1) : "";
  }
}
