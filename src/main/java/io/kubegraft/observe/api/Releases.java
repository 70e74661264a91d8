package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kubegraft.cluster.RunningVersions;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Which releases of Kubernetes' own images a cluster runs.
public final class Releases {
  private static final List<String> COMPONENTS =
      List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;
  private final Patches patches;
  private final ConfigMaps configMaps;

  /// @param once for one try of a write
  Releases(
      KubernetesClient client,
      KubernetesClient once,
      Writes writes,
      Patches patches,
      ConfigMaps configMaps) {
    this.client = client;
    this.once = once;
    this.writes = writes;
    this.patches = patches;
    this.configMaps = configMaps;
  }

  public RunningVersions read() {
    Map<String, Set<String>> controlPlanes = new TreeMap<>();
    for (Pod pod :
        client
            .pods()
            .inNamespace("kube-system")
            .withLabelIn("component", COMPONENTS.toArray(String[]::new))
            .list()
            .getItems()) {
      versions(pod.getSpec().getContainers())
          .forEach(version ->
              controlPlanes
                  .computeIfAbsent(FromApi.text(pod.getSpec().getNodeName()), _ -> new TreeSet<>())
                  .add(version));
    }
    String configuration = configMaps.clusterConfiguration();
    return new RunningVersions(
        controlPlanes,
        Optional.ofNullable(kubeProxy(client).get())
            .flatMap(
                set -> versions(set.getSpec().getTemplate().getSpec().getContainers()).findFirst()),
        KubeadmConfig.imageRepository(configuration),
        KubeadmConfig.etcdRepository(configuration));
  }

  private static Resource<DaemonSet> kubeProxy(KubernetesClient client) {
    return client.apps().daemonSets().inNamespace("kube-system").withName("kube-proxy");
  }

  /// Its DaemonSet replaces the pods, in its own pace.
  public void setKubeProxyImage(String image) {
    writes.to(
        "DaemonSet kube-system/kube-proxy",
        Next.kubectl("-n kube-system get daemonset kube-proxy -o yaml"),
        () ->
            patches.replace(
                kubeProxy(once),
                "/spec/template/spec/containers/0/image",
                kubeProxy(client)
                    .require()
                    .getSpec()
                    .getTemplate()
                    .getSpec()
                    .getContainers()
                    .getFirst()
                    .getImage(),
                image));
  }

  private static Stream<String> versions(List<Container> containers) {
    return containers.stream().map(container -> version(FromApi.text(container.getImage())));
  }

  /// `registry.k8s.io:443/kube-proxy:v1.35.4@sha256:…` is `v1.35.4`.
  static String version(String image) {
    String name = image.replaceFirst("@.*", "");
    int colon = name.lastIndexOf(':');
    return colon > name.lastIndexOf('/') ? name.substring(colon + 1) : "";
  }
}
